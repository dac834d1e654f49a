/** Registers the replicated register for scenarios: its options, invariants and mutants. */
import { z } from 'zod';
import { registerInvariants } from './invariants/index.ts';
import { liveness } from './invariants/liveness.ts';
import { progress } from './invariants/progress.ts';
import { mutantEntry } from '../common/entry.ts';
import { settleMsOf } from '../common/index.ts';
import { mutatedRegister, registerMutants } from './mutants.ts';
import { defaultOptions, type RegisterOptions } from './options.ts';
import { givesUpEarly, registerPromises } from './entry-promises.ts';
import { erase } from '../../sim/engine/index.ts';
import { TOLERANCES } from '../../sim/faults/index.ts';
import type { ClusterFacts, OptionProblem, ProtocolEntry } from '../../sim/scenario/index.ts';

const quorum = z.int().min(1).max(1000).optional();

const optionsSchema = z
  .strictObject({
    read_quorum: quorum.describe('How many nodes must answer a query. Default: a majority.'),
    write_quorum: quorum.describe('How many nodes store a version. Default: a majority.'),
    write_back: z
      .boolean()
      .optional()
      .describe(
        'A read stores its result at a write quorum before it returns (ABD §3). Default: true.',
      ),
    timestamps: z
      .enum(['logical', 'clock'], { error: 'expected logical or clock' })
      .optional()
      .describe(
        'logical (default): a write queries a read quorum and picks a higher timestamp. clock: ' +
          "a write uses its coordinator's clock, and the last writer by those clocks wins.",
      ),
    anti_entropy_ms: z
      .number()
      .positive()
      .max(3_600_000)
      .optional()
      .describe(
        'How often a replica compares all its keys with a random peer. Default: never, so a ' +
          'replica that missed a write is repaired only when a client reads the key.',
      ),
    settle_ms: z
      .number()
      .positive()
      .max(86_400_000)
      .optional()
      .describe(
        'With anti-entropy, replicas must be equal this long after the last write and the last ' +
          'fault. Default: 40 comparisons per replica, including latency and disk time.',
      ),
    resend_ms: z
      .number()
      .positive()
      .max(3_600_000)
      .optional()
      .describe(
        'How long a coordinator waits before it resends a request. Default: scaled to the latency.',
      ),
    resends: z
      .int()
      .min(0)
      .max(1_000_000)
      .optional()
      .describe('The number of resends before the client gets QUORUM_UNREACHABLE. Default: 10.'),
  })
  .describe('Replicated register options.');

type Written = z.output<typeof optionsSchema>;

export const quorumRegisterEntry: ProtocolEntry = {
  name: 'quorum-register',
  description: 'A replicated register that needs no leader, only overlapping quorums (ABD).',
  create: (mutants) => erase(mutatedRegister(mutants)),
  tolerates: TOLERANCES,
  optionsSchema,
  options,
  optionProblems,
  optionWarnings,
  searchOptions: (needs) => (needs.includes('anti-entropy') ? { anti_entropy_ms: 50 } : {}),
  consistency: 'linearizable',
  weakenedBy: ['read_quorum', 'write_quorum', 'write_back', 'timestamps'],
  promises: (written, facts) => registerPromises(options(written, facts), facts),
  invariants: registerInvariants,
  unpromised: [liveness, progress],
  mutants: registerMutants.map((mutant) => mutantEntry('quorum-register', mutant)),
};

function options(
  writtenOptions: Readonly<Record<string, unknown>>,
  { latencyMs, syncMs, deduplicate }: ClusterFacts,
): RegisterOptions {
  const written: Written = optionsSchema.parse(writtenOptions);
  const antiEntropyMs = written.anti_entropy_ms ?? defaultOptions.antiEntropyMs;
  const comparedMs = antiEntropyMs ?? 50;
  // A phase takes a round trip and two syncs, the coordinator's and the replica's.
  const phaseMs = 2 * (latencyMs + syncMs);
  return Object.freeze({
    readQuorum: written.read_quorum ?? defaultOptions.readQuorum,
    writeQuorum: written.write_quorum ?? defaultOptions.writeQuorum,
    writeBack: written.write_back ?? defaultOptions.writeBack,
    timestamps: written.timestamps ?? defaultOptions.timestamps,
    antiEntropyMs,
    settleMs: written.settle_ms ?? settleMsOf(comparedMs, latencyMs + syncMs),
    resendMs: written.resend_ms ?? Math.max(defaultOptions.resendMs, Math.ceil(3 * phaseMs)),
    resends: written.resends ?? defaultOptions.resends,
    deduplicate,
  });
}

/** A quorum larger than the cluster can never be reached. */
function optionProblems(written: Readonly<Record<string, unknown>>, nodes: number) {
  return (['read_quorum', 'write_quorum'] as const)
    .filter((option) => Number(written[option] ?? 0) > nodes)
    .map((option) => ({
      option,
      message: `expected at most ${nodes}, the number of nodes, found ${String(written[option])}`,
    }));
}

function optionWarnings(
  written: Readonly<Record<string, unknown>>,
  facts: ClusterFacts,
): OptionProblem[] {
  const chosen = options(written, facts);
  const warnings: OptionProblem[] = [];
  if (chosen.antiEntropyMs === null && 'settle_ms' in written) {
    const message = 'without anti_entropy_ms, only reads repair a replica; set that option too';
    warnings.push({ option: 'settle_ms', message });
  }
  if (givesUpEarly(chosen, facts)) {
    const message = 'a coordinator may give up before its answers arrive; raise it, or resends';
    warnings.push({ option: 'resend_ms', message });
  }
  return warnings;
}
