/** Conflict resolution in scenarios: its options, its invariants, its mutants. */
import { z } from 'zod';
import { conflictInvariants } from './invariants/index.ts';
import { causal } from './invariants/causality.ts';
import { ownWriteWins } from './invariants/own-writes.ts';
import { mutantEntry } from '../common/entry.ts';
import { settleMsOf } from '../common/index.ts';
import { conflictMutants, mutatedConflictResolution } from './mutants.ts';
import { defaultOptions, type ConflictOptions } from './options.ts';
import { stayingClient } from './requests.ts';
import { typeNames } from './types/index.ts';
import { erase } from '../../sim/engine/index.ts';
import type { ClusterFacts, ProtocolEntry } from '../../sim/scenario/index.ts';

const optionsSchema = z
  .strictObject({
    type: z
      .enum(typeNames, { error: `expected one of ${typeNames.join(', ')}` })
      .optional()
      .describe('What every key holds. Default: lww-register.'),
    clock: z
      .enum(['physical', 'logical', 'hybrid'], { error: 'expected physical, logical or hybrid' })
      .optional()
      .describe(
        "What stamps the versions of an lww-register: the node's own clock, Lamport's logical " +
          'one, or a hybrid of both. Default: hybrid.',
      ),
    gossip: z
      .enum(['state', 'delta'], { error: 'expected state or delta' })
      .optional()
      .describe('Replicas send all they have, or what has changed. Default: state.'),
    gossip_ms: z
      .number()
      .positive()
      .max(3_600_000)
      .optional()
      .describe('So often a replica sends to another one, which is drawn. Default 50.'),
    deltas_kept: z
      .int()
      .min(1)
      .max(1_000_000)
      .optional()
      .describe('Changes kept for others; who lacks more gets everything. Default 256.'),
    sessions: z
      .enum(['causal'], { error: 'expected causal' })
      .optional()
      .describe(
        'causal: a client stays with one replica and never sees less than it has seen. Left out: ' +
          'it asks anyone.',
      ),
    settle_ms: z
      .number()
      .positive()
      .max(86_400_000)
      .optional()
      .describe(
        'So long after the last update and the last fault all replicas are equal; what clients ' +
          'read before is not judged. Default: 40 rounds of gossip, with latency and disk.',
      ),
  })
  .describe('Options of conflict resolution.');

type Written = z.output<typeof optionsSchema>;

export const conflictResolutionEntry: ProtocolEntry = {
  name: 'conflict-resolution',
  description: 'Replicas that write on their own and merge: last writer wins, siblings, CRDTs.',
  create: (mutants) => erase(mutatedConflictResolution(mutants)),
  optionsSchema,
  options,
  client: (chosen) =>
    (chosen as ConflictOptions).sessions === undefined ? undefined : stayingClient,
  consistency: 'eventual',
  invariants: conflictInvariants,
  unpromised: [causal],
  // Two writes of one instant are in no order, and a clock may be behind what it has seen.
  waives: ({ clock }) => (clock === 'physical' ? [ownWriteWins.id] : []),
  mutants: conflictMutants.map((mutant) => mutantEntry('conflict-resolution', mutant)),
};

/** An error shows in one type only: that one, unless the scenario says another. */
function neededType(mutants: readonly string[]) {
  return conflictMutants.find(({ id }) => mutants.includes(id))?.type;
}

function options(
  writtenOptions: Readonly<Record<string, unknown>>,
  { deduplicate, latencyMs, syncMs }: ClusterFacts,
  mutants: readonly string[],
): ConflictOptions {
  const written: Written = optionsSchema.parse(writtenOptions);
  const gossipMs = written.gossip_ms ?? defaultOptions.gossipMs;
  return Object.freeze({
    type: written.type ?? neededType(mutants) ?? defaultOptions.type,
    clock: written.clock ?? defaultOptions.clock,
    gossip: written.gossip ?? defaultOptions.gossip,
    gossipMs,
    deltasKept: written.deltas_kept ?? defaultOptions.deltasKept,
    settleMs: written.settle_ms ?? settleMsOf(gossipMs, latencyMs + syncMs),
    deduplicate,
    ...(written.sessions === undefined ? {} : { sessions: written.sessions }),
  });
}
