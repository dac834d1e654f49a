/** Registers two- and three-phase commit for scenarios: their options, invariants and mutants. */
import { z } from 'zod';
import {
  threePhaseInvariants,
  threePhaseWeaknesses,
  twoPhaseInvariants,
  twoPhaseWeaknesses,
} from '../invariants/index.ts';
import { threePhasePromises, threePhaseWarnings } from './entry-promises.ts';
import { twoPhasePromises, twoPhaseWarnings } from './entry-promises.ts';
import { mutatedThreePhase, threePhaseMutants } from './mutants-three-phase.ts';
import { commitMutants, mutatedCommit } from './mutants.ts';
import { defaultOptions, type CommitOptions } from './options.ts';
import { deadlockPolicies } from '../locking/deadlocks.ts';
import { erase } from '../../../sim/engine/index.ts';
import { TOLERANCES } from '../../../sim/faults/index.ts';
import type { ClusterFacts, ProtocolEntry } from '../../../sim/scenario/index.ts';
import { mutantEntry, nodeOption } from '../../common/entry.ts';
import { attemptOptions, homeOptions, homesOf, nameProblems } from '../entry-options.ts';

const milliseconds = z.number().positive().max(3_600_000).optional();

const optionsSchema = z
  .strictObject({
    coordinator: nodeOption()
      .optional()
      .describe(
        'The node that coordinates all transactions, such as n1. Default: the node that the ' +
          'client contacts.',
      ),
    ...homeOptions,
    deadlocks: z
      .enum(deadlockPolicies, { error: `expected ${deadlockPolicies.join(', ')}` })
      .optional()
      .describe(
        'The deadlock policy. wait-die (default), wound-wait: prevention by transaction age. ' +
          'ordering: locks are taken in key order. detection: a waits-for graph. timeout: a ' +
          'transaction aborts if it waits too long. none: deadlocks are not handled.',
      ),
    termination: z
      .enum(['coordinator', 'cooperative'], { error: 'expected coordinator or cooperative' })
      .optional()
      .describe(
        'Which nodes an in-doubt participant asks: the coordinator, or (cooperative) also the ' +
          'other participants.',
      ),
    resend_ms: milliseconds.describe(
      'How long a node waits before it resends an unanswered message. Default: scaled to the ' +
        'latency.',
    ),
    patience: z
      .int()
      .min(1)
      .max(1_000_000)
      .optional()
      .describe('A node counts as failed after this many unanswered resends. Default: 4.'),
    lock_timeout_ms: milliseconds.describe(
      'With deadlocks: timeout, how long a step waits for its lock.',
    ),
    detect_ms: milliseconds.describe(
      'With deadlocks: detection, how often shards report waiting transactions.',
    ),
    ...attemptOptions,
  })
  .describe('Options of the commit protocols.');

type Written = z.output<typeof optionsSchema>;

export const twoPhaseCommitEntry: ProtocolEntry = {
  name: 'two-phase-commit',
  description: 'Transactions over shards: two-phase locking, two-phase commit, presumed abort.',
  create: (mutants) => erase(mutatedCommit(mutants)),
  tolerates: TOLERANCES,
  optionsSchema,
  options,
  optionProblems: nameProblems,
  optionWarnings: (written, facts) => twoPhaseWarnings(written, options(written, facts), facts),
  consistency: 'linearizable',
  promises: (written, facts) => twoPhasePromises(options(written, facts), facts),
  invariants: twoPhaseInvariants,
  unpromised: twoPhaseWeaknesses,
  operations: 'list-append',
  mutants: commitMutants.map((mutant) => mutantEntry('two-phase-commit', mutant)),
  searchOptions: (needs) => ({ patience: 1, ...optionsFor(needs) }),
};

export const threePhaseCommitEntry: ProtocolEntry = {
  name: 'three-phase-commit',
  description:
    'Two-phase commit with an extra phase: non-blocking under crashes, unsafe in a partition.',
  create: (mutants) => erase(mutatedThreePhase(mutants)),
  tolerates: TOLERANCES,
  optionsSchema,
  options,
  optionProblems: nameProblems,
  optionWarnings: (written, facts) => threePhaseWarnings(written, options(written, facts), facts),
  consistency: 'linearizable',
  promises: (written, facts) => threePhasePromises(options(written, facts), facts),
  invariants: threePhaseInvariants,
  unpromised: threePhaseWeaknesses,
  operations: 'list-append',
  mutants: threePhaseMutants.map((mutant) => mutantEntry('three-phase-commit', mutant)),
  searchOptions: optionsFor,
};

function options(
  writtenOptions: Readonly<Record<string, unknown>>,
  { latencyMs, syncMs, deduplicate }: ClusterFacts,
): CommitOptions {
  const written: Written = optionsSchema.parse(writtenOptions);
  // An answer takes a round trip and the syncs of both sides.
  const answerMs = 2 * (latencyMs + syncMs);
  const resendMs = written.resend_ms ?? Math.max(defaultOptions.resendMs, Math.ceil(3 * answerMs));
  return Object.freeze({
    coordinator: written.coordinator ?? null,
    ...homesOf(written),
    deadlocks: written.deadlocks ?? defaultOptions.deadlocks,
    termination: written.termination ?? defaultOptions.termination,
    resendMs,
    patience: written.patience ?? defaultOptions.patience,
    lockTimeoutMs: written.lock_timeout_ms ?? 2 * resendMs,
    detectMs: written.detect_ms ?? resendMs,
    attempts: written.attempts ?? defaultOptions.attempts,
    backoffMs: written.backoff_ms ?? defaultOptions.backoffMs,
    deduplicate,
  });
}

/** The options that a mutant's needs stand for. */
function optionsFor(needs: readonly string[]): Readonly<Record<string, unknown>> {
  return {
    ...(needs.includes('long-backoff') ? { backoff_ms: 4000 } : {}),
    ...(needs.includes('short-ticks') ? { resend_ms: 5, patience: 20 } : {}),
    ...(needs.includes('cooperative') ? { termination: 'cooperative' } : {}),
  };
}
