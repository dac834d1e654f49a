/** Registers Percolator for scenarios: its options, invariants and mutants. */
import { z } from 'zod';
import { percolatorInvariants } from './invariants.ts';
import { percolatorProgress } from '../invariants/progress/percolator.ts';
import { mutatedPercolator, percolatorMutants } from './mutants.ts';
import { defaultOptions, type PercolatorOptions } from './state.ts';
import { erase } from '../../../sim/engine/index.ts';
import { TOLERANCES } from '../../../sim/faults/index.ts';
import type { ClusterFacts, OptionProblem, ProtocolEntry } from '../../../sim/scenario/index.ts';
import { mutantEntry, nodeOption } from '../../common/entry.ts';
import { attemptOptions, homeOptions, homesOf, nameProblems } from '../entry-options.ts';

const milliseconds = z.number().positive().max(3_600_000).optional();

const optionsSchema = z
  .strictObject({
    oracle: nodeOption().optional().describe('The node that issues all timestamps. Default: n1.'),
    ...homeOptions,
    isolation: z
      .enum(['snapshot', 'serializable'], { error: 'expected snapshot or serializable' })
      .optional()
      .describe(
        'snapshot: two transactions conflict when both write a key. serializable: reads are ' +
          'locked, too, so that there is no write skew. Default: snapshot.',
      ),
    resend_ms: milliseconds.describe(
      'How long a node waits before it resends an unanswered message.',
    ),
    lock_ttl_ms: milliseconds.describe(
      'A lock older than this counts as abandoned by a crashed coordinator. Default: scaled to ' +
        'the latency.',
    ),
    ...attemptOptions,
  })
  .describe('Percolator options.');

type Written = z.output<typeof optionsSchema>;

export const percolatorEntry: ProtocolEntry = {
  name: 'percolator',
  description:
    'Snapshot isolation over shards, with a timestamp oracle and locks stored in the rows.',
  create: (mutants) => erase(mutatedPercolator(mutants)),
  tolerates: TOLERANCES,
  optionsSchema,
  options,
  optionProblems: (written, nodes) =>
    nameProblems({ ...written, coordinator: written['oracle'] }, nodes).map((problem) =>
      problem.option === 'coordinator' ? { ...problem, option: 'oracle' } : problem,
    ),
  optionWarnings,
  consistency: 'strong-snapshot-isolation',
  promises: ({ isolation }) => ({
    ...(isolation === 'serializable' && { consistency: 'linearizable' }),
    kept: [percolatorProgress.id],
  }),
  invariants: percolatorInvariants,
  unpromised: [percolatorProgress],
  operations: 'list-append',
  mutants: percolatorMutants.map((mutant) => mutantEntry('percolator', mutant)),
  searchOptions: (needs) => ({
    lock_ttl_ms: 1,
    resend_ms: 5,
    ...(needs.includes('serializable') && { isolation: 'serializable' }),
  }),
};

function optionWarnings(
  written: Readonly<Record<string, unknown>>,
  facts: ClusterFacts,
): OptionProblem[] {
  const { lockTtlMs } = options(written, facts);
  const roundTripMs = 2 * facts.latencyMs;
  if (facts.nodes === 1 || lockTtlMs >= roundTripMs) return [];
  const message =
    `locks expire after ${lockTtlMs} ms, within a round trip of ${roundTripMs} ms, so readers ` +
    'abort transactions whose coordinators are alive; raise it';
  return [{ option: 'lock_ttl_ms', message }];
}

function options(
  writtenOptions: Readonly<Record<string, unknown>>,
  { latencyMs, syncMs, deduplicate }: ClusterFacts,
): PercolatorOptions {
  const written: Written = optionsSchema.parse(writtenOptions);
  const answerMs = 2 * (latencyMs + syncMs);
  const resendMs = written.resend_ms ?? Math.max(defaultOptions.resendMs, Math.ceil(3 * answerMs));
  return Object.freeze({
    oracle: written.oracle ?? defaultOptions.oracle,
    ...homesOf(written),
    isolation: written.isolation ?? defaultOptions.isolation,
    resendMs,
    lockTtlMs: written.lock_ttl_ms ?? 4 * resendMs,
    attempts: written.attempts ?? defaultOptions.attempts,
    backoffMs: written.backoff_ms ?? defaultOptions.backoffMs,
    deduplicate,
  });
}
