/** Three-phase commit, with the rules to override. */
export { threePhaseCommit } from '../../../protocols/transactions/commit/index.ts';
export {
  threePhaseRules as paperRules,
  type CommitRules,
} from '../../../protocols/transactions/commit/rules.ts';
