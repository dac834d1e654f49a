/** The replicated register in scenarios: its options, its invariants, its mutants. */
import { z } from 'zod';
import { registerInvariants } from './invariants/index.ts';
import { liveness } from './invariants/liveness.ts';
import { mutantEntry } from '../common/entry.ts';
import { settleMsOf } from '../common/index.ts';
import { mutatedRegister, registerMutants } from './mutants.ts';
import { defaultOptions, type RegisterOptions } from './options.ts';
import { erase } from '../../sim/engine/index.ts';
import type { ClusterFacts, ProtocolEntry } from '../../sim/scenario/index.ts';

const quorum = z.int().min(1).max(1000).optional();

const optionsSchema = z
  .strictObject({
    read_quorum: quorum.describe('How many nodes a query asks. Default: a majority.'),
    write_quorum: quorum.describe('How many nodes store a version. Default: a majority.'),
    write_back: z
      .boolean()
      .optional()
      .describe('A read stores what it answers at a write quorum first (ABD §3). Default: yes.'),
    timestamps: z
      .enum(['logical', 'clock'], { error: 'expected logical or clock' })
      .optional()
      .describe(
        'logical: a write asks a read quorum and goes beyond what it finds. clock: it takes its ' +
          "coordinator's clock, and the last writer by those clocks wins. Default: logical.",
      ),
    anti_entropy_ms: z
      .number()
      .positive()
      .max(3_600_000)
      .optional()
      .describe(
        'So often a replica compares all that it holds with another one, which is drawn. Left ' +
          'out: never; who missed a write learns of it when somebody reads it.',
      ),
    settle_ms: z
      .number()
      .positive()
      .max(86_400_000)
      .optional()
      .describe(
        'So long after the last write and the last fault replicas that compare are equal. ' +
          'Default: 40 comparisons of each, with latency and disk.',
      ),
    resend_ms: z
      .number()
      .positive()
      .max(3_600_000)
      .optional()
      .describe('Who has not answered is asked again after so long; left out: by the latency.'),
    resends: z
      .int()
      .min(0)
      .max(1_000_000)
      .optional()
      .describe('So often; then the client hears QUORUM_UNREACHABLE. Default 10.'),
  })
  .describe('Options of the replicated register.');

type Written = z.output<typeof optionsSchema>;

export const quorumRegisterEntry: ProtocolEntry = {
  name: 'quorum-register',
  description: 'A replicated register that needs no leader, only quorums that meet (ABD).',
  create: (mutants) => erase(mutatedRegister(mutants)),
  optionsSchema,
  options,
  optionProblems,
  searchOptions: (needs) => (needs.includes('anti-entropy') ? { anti_entropy_ms: 50 } : {}),
  consistency: 'linearizable',
  invariants: registerInvariants,
  unpromised: [liveness],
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

/** A quorum of more nodes than there are never answers. */
function optionProblems(written: Readonly<Record<string, unknown>>, nodes: number) {
  return (['read_quorum', 'write_quorum'] as const)
    .filter((option) => Number(written[option] ?? 0) > nodes)
    .map((option) => ({
      option,
      message: `expected at most ${nodes}, the number of nodes, found ${String(written[option])}`,
    }));
}
