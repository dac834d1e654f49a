/** Draws the nodes of a protocol, with their options, disks and network, and how clients retry. */
import * as fc from 'fast-check';
import { isEventual, latencyShapes, nodeName } from '../../sim/engine/index.ts';
import type { ProtocolEntry } from '../../sim/scenario/index.ts';
import { mostly, type Keys } from './mostly.ts';
import { drawn, type Cluster } from './options.ts';

const { constant, constantFrom, record } = fc;

/** In milliseconds. */
const FAST_LATENCIES = mostly(10, 1, 3, 40, 100);
/** One network in six is so slow that a default which does not scale with it would show. */
export const ALL_LATENCIES = mostly(10, 1, 3, 40, 100, 400, 1000, 2000, 2000);

function clusters(fewestNodes: number, latencies: fc.Arbitrary<number>): fc.Arbitrary<Cluster> {
  return record({
    nodes: constantFrom(1, 2, 3, 3, 3, 4, 4, 4, 5, 5, 6, 7).map((count) =>
      Array.from({ length: Math.max(count, fewestNodes) }, (_, i) => nodeName(i)),
    ),
    latencyMs: latencies,
  });
}

const shapes = mostly<Keys>({ shape: 'uniform' }, ...latencyShapes.map((shape) => ({ shape })), {
  shape: 'uniform',
  spread: 0.95,
});

const retries = mostly<object>(
  {},
  { max_attempts: 1 },
  { retry_on: ['LEADER_NOT_FOUND', 'NETWORK_PARTITION_HEALING'] },
  { avoid_ms: 500 },
  { attempt_timeout_ms: 50 },
  { initial_delay_ms: 5 },
  { max_attempts: 20, jitter_factor: 0 },
  { idempotency: { required: false } },
  { idempotency: { dedup_window_seconds: 1 } },
);

/** The keys of a scenario without clients and faults. It may be invalid. */
export function clustersOf(
  entry: ProtocolEntry,
  fewestNodes = 1,
  latencies = FAST_LATENCIES,
): fc.Arbitrary<Keys> {
  return clusters(fewestNodes, latencies).chain((cluster) =>
    record({
      options: drawn(entry.optionsSchema, cluster),
      shape: shapes,
      tolerance: mostly<Keys>({}, {}, {}, { failure_tolerance: 0 }, { failure_tolerance: 1 }),
      fifo: mostly(false, true, false),
      regions: regionsOf(cluster),
      /** In latencies: from hardly any to one that saturates the nodes. */
      messageCost: mostly(0, 0, 0, 0.002, 0.007, 0.2),
      byzantine: liarsOf(entry, cluster),
      syncMs: mostly(0.5, 0, 5, 20),
      retry: retries,
    }).map(
      ({ options, shape, tolerance, fifo, regions, messageCost, byzantine, syncMs, retry }) => ({
        protocol: entry.name,
        cluster_config: {
          nodes: cluster.nodes.length,
          ...tolerance,
          ...(regions && { regions }),
          ...(messageCost > 0 && { message_cost_ms: messageCost * cluster.latencyMs }),
        },
        options,
        network_assumptions: {
          latency_ms: cluster.latencyMs,
          ...(regions && withinRegions(cluster)),
          ...shape,
          fifo,
          byzantine,
        },
        disk: { sync_ms: syncMs },
        retry,
      }),
    ),
  );
}

/** Usually none. Otherwise the nodes alternate between two regions, or only the last is distant. */
function regionsOf({ nodes }: Cluster): fc.Arbitrary<string[] | null> {
  const oneDistant = [...nodes.slice(1).map(() => 'eu'), 'us'];
  return constantFrom(null, null, null, null, ['eu', 'us'], oneDistant);
}

/** The cluster's latency is that between regions. */
function withinRegions({ latencyMs }: Cluster): Keys {
  return { latency_ms: latencyMs / 10, region_latency_ms: { eu: { us: latencyMs } } };
}

/** None, f nodes of the seed's choice, or up to f named ones. */
function liarsOf(entry: ProtocolEntry, { nodes }: Cluster): fc.Arbitrary<boolean | string[]> {
  const toleratesLies = entry.invariants.some((one) => isEventual(one) && one.correctOnly === true);
  const most = Math.floor((nodes.length - 1) / 3);
  if (!toleratesLies) return constant(false);
  if (most === 0) return fc.boolean();
  return fc.oneof(
    constant(false),
    constant(true),
    fc.subarray([...nodes], { minLength: 1, maxLength: most }),
  );
}
