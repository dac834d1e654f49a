/** Bugs that need a long outage, many equal faults, a lost machine or one slow connection. */
import { numberAt, pairsIn } from '../pair.ts';

const pair = pairsIn('outages');

export const outages = [
  pair({
    name: 'retry-budget',
    cause: 'After ten failed polls in a row, the worker stops polling and stays up.',
    programs: { queue: {}, worker: { restart: '1s' } },
    faults: { kill: ['queue'] },
    eventually: {
      'the worker polls': ({ worker }, { nowMs }) => nowMs - numberAt(worker, 'polledAt') < 3000,
    },
  }),
  pair({
    name: 'leak-per-reconnect',
    cause: 'Each lost connection keeps one of 25 slots.',
    programs: { db: {}, api: {} },
    faults: { break: ['db'] },
    always: { 'the pool has a free slot': ({ api }) => numberAt(api, 'free') !== 0 },
  }),
  pair({
    name: 'no-failover',
    cause: 'The client keeps retrying the first of two servers.',
    programs: { store1: {}, store2: {}, app: {} },
    faults: { destroy: ['store1', 'store2'] },
    eventually: {
      'the app is served': ({ app }, { nowMs }) => nowMs - numberAt(app, 'servedAt') < 1000,
    },
  }),
  pair({
    name: 'registered-once',
    cause: 'A service registers only at its start, so a replaced registry never learns of it.',
    programs: { registry: {}, service: {} },
    faults: { destroy: ['registry'] },
    eventually: { 'the service is listed': ({ registry }) => numberAt(registry, 'listed') === 1 },
  }),
  pair({
    name: 'outbox-by-id',
    cause: 'The relay reads above the last id that it saw, and a lower id commits later.',
    programs: { db: {}, api: {}, relay: {} },
    faults: { stall: ['api'] },
    always: { 'no row is left behind': ({ db }) => !(numberAt(db, 'leftBehind') > 0) },
  }),
];
