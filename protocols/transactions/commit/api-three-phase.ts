/** Three-phase commit, with the rules to override. */
export { threePhaseCommit } from './index.ts';
export { threePhaseRules as paperRules, type CommitRules } from './rules.ts';
