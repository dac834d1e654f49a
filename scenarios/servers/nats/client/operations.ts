/** Every operation by name, and the subset that this run uses. */
import { observe } from 'schism/observe';
import { isClustered, send, since } from './api.ts';
import {
  addConsumer,
  configure,
  deleteConsumer,
  inspect,
  pull,
  watch,
  withConsumer,
} from './consume.ts';
import { oneIn, pick, without } from './draw.ts';
import {
  addCopy,
  deleteMessage,
  deleteStream,
  purge,
  removePeer,
  restore,
  scale,
  snapshot,
  update,
} from './operate.ts';
import { atomicBatch, burst, compareAndSet, deduplicate, publish } from './publish.ts';
import { fromLeader, fromReplica, get, getBatch, info } from './read.ts';
import { drawLimits, KINDS } from './settings.ts';
import type { Stream } from './stream.ts';

export interface Operation {
  readonly run: (stream: Stream) => Promise<unknown>;
  readonly weight: number;
  /** It is in one of this many runs. Default 2. */
  readonly odds?: number;
  readonly needsCluster?: true;
  /** What may not overlap it on its stream: others that have this field, or everything. */
  readonly excludes?: 'changes' | 'all';
}

const rare = { weight: 1, odds: 3 } as const;
const ofGroup = { ...rare, needsCluster: true } as const;

const OPERATIONS: Readonly<Record<string, Operation>> = {
  publish: { run: publish, weight: 6, odds: 1 },
  burst: { run: burst, weight: 2 },
  deduplicate: { run: deduplicate, weight: 5 },
  'expect-stream': { run: (stream) => compareAndSet(stream, 'stream'), weight: 3 },
  'expect-subject': { run: (stream) => compareAndSet(stream, 'subject'), weight: 4 },
  rollup: { ...rare, run: (stream) => publish(stream, { rollup: oneIn(4) ? 'all' : 'sub' }) },
  ttl: {
    ...rare,
    run: (stream) => publish(stream, since(11) ? { ttlMs: pick([1000, 3000]) } : {}),
  },
  batch: { ...rare, run: atomicBatch, weight: 2 },
  info: { run: info, weight: 3, odds: 1 },
  get: { run: (stream) => get(stream, fromLeader), weight: 3 },
  'direct-get': { run: (stream) => get(stream, fromReplica), weight: 3 },
  'batch-get': { ...rare, run: getBatch, weight: 2 },
  watch: { ...rare, run: watch },
  pull: { run: withConsumer(pull), weight: 8 },
  'consumer-info': { ...rare, run: withConsumer(inspect), weight: 2 },
  'add-consumer': { ...rare, run: addConsumer },
  'update-consumer': { ...rare, run: withConsumer(configure) },
  'delete-consumer': { ...rare, run: withConsumer(deleteConsumer) },
  purge: { run: purge, weight: 1 },
  'delete-message': { run: deleteMessage, weight: 3 },
  update: { ...rare, run: (stream) => update(stream, drawLimits()), excludes: 'changes' },
  'delete-stream': { ...rare, run: deleteStream, excludes: 'changes' },
  copy: { ...rare, run: addCopy, odds: 6 },
  snapshot: { ...rare, run: snapshot, odds: 6 },
  restore: { ...rare, run: restore, odds: 6, excludes: 'all' },
  'step-down': { ...ofGroup, run: ({ name }) => send(`STREAM.LEADER.STEPDOWN.${name}`) },
  'consumer-step-down': {
    ...ofGroup,
    run: withConsumer(({ name }, { id }) => send(`CONSUMER.LEADER.STEPDOWN.${name}.${id}`)),
  },
  scale: { ...ofGroup, run: scale, excludes: 'changes' },
  'remove-peer': { ...ofGroup, run: removePeer, odds: 6, excludes: 'changes' },
};

/** Each occurs as often as its weight says. */
export function drawOperations(): Operation[] {
  const names = [...Object.keys(OPERATIONS), ...KINDS, 'boundaries'];
  const unknown = without.filter((name) => !names.includes(name));
  // The rules throw it: an error here would count as a violation.
  observe({
    mistake:
      unknown.length > 0 &&
      `WITHOUT has ${unknown.join(', ')}; expected some of ${names.join(', ')}`,
  });
  return Object.entries(OPERATIONS)
    .filter(([name, { odds = 2 }]) => oneIn(odds) && !without.includes(name))
    .filter(([, { needsCluster }]) => isClustered || !needsCluster)
    .flatMap(([, operation]) => Array.from({ length: operation.weight }, () => operation));
}
