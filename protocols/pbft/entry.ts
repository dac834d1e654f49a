/** Registers PBFT for scenarios: its options, invariants and mutants. */
import { z } from 'zod';
import { internal, further, pbftInvariants } from './invariants/index.ts';
import { mutatedPbft, pbftMutants } from './mutants/index.ts';
import { scaledOptions, type PbftOptions } from './options.ts';
import { erase } from '../../sim/engine/index.ts';
import { TOLERANCES } from '../../sim/faults/index.ts';
import type { ClusterFacts, ProtocolEntry } from '../../sim/scenario/index.ts';
import { mutantEntry } from '../common/entry.ts';
import { pbftLies } from './entry-byzantine.ts';
import { doubtsAbout, promisesWith, timeouts } from './entry-promises.ts';

const count = z.int().min(1).max(1_000_000).optional();
const milliseconds = z.number().positive().max(3_600_000).optional();

const optionsSchema = z
  .strictObject({
    checkpoint_interval: count.describe(
      'The number of sequence numbers between checkpoints (K, §4.3). Default: 16.',
    ),
    window: count.describe(
      'The distance between the watermarks (L, §4.2). Must be at least the checkpoint ' +
        'interval. Default: twice the interval.',
    ),
    max_batch: count.describe('The maximum number of requests in one pre-prepare. Default: 16.'),
    max_in_progress: count.describe(
      'The maximum number of batches in progress. Further requests wait for the next batch. ' +
        'Default: 4.',
    ),
    view_change_ms: milliseconds.describe(
      'How long a backup waits for a request to execute before it starts a view change (§4.4). ' +
        'Doubles with each consecutive view change. Default: scaled to the latency.',
    ),
    read_only: z
      .boolean()
      .optional()
      .describe(
        'Send reads to all replicas without ordering them (§5.1). Clients then need a quorum ' +
          'of matching replies, for writes too. Default: false.',
      ),
    tentative: z
      .boolean()
      .optional()
      .describe(
        'Execute prepared requests before they commit (§5.1). 2f + 1 matching replies then ' +
          'complete a request early. Default: false.',
      ),
    authenticators: z
      .boolean()
      .optional()
      .describe(
        'Clients authenticate a request with one MAC per replica (§5.2), and sign only ' +
          'retries. Default: false.',
      ),
    status_ms: milliseconds.describe(
      'How long a replica waits before it requests missing messages. Default: scaled to the ' +
        'latency.',
    ),
    fetch_ms: milliseconds.describe(
      'How long a replica may lag behind a checkpoint before it fetches the state. Default: ' +
        'scaled to the latency.',
    ),
  })
  .describe('PBFT options.');

type Written = z.output<typeof optionsSchema>;

export const pbftEntry: ProtocolEntry = {
  name: 'pbft',
  description:
    'A replicated log in which 3f + 1 nodes tolerate f Byzantine nodes (Castro, Liskov).',
  create: (mutants) => ({ ...erase(mutatedPbft(mutants)), isBuiltIn: true }),
  tolerates: TOLERANCES,
  optionsSchema,
  options,
  optionProblems,
  optionWarnings: (written, facts) =>
    doubtsAbout(options(written, facts, []), facts).filter(({ option }) => option in written),
  timeouts: (written, facts) => timeouts(written, options(written, facts, []), facts),
  promises: (written, facts, mutants = []) =>
    promisesWith(options(written, facts, []), facts, mutants),
  // Frequent checkpoints and one request per batch expose bugs in fewer events.
  searchOptions: (needs) => ({
    checkpoint_interval: 2,
    max_batch: 1,
    ...(needs.includes('delay') ? { view_change_ms: 5 } : {}),
  }),
  allToAll: { selects: ({ type }) => type === 'Prepare' || type === 'Commit' },
  consistency: 'linearizable',
  invariants: pbftInvariants,
  unpromised: further,
  internal: internal.map(({ id }) => id),
  lies: pbftLies,
  mutants: pbftMutants.map((mutant) => mutantEntry('pbft', mutant, mutant.options)),
};

function options(
  writtenOptions: Readonly<Record<string, unknown>>,
  { latencyMs, syncMs, deduplicate }: ClusterFacts,
  mutants: readonly string[],
): PbftOptions {
  const written: Written = optionsSchema.parse(writtenOptions);
  const needed = pbftMutants.filter(({ id }) => mutants.includes(id)).map((m) => m.options ?? {});
  const interval = written.checkpoint_interval;
  return Object.freeze(
    Object.assign(
      { ...scaledOptions(latencyMs, syncMs), deduplicate },
      ...needed,
      defined({
        checkpointInterval: interval,
        windowSize: written.window ?? (interval && 2 * interval),
        maxBatch: written.max_batch,
        maxInProgress: written.max_in_progress,
        viewChangeMs: written.view_change_ms,
        readOnly: written.read_only,
        tentative: written.tentative,
        authenticators: written.authenticators,
        statusMs: written.status_ms,
        fetchMs: written.fetch_ms,
      }),
    ),
  ) as PbftOptions;
}

/** A window that ends before the next checkpoint would stop the cluster forever. */
function optionProblems(writtenOptions: Readonly<Record<string, unknown>>) {
  const { window, checkpoint_interval: interval = 16 }: Written =
    optionsSchema.parse(writtenOptions);
  if (window === undefined || window >= interval) return [];
  const message = `expected at least the checkpoint interval, ${interval}, found ${window}`;
  return [{ option: 'window', message }];
}

/** Drops undefined values, so that they do not override defaults. */
function defined(values: Readonly<Record<string, unknown>>): object {
  return Object.fromEntries(Object.entries(values).filter(([, value]) => value !== undefined));
}
