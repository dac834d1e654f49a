/** Two-phase commit over Raft groups, with the rules to override. */
import { raft } from '../../../protocols/raft/index.ts';
import {
  commitOverGroups,
  type Replicated,
} from '../../../protocols/transactions/replicated/index.ts';
import {
  replicatedRules as paperRules,
  type ReplicatedRules,
} from '../../../protocols/transactions/replicated/rules.ts';
import { erase } from '../../engine/index.ts';

export { paperRules, type ReplicatedRules };

/** The protocol with these rules, over the Raft of the paper. */
export function commitOverRaft(rules: ReplicatedRules = paperRules): Replicated {
  return commitOverGroups(erase(raft()), rules);
}
