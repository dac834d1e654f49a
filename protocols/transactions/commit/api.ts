/** Two-phase commit and its overridable rules. */
export { twoPhaseCommit } from './index.ts';
export { twoPhaseRules as paperRules, type CommitRules } from './rules.ts';
