/** Two-phase commit, with the rules to override. */
export { twoPhaseCommit } from '../../../protocols/transactions/commit/index.ts';
export {
  twoPhaseRules as paperRules,
  type CommitRules,
} from '../../../protocols/transactions/commit/rules.ts';
