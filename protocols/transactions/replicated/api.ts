/** Two-phase commit over Raft groups, and its overridable rules. */
import { raft } from '../../raft/index.ts';
import type { Replicated } from './index.ts';
import { paperRules, switchedCommit, type AllRules } from './switches.ts';
import { notingIgnoredRules } from '../../common/index.ts';
import { erase } from '../../../sim/engine/index.ts';

export { paperRules };

/** The rules that a caller passes. Those that it leaves out are `paperRules`. */
export type ReplicatedRules = Partial<AllRules>;

/** The protocol with these rules, on top of unmodified Raft. */
export function commitOverRaft(rules: ReplicatedRules = paperRules): Replicated {
  const protocol = switchedCommit(erase(raft()), { ...paperRules, ...rules });
  return notingIgnoredRules(protocol, rules, paperRules);
}
