/** A store on a hash ring, and its overridable rules. */
import { notingIgnoredRules } from '../../common/index.ts';
import type { RingStore } from './index.ts';
import { paperRules, switchedRing, type AllRules } from './switches.ts';

export { paperRules };

/** The rules that a caller passes. Those that it leaves out are `paperRules`. */
export type StoreRules = Partial<AllRules>;

/** Builds the protocol from a set of rules, by default the paper's. */
export function consistentHashing(rules: StoreRules = paperRules): RingStore {
  const protocol = switchedRing({ ...paperRules, ...rules });
  return notingIgnoredRules(protocol, rules, paperRules);
}
