/** Three-phase commit and its overridable rules. */
export { threePhaseCommit } from './index.ts';
export { threePhaseRules as paperRules, type CommitRules } from './rules.ts';
