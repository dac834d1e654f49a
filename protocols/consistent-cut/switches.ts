/** The exported rules whose other values are only bugs, and the wrong code that each selects. */
import { notingIgnoredRules, withSwitches } from '../common/index.ts';
import type { Bugs, RulesOf } from '../common/index.ts';
import { consistentCut as build, paperRules as rightRules, steps } from './index.ts';
import type { ConsistentCut } from './index.ts';
import { put } from './links.ts';

const switchRules = {
  /** §3.1: recording and sending the markers are one step, which a crash must not split. */
  storesMarkersTogether: true,
};

/** The rules of the correct protocol. Replace one to see what depends on it. */
export const paperRules = { ...rightRules, ...switchRules };

export type AllRules = RulesOf<typeof paperRules>;

/** The rules that a caller passes. Those that it leaves out are `paperRules`. */
export type CutRules = Partial<AllRules>;

const bugs: Bugs<typeof switchRules, typeof steps> = {
  storesMarkersTogether: () => ({
    putMarkers(state, nodes, marker, effects) {
      for (const node of nodes) put(state, node, marker, effects);
    },
  }),
};

/** Builds the protocol from a set of rules, by default the correct ones. */
export function consistentCut(given: CutRules = paperRules): ConsistentCut {
  const rules: AllRules = { ...paperRules, ...given };
  const protocol = build(rules, withSwitches(steps, switchRules, bugs, rules));
  return notingIgnoredRules(protocol, given, paperRules);
}
