/** Two-phase commit over Raft groups, with the rules to override. */
import { raft } from '../../raft/index.ts';
import { commitOverGroups, type Replicated } from './index.ts';
import { replicatedRules as paperRules, type ReplicatedRules } from './rules.ts';
import { erase } from '../../../sim/engine/index.ts';

export { paperRules, type ReplicatedRules };

/** The protocol with these rules, over the Raft of the paper. */
export function commitOverRaft(rules: ReplicatedRules = paperRules): Replicated {
  return commitOverGroups(erase(raft()), rules);
}
