/** A store on a hash ring, and its overridable rules. */
import type { WithOptional } from '../../common/index.ts';
import { ringStore, type RingStore } from './index.ts';
import { paperRules, type StoreRules as AllRules } from './rules.ts';

export { paperRules };

export type StoreRules = WithOptional<
  AllRules,
  'keepsWithoutOwner' | 'deletesLateCopy' | 'readerTakes' | 'quorum' | 'recountsQuorum'
>;

/** Builds the protocol from a set of rules, by default the paper's. */
export function consistentHashing(rules: StoreRules = paperRules): RingStore {
  return ringStore({ ...paperRules, ...rules });
}
