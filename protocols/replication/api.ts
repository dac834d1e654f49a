/** Primary-backup replication and its overridable rules. */
import { notingIgnoredRules } from '../common/index.ts';
import type { Replication } from './index.ts';
import { paperRules, switchedReplication, type AllRules } from './switches.ts';

export { paperRules };

/** The rules that a caller passes. Those that it leaves out are `paperRules`. */
export type ReplicationRules = Partial<AllRules>;

/** Builds the protocol from a set of rules, by default the correct ones. */
export function replication(rules: ReplicationRules = paperRules): Replication {
  const protocol = switchedReplication({ ...paperRules, ...rules });
  return notingIgnoredRules(protocol, rules, paperRules);
}
