/** Bugs in requests between services: retries, queues, caches and versions. */
import { isUnique, numberAt, pairsIn } from '../pair.ts';

const pair = pairsIn('requests');

export const requests = [
  pair({
    name: 'retry-without-key',
    cause: 'A charge that timed out is retried, and the server does not recognize the retry.',
    programs: { payments: {}, shop: {} },
    faults: { partition: true, pause: true },
    always: { 'each order is charged once': ({ payments }) => isUnique(payments, 'charged') },
  }),
  pair({
    name: 'check-then-act',
    cause: 'The idempotency key is stored after the bank call, so a concurrent retry passes too.',
    programs: { bank: {}, payments: {}, shop: {} },
    faults: { delay: true, pause: ['payments'] },
    always: { 'each order is charged once': ({ bank }) => isUnique(bank, 'charged') },
  }),
  pair({
    name: 'keys-in-memory',
    cause: 'A kill between the charge and its answer loses the idempotency keys.',
    programs: { mailer: {}, payments: {}, shop: {} },
    faults: { kill: ['payments'] },
    always: { 'each order is charged once': ({ payments }) => isUnique(payments, 'charged') },
  }),
  pair({
    name: 'lost-ack',
    cause: 'A message that was handled but not acknowledged comes again and gets a new key.',
    programs: { queue: {}, mailer: {}, consumer: {} },
    faults: { kill: ['consumer'] },
    always: { 'each mail is sent once': ({ mailer }) => isUnique(mailer, 'sent') },
  }),
  pair({
    name: 'offset-before-work',
    cause: 'The offset is committed before the record is indexed, so a kill skips the record.',
    programs: { log: {}, index: {}, consumer: {} },
    faults: { kill: ['consumer'] },
    always: {
      'no record is skipped': ({ index }) =>
        index.flatMap(({ indexed }) => indexed ?? []).every((offset, i) => offset === i + 1),
    },
  }),
  pair({
    name: 'outbox',
    cause: 'The order is stored and its event is published in two steps, with a kill between.',
    programs: { db: {}, broker: {}, orders: {}, customer: {} },
    faults: { kill: ['orders'] },
    eventually: {
      'each order has its event': ({ db, broker }) => db[0]?.['orders'] === broker[0]?.['events'],
    },
  }),
  pair({
    name: 'late-write',
    cause: 'A report that timed out arrives after a newer one and overwrites it.',
    programs: { registry: {}, device: {} },
    faults: { partition: true, delay: true },
    always: {
      'the newest report is stored': ({ registry }) =>
        registry.every(({ stored, newest }) => stored === newest),
    },
  }),
  pair({
    name: 'cache-invalidation',
    cause: 'A reader caches an old value after the writer has invalidated the key.',
    programs: { db: {}, cache: {}, reader: {}, writer: {} },
    faults: { pause: ['reader', 'writer'], delay: true },
    always: {
      'no invalidated version is cached': ({ cache }) =>
        !(numberAt(cache, 'cached') < numberAt(cache, 'current')),
    },
  }),
  pair({
    name: 'replica-lag',
    cause: 'A read goes to a replica that has not yet applied the write before it.',
    programs: { primary: {}, replica: {}, app: {} },
    faults: { partition: true },
    always: {
      'the app reads its writes': ({ app }) => !(numberAt(app, 'read') < numberAt(app, 'wrote')),
    },
  }),
  pair({
    name: 'pool-leak',
    cause: 'A query that fails does not return its slot, until the pool is empty.',
    programs: { db: {}, api: {} },
    faults: { kill: ['db'], partition: true },
    eventually: { 'the pool has a free slot': ({ api }) => numberAt(api, 'free') > 0 },
  }),
  pair({
    name: 'rolling-upgrade',
    cause: 'The new version writes sessions that the old version, still running, cannot read.',
    programs: { sessions: {}, app: { count: 2, next: ['rolling-upgrade-v2.ts'] } },
    faults: { upgrade: ['app'] },
    always: {
      'the user stays signed in': ({ app }) => app.every(({ signedIn }) => signedIn !== false),
    },
  }),
];
