/** Draws the configuration of a stream. Its limits are so low that a short run reaches them. */
import { NS_PER_MS, type Config } from '../judge/history.ts';
import { isClustered, since } from './api.ts';
import { boundary, HUGE, oneIn, pick, without } from './draw.ts';

export const KINDS = ['key-value', 'interest', 'workqueue', 'memory', 'fewer-replicas'] as const;

const has = (kind: (typeof KINDS)[number], odds: number) => oneIn(odds) && !without.includes(kind);

/** Up to this `max_bytes`, the file store has its smallest blocks, of 32 kB. */
const SMALL_BLOCKS = 127_000;
/** The least `max_age` and `duplicate_window` that the server accepts. */
const SHORTEST_NS = 100 * NS_PER_MS;
/** A few messages later, the sequences no longer fit 32 bits. */
const NEAR_32_BITS = 0xffff_fffd;
const NO_LIMIT = [-1, 0, HUGE];

export function drawLimits(): Partial<Config> {
  return {
    ...(oneIn(4) && { max_msgs: boundary([1, 1, ...NO_LIMIT], 2) ?? pick([3, 10]) }),
    ...(oneIn(4) && { max_msgs_per_subject: boundary(NO_LIMIT) ?? pick([1, 2, 5]) }),
    ...(oneIn(2) && { max_bytes: boundary([-1, 0]) ?? SMALL_BLOCKS }),
  };
}

export function drawConfig(name: string, id: string, prefix: string): Config {
  const common = {
    name,
    description: id,
    subjects: [`${prefix}.*`],
    num_replicas: isClustered ? (has('fewer-replicas', 4) ? pick([1, 2]) : 3) : 1,
    ...drawLimits(),
    ...(oneIn(6) && { max_age: boundary([0, SHORTEST_NS]) ?? pick([1000, 4000]) * NS_PER_MS }),
    // In a cluster, the client cannot tell whether enough servers have kept their memory.
    ...(has('memory', 8) && !isClustered && { storage: 'memory' as const }),
    ...(oneIn(4) && since(10) && { compression: 's2' }),
    ...boundary([{ duplicate_window: SHORTEST_NS }, { max_msg_size: -1 }, { max_msg_size: 1000 }]),
    ...(since(10) && boundary([{ first_seq: 1 }, { first_seq: 2 }, { first_seq: NEAR_32_BITS }])),
    allow_direct: true,
    allow_rollup_hdrs: true,
    ...(since(11) && { allow_msg_ttl: true }),
    ...(since(12) && { allow_atomic: true }),
  };
  // To the server, a bucket is such a stream, with a subject for each key.
  if (has('key-value', 4))
    return {
      ...common,
      retention: 'limits',
      discard: 'new',
      max_msgs_per_subject: pick([1, 1, 3]),
    };
  const retention = has('interest', 5) ? 'interest' : has('workqueue', 4) ? 'workqueue' : 'limits';
  return { ...common, retention, ...(oneIn(5) && { discard: 'new' }) };
}
