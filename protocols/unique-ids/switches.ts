/** The exported rules whose other values are only bugs, and the wrong code that each selects. */
import { notingIgnoredRules, withSwitches } from '../common/index.ts';
import type { Bugs, RulesOf } from '../common/index.ts';
import { paperRules as rightRules, uniqueIds as build, type UniqueIds } from './index.ts';

const switchRules = {
  /** A generator goes on while its clock is behind. */
  servesWhileBehind: true,
};

/** The rules of the correct protocol. Replace one to see what depends on it. */
export const paperRules = { ...rightRules, ...switchRules };

export type AllRules = RulesOf<typeof paperRules>;
/** The rules that a caller passes. Those that it leaves out are `paperRules`. */
export type IdRules = Partial<AllRules>;

const bugs: Bugs<typeof switchRules, UniqueIds> = {
  servesWhileBehind: (next) => ({
    onRequest(state, request, effects) {
      const isBehind = Math.floor(effects.now()) < state.lastMs && state.given > 0;
      if (isBehind) effects.respond(request, { type: 'error', code: 'PERMANENT_FAILURE' });
      else next.onRequest(state, request, effects);
    },
  }),
};

/** Builds the protocol from a set of rules, by default the correct ones. */
export function uniqueIds(stated: IdRules = paperRules): UniqueIds {
  const rules: AllRules = { ...paperRules, ...stated };
  const protocol = withSwitches(build(rules), switchRules, bugs, rules);
  return notingIgnoredRules(protocol, stated, paperRules);
}
