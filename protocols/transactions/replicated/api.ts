/** Two-phase commit over Raft groups, and its overridable rules. */
import { raft } from '../../raft/index.ts';
import { commitOverGroups, type Replicated } from './index.ts';
import { replicatedRules as paperRules, type ReplicatedRules } from './rules.ts';
import { erase } from '../../../sim/engine/index.ts';

export { paperRules, type ReplicatedRules };

/** The protocol with these rules, on top of unmodified Raft. */
export function commitOverRaft(rules: ReplicatedRules = paperRules): Replicated {
  return commitOverGroups(erase(raft()), rules);
}
