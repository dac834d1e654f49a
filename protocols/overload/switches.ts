/** The exported rules whose other values are only bugs, and the wrong code that each selects. */
import { notingIgnoredRules, overrideEffects, withSwitches } from '../common/index.ts';
import type { Bugs, RulesOf } from '../common/index.ts';
import { overload as build, paperRules as rightRules } from './index.ts';
import type { Overload, OverloadOptions } from './index.ts';

const switchRules = {
  /** The client's timeout also runs while the request and its answer are in the network. */
  countsNetwork: true,

  /** After it has dropped requests, the server goes on with the next. */
  resumesAfterShedding: true,
};

/** The rules of the correct protocol. Replace one to see what depends on it. */
export const paperRules = { ...rightRules, ...switchRules };

export type AllRules = RulesOf<typeof paperRules>;
/** The rules that a caller passes. Those that it leaves out are `paperRules`. */
export type OverloadRules = Partial<AllRules>;

const bugs: Bugs<typeof switchRules, Overload> = {
  countsNetwork: (next) => ({
    start: (durable, options, effects) => next.start(durable, withoutNetwork(options), effects),
  }),
  resumesAfterShedding: (next) => ({
    onTimer: {
      served(state, effects, key) {
        const { shed } = state;
        const setTimer: typeof effects.setTimer = (...timer) => {
          if (state.shed === shed) effects.setTimer(...timer);
        };
        next.onTimer.served(state, overrideEffects(effects, { setTimer }), key);
      },
    },
  }),
};

/** Builds the protocol from a set of rules, by default the correct ones. */
export function overload(given: OverloadRules = paperRules): Overload {
  const rules: AllRules = { ...paperRules, ...given };
  const protocol = withSwitches(build(rules), switchRules, bugs, rules);
  return notingIgnoredRules(protocol, given, paperRules);
}

function withoutNetwork({ serviceMs, patienceMs, recoverMs }: OverloadOptions): OverloadOptions {
  return Object.freeze({ serviceMs, patienceMs, recoverMs });
}
