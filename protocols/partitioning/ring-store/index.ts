/** A key-value store on a consistent hash ring: maps messages to handlers. */
import type { Protocol } from '../../../sim/engine/index.ts';
import { clientOf, leaderless, withLoopback } from '../../common/index.ts';
import * as coordinator from './coordinator.ts';
import * as handover from './handover.ts';
import { isMember } from './membership.ts';
import { describeMessage, type StoreMessage, type StoreTimer } from './messages.ts';
import { notes } from './notes.ts';
import { paperRules, type PaperRules, type StoreRules, type Steps } from './rules.ts';
import { ownersHere, settleMsOf, start, type StoreOptions, type StoreState } from './state.ts';
import { steps } from './steps.ts';
import { summary } from './summary.ts';

export type RingStore = Protocol<StoreState, StoreMessage, StoreTimer, StoreOptions>;

/** Builds the protocol from its rules and steps. Only a mutant or a user's module passes others. */
export function ringStore(given: PaperRules = paperRules, ownSteps: Steps = steps): RingStore {
  const rules: StoreRules = { ...given, ...ownSteps };
  return withLoopback<StoreState, StoreMessage, StoreTimer, StoreOptions>({
    name: 'consistent-hashing',
    paper:
      "DeCandia et al., Dynamo: Amazon's Highly Available Key-value Store, SOSP 2007; Karger et " +
      'al., Consistent Hashing and Random Trees, STOC 1997',
    notes,
    durable: ['items', 'ring', 'writes', 'stamped'],
    start,
    onMessage: {
      Store: (state, from, message, effects) =>
        handover.onStore(rules, state, from, message, effects),
      Stored: (state, from, message, effects) =>
        coordinator.onStored(rules, state, from, message, effects),
      Fetch: handover.onFetch,
      Fetched: (state, from, message, effects) =>
        coordinator.onFetched(rules, state, from, message, effects),
      Handover: (state, from, message, effects) =>
        handover.onHandover(rules, state, from, message, effects),
      TakenOver: (state, from, message, effects) =>
        handover.onTakenOver(rules, state, from, message, effects),
    },
    onTimer: {
      resend: (state, effects) => coordinator.onResendTimer(rules, state, effects),
      gossip: (state, effects) => handover.onGossipTimer(rules, state, effects),
    },
    onRequest: coordinator.onRequest,
    // A write is retried only at the node that first received it, which knows its timestamp.
    client: clientOf({ begins: 'anywhere', mayMove: ({ command }) => command.type === 'get' }),
    observe: leaderless('replica'),
    ledGroup(state) {
      const keys = state.items.entries().map(([key]) => key);
      const [key] = keys;
      return key === undefined ? null : { members: ownersHere(state, key), load: keys.length };
    },
    seesNoMembers: ({ ring }) => Object.keys(ring).every((node) => !isMember(ring, node)),
    settlesMs: settleMsOf,
    summary,
    describe: describeMessage,
  });
}
