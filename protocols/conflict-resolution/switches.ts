/** The exported rules whose other values are only bugs, and the wrong code that each selects. */
import { notingIgnoredRules, overrideEffects, withSwitches } from '../common/index.ts';
import type { Bugs, RulesOf } from '../common/index.ts';
import { conflictResolution as build, type ConflictResolution } from './index.ts';
import type { ConflictEffects } from './messages.ts';
import { paperRules as rightRules } from './rules.ts';
import type { ConflictState } from './state.ts';

const switchRules = {
  /**
   * Whether old tombstones are dropped. They must not be, because a returning replica may still
   * have the deleted value.
   */
  forgetsTombstones: false,

  /** A peer has a change only once it has acknowledged it. Until then the change is sent again. */
  awaitsAcknowledgement: true,
};

/** The rules of the correct protocol. Replace one to see what depends on it. */
export const paperRules = { ...rightRules, ...switchRules };

export type AllRules = RulesOf<typeof paperRules>;

/** The rules that a caller passes. Those that it leaves out are `paperRules`. */
export type ConflictRules = Partial<AllRules>;

/** Builds the protocol from a set of rules, by default the papers'. */
export function conflictResolution(given: ConflictRules = paperRules): ConflictResolution {
  const rules: AllRules = { ...paperRules, ...given };
  const right = build(rules);
  const protocol: ConflictResolution = {
    ...right,
    onTimer: withSwitches(right.onTimer, switchRules, bugsOf(rules), rules),
  };
  return notingIgnoredRules(protocol, given, paperRules);
}

function bugsOf(rules: AllRules): Bugs<typeof switchRules, ConflictResolution['onTimer']> {
  return {
    forgetsTombstones: (next) => ({
      gossip(state, effects, key) {
        forgetTombstones(rules, state, effects);
        next.gossip(state, effects, key);
      },
    }),
    awaitsAcknowledgement: (next) => ({
      gossip(state, effects, key) {
        const send: ConflictEffects['send'] = (peer, message) => {
          effects.send(peer, message);
          state.acknowledged[peer] = message.upTo;
        };
        next.gossip(state, overrideEffects(effects, { send }), key);
      },
    }),
  };
}

/** The bug of garbage collection by age: a tombstone is dropped before all replicas have it. */
function forgetTombstones(rules: AllRules, state: ConflictState, effects: ConflictEffects): void {
  const type = rules.types[state.options.type];
  let isChanged = false;
  for (const [key, item] of state.items.entries()) {
    if (type.value(item.state) !== null) continue;
    state.items.delete(key);
    effects.note?.('drop-tombstone', `drops the tombstone of ${key}, without asking who has it`);
    isChanged = true;
  }
  if (isChanged) effects.persist();
}
