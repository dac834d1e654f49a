/** The exported rules whose other values are only bugs, and the wrong code that each selects. */
import { withSwitches, type Bugs, type RulesOf } from '../../common/index.ts';
import { forget } from './handover.ts';
import { ringStore, type RingStore } from './index.ts';
import { paperRules as rightRules, type Steps } from './rules.ts';
import { steps } from './steps.ts';

const switchRules = {
  /** D §4.8: a former owner keeps a key until all current owners have it. */
  keepsUntilTaken: true,

  /** A copy that arrives after its owners have confirmed it is deleted at the next gossip. */
  deletesLateCopy: true,
};

/** The rules of the correct protocol. Replace one to see what depends on it. */
export const paperRules = { ...rightRules, ...switchRules };

export type AllRules = RulesOf<typeof paperRules>;

const bugs: Bugs<typeof switchRules, Steps> = {
  deletesLateCopy: () => ({ forgetLate() {} }),
  keepsUntilTaken: () => ({
    forgetLate: (_rules, state, effects) => forget(state, () => true, effects),
  }),
};

export function switchedRing(rules: AllRules): RingStore {
  return ringStore(rules, withSwitches(steps, switchRules, bugs, rules));
}
