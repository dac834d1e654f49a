/** The exported rules whose other values are only bugs, and the wrong code that each selects. */
import { notingIgnoredRules, withSwitches } from '../common/index.ts';
import type { Bugs, RulesOf } from '../common/index.ts';
import { broadcast as build, deliverNext, steps, type Broadcast } from './index.ts';
import { paperRules as rightRules } from './rules.ts';

const switchRules = {
  /** Each delivery may release posts that were held back. */
  releasesAll: true,
};

/** The rules of the correct protocol. Replace one to see what depends on it. */
export const paperRules = { ...rightRules, ...switchRules };

export type AllRules = RulesOf<typeof paperRules>;

/** The rules that a caller passes. Those that it leaves out are `paperRules`. */
export type BroadcastRules = Partial<AllRules>;

const bugs: Bugs<typeof switchRules, typeof steps> = {
  releasesAll: () => ({
    deliver: (rules, state, effects) => deliverNext(rules, state, effects).obstacle,
  }),
};

/** Builds the protocol from a set of rules, by default the correct ones. */
export function broadcast(given: BroadcastRules = paperRules): Broadcast {
  const rules: AllRules = { ...paperRules, ...given };
  const protocol = build(rules, withSwitches(steps, switchRules, bugs, rules));
  return notingIgnoredRules(protocol, given, paperRules);
}
