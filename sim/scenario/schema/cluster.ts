/** The cluster and what connects it: `cluster_config`, `network_assumptions`, `disk`. */
import { z } from 'zod';
import { latencyShape, probability } from '../../support/values/index.ts';

export const clusterConfig = z
  .strictObject({
    nodes: z.int().min(1).max(1000).describe('How many nodes there are; they are n1, n2, …'),
    failure_tolerance: z
      .int()
      .min(0)
      .optional()
      .describe(
        'f: how many nodes may fail at a time. Needs 2f+1 nodes, or 3f+1 with byzantine nodes. ' +
          'Default: the most that the number of nodes allows.',
      ),
    regions: z
      .array(z.string().min(1).describe('The name of a region.'))
      .min(1)
      .optional()
      .describe(
        'Regions. Nodes and clients are assigned round-robin: with [eu, us], n1 is in eu, n2 in ' +
          'us, n3 in eu. A name may repeat, as in [eu, eu, eu, us, ap]. The advisor, and a file ' +
          'that it completes, count each name once.',
      ),
    message_cost_ms: z
      .number()
      .min(0)
      .max(60_000)
      .optional()
      .describe(
        'The time that a node spends on each message or request that it receives, in ' +
          'milliseconds, rounded to a microsecond. It takes them one at a time, in the order of ' +
          'arrival. Sending and timers are free. Default: 0, so no load saturates a node.',
      ),
  })
  .describe('The cluster.');

export const networkAssumptions = z
  .strictObject({
    latency_ms: z
      .number()
      .min(0.001)
      .max(Number.MAX_SAFE_INTEGER)
      .default(10)
      .describe(
        'The median one-way latency of a link, in milliseconds, without a unit. `shape` sets how ' +
          'latencies are distributed; `region_latency_ms` overrides it between regions.',
      ),
    partition_probability: probability
      .default(0)
      .describe(
        'The probability, per second of virtual time, that a random partition begins while none ' +
          'is active; its shape and length follow from the seed. All partitions end ' +
          'at random_faults.until (default: three quarters of the duration).',
      ),
    byzantine: z
      .union([z.boolean(), z.array(z.string().describe('A node.'))], {
        error: 'expected true, false, or a list of nodes',
      })
      .default(false)
      .describe(
        'Whether nodes may be Byzantine; f failures then need 3f+1 nodes. true: unless an ' +
          'entry of `faults` names them, f random nodes lie at random times and in random ways ' +
          'until random faults end. A list: only these nodes may lie, when an entry, a step or ' +
          'a search makes them.',
      ),
    random_lies: z
      .literal(false)
      .optional()
      .describe('Written by a search of a class: only its strategies make the nodes lie.'),
    shared_messages: z
      .literal(false)
      .optional()
      .describe('It states the default: the nodes of your protocol get copies of all messages.'),
    shape: latencyShape.default('uniform'),
    spread: z
      .number()
      .min(0)
      .max(1)
      .default(0.5)
      .describe(
        'For the shapes uniform and normal, half the width as a share of the median: 0.5 around ' +
          '10 ms is 5 to 15 ms. For normal, that is 3.5 standard deviations. The others ignore it.',
      ),
    loss: probability.default(0).describe('The probability that a message is lost.'),
    duplicate: probability.default(0).describe('The probability that a message arrives twice.'),
    fifo: z
      .boolean()
      .default(false)
      .describe('Whether a link delivers in the order of sending, as one TCP connection does.'),
    region_latency_ms: z
      .record(
        z.string(),
        z
          .record(
            z.string(),
            z.number().min(0.001).max(Number.MAX_SAFE_INTEGER).describe('Milliseconds, one way.'),
          )
          .describe('The median one-way latency to each of these regions.'),
      )
      .optional()
      .describe(
        'Median one-way latencies between regions, `from: { to: milliseconds }`. An omitted ' +
          'direction is taken from the opposite one. An omitted pair uses `latency_ms`.',
      ),
  })
  .describe('The latency and the faults of the network.');

export const diskConfig = z
  .strictObject({
    sync_ms: z
      .number()
      .min(0)
      .max(60_000)
      .default(0.5)
      .describe('How long a sync (fsync) takes, in milliseconds; 0: writes are durable at once.'),
    synced_start: z
      .boolean()
      .optional()
      .describe(
        'Whether all that programs have written is synced once they are ready. Default: in most ' +
          'runs of a search, and in no other run.',
      ),
  })
  .describe('The disks of all nodes.');

const ABOUT_LEVEL =
  'The consistency level that the client history must satisfy. Without `workload` it adds ' +
  'clients. Default: the level that `protocol` guarantees; without one, eventual.';

/** The levels that a problem can state. */
export const consistencyRequirement = z
  .enum(['linearizable', 'sequential', 'causal', 'eventual'])
  .describe(ABOUT_LEVEL);

/** A test can also name one meaning of `causal`. */
export const checkedLevel = z
  .enum([...consistencyRequirement.options, 'causal-memory', 'causal-convergence'])
  .describe(`${ABOUT_LEVEL} \`causal\` accepts both causal memory and causal convergence.`);

export const problemType = z
  .enum(['consensus', 'replication', 'partitioning', 'transaction', 'conflict_resolution'])
  .describe('The kind of problem. Without `protocol`, the scenario gets the one that suits it.');
