/** Bugs in what is stored: files, logs, shutdown and Redis. */
import { redis } from 'schism/stand-ins';
import { isUnique, numberAt, pairsIn, type Pair } from '../pair.ts';

const pair = pairsIn('storage');

const durable = (store: string): NonNullable<Pair['always']> => ({
  'acknowledged records are stored': (all) =>
    !(numberAt(all[store] ?? [], 'stored') < numberAt(all['client'] ?? [], 'acknowledged')),
});

export const storage = [
  pair({
    name: 'bad-shutdown',
    cause: 'On SIGTERM the collector exits without writing the events that it has acknowledged.',
    programs: { collector: {}, client: {} },
    faults: { stop: ['collector'] },
    always: durable('collector'),
  }),
  pair({
    name: 'ack-before-fsync',
    cause: 'A write is acknowledged before its sync, and the machine loses power in between.',
    programs: { store: {}, client: {} },
    faults: { crash: ['store'] },
    always: durable('store'),
  }),
  pair({
    name: 'overwrite-in-place',
    cause: 'The state file is overwritten in place, so a power loss leaves invalid JSON.',
    programs: { service: {} },
    faults: { 'torn-write': true },
  }),
  pair({
    name: 'rename-not-synced',
    cause: 'A state file is synced and renamed, but its directory is not synced before the reply.',
    programs: { store: {}, client: {} },
    faults: { crash: ['store'] },
    always: durable('store'),
  }),
  pair({
    name: 'counter-in-a-file',
    cause: 'Two requests read the same counter from a file before either has written it back.',
    programs: { server: {}, client: { count: 2 } },
    faults: { pause: ['server'] },
    always: { 'ticket numbers are unique': ({ client }) => isUnique(client, 'numbers') },
  }),
  pair({
    name: 'torn-log-tail',
    cause: 'Recovery leaves a torn record in the log, which corrupts the next record appended.',
    programs: { store: {}, client: {} },
    faults: { 'torn-write': ['store'], kill: ['store'] },
    always: durable('store'),
  }),
  pair({
    name: 'ignored-write-error',
    cause: 'A write that failed is acknowledged, and the process is killed before the next one.',
    programs: { store: { restart: '500ms' }, client: {} },
    faults: { disk: ['store'], kill: ['store'] },
    always: durable('store'),
  }),
  pair({
    name: 'commit-not-logged',
    cause:
      'The commit is logged after it is sent, so recovery aborts a half-committed transaction.',
    programs: { stock: {}, billing: {}, coordinator: {} },
    faults: { kill: ['coordinator'] },
    always: {
      'both shards agree': ({ stock, billing }) => {
        const other = (billing[0]?.['outcomes'] ?? {}) as Record<string, string>;
        const own = Object.entries(stock[0]?.['outcomes'] ?? {});
        return own.every(([id, outcome]) => (other[id] ?? outcome) === outcome);
      },
    },
  }),
  pair({
    name: 'lost-update',
    cause: 'Two workers increment a counter with GET and SET, and both read the same value.',
    programs: { redis: { run: redis() }, worker: { count: 2 } },
    faults: { pause: ['worker'] },
    always: { 'invoice numbers are unique': ({ worker }) => isUnique(worker, 'numbers') },
  }),
  pair({
    name: 'brpop',
    cause: 'BRPOP removes the job from Redis, and the worker is killed before it has finished.',
    programs: { redis: { run: redis() }, producer: {}, worker: {} },
    faults: { kill: ['worker'] },
    eventually: { 'all five jobs are done': ({ producer }) => numberAt(producer, 'done') === 5 },
    duration: '15s',
  }),
];
