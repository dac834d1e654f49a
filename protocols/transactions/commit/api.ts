/** Two-phase commit, with the rules to override. */
export { twoPhaseCommit } from './index.ts';
export { twoPhaseRules as paperRules, type CommitRules } from './rules.ts';
