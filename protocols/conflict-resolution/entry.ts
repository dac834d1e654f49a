/** Registers conflict resolution for scenarios: its options, invariants and mutants. */
import { z } from 'zod';
import { conflictInvariants } from './invariants/index.ts';
import { causal } from './invariants/causality.ts';
import { ownWriteWins } from './invariants/own-writes.ts';
import { mutantEntry } from '../common/entry.ts';
import { settleMsOf } from '../common/index.ts';
import { conflictMutants, mutatedConflictResolution } from './mutants.ts';
import { defaultOptions, type ConflictOptions } from './options.ts';
import { stickyClient } from './requests.ts';
import { typeNames } from './types/index.ts';
import { erase } from '../../sim/engine/index.ts';
import type { ClusterFacts, ProtocolEntry } from '../../sim/scenario/index.ts';

const optionsSchema = z
  .strictObject({
    type: z
      .enum(typeNames, { error: `expected one of ${typeNames.join(', ')}` })
      .optional()
      .describe('The data type of every key. Default: lww-register.'),
    clock: z
      .enum(['physical', 'logical', 'hybrid'], { error: 'expected physical, logical or hybrid' })
      .optional()
      .describe(
        "The clock that timestamps an lww-register: the node's physical clock, a Lamport " +
          'clock, or a hybrid logical clock. Default: hybrid.',
      ),
    gossip: z
      .enum(['state', 'delta', 'neighbours'], { error: 'expected state, delta or neighbours' })
      .optional()
      .describe(
        'What a replica sends. state: everything, to a random peer. delta: changes, to a random ' +
          'peer. neighbours: changes, to four fixed peers in turn, which suits large clusters. ' +
          'Default: state.',
      ),
    gossip_ms: z
      .number()
      .positive()
      .max(3_600_000)
      .optional()
      .describe('How often a replica gossips with a peer. Default: 50.'),
    deltas_kept: z
      .int()
      .min(1)
      .max(1_000_000)
      .optional()
      .describe(
        'How many changes are kept for peers. A peer that is further behind gets the whole ' +
          'state. Default: 256.',
      ),
    sessions: z
      .enum(['causal'], { error: 'expected causal' })
      .optional()
      .describe(
        'causal: a client sticks to one replica and never sees an older state than before. ' +
          'Default: a client uses any replica.',
      ),
    settle_ms: z
      .number()
      .positive()
      .max(86_400_000)
      .optional()
      .describe(
        'All replicas must be equal this long after the last update and the last fault. ' +
          'Earlier reads are not checked. Default: 40 gossip rounds, including latency and disk ' +
          'time.',
      ),
  })
  .describe('Conflict resolution options.');

type Written = z.output<typeof optionsSchema>;

export const conflictResolutionEntry: ProtocolEntry = {
  name: 'conflict-resolution',
  description:
    'Replicas that accept writes locally and merge later: last writer wins, siblings, CRDTs.',
  create: (mutants) => erase(mutatedConflictResolution(mutants)),
  optionsSchema,
  options,
  client: (chosen) =>
    (chosen as ConflictOptions).sessions === undefined ? undefined : stickyClient,
  consistency: 'eventual',
  invariants: conflictInvariants,
  unpromised: [causal],
  operationsFor(written, mutants) {
    const type = (written as Written).type ?? neededType(mutants);
    if (type === 'g-counter' || type === 'pn-counter') return 'counter';
    return type === 'sequence' ? 'append' : 'register';
  },
  // Reads of the other types return siblings or merged values, which no single write explains.
  decides: (level, { type = defaultOptions.type }) =>
    level === 'causal' && type !== 'lww-register' ? causal.id : undefined,
  // With physical clocks, writes can tie, and a clock can be behind a version that it has seen.
  waives: ({ clock }) => (clock === 'physical' ? [ownWriteWins.id] : []),
  mutants: conflictMutants.map((mutant) =>
    mutantEntry('conflict-resolution', mutant, { type: mutant.type }),
  ),
};

/** The type that exposes a mutant's bug. It is the default unless the scenario sets another. */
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
  const gossip = written.gossip ?? defaultOptions.gossip;
  return Object.freeze({
    type: written.type ?? neededType(mutants) ?? defaultOptions.type,
    clock: written.clock ?? defaultOptions.clock,
    gossip: gossip === 'neighbours' ? 'delta' : gossip,
    ...(gossip === 'neighbours' && { peers: gossip }),
    gossipMs,
    deltasKept: written.deltas_kept ?? defaultOptions.deltasKept,
    settleMs: written.settle_ms ?? settleMsOf(gossipMs, latencyMs + syncMs),
    deduplicate,
    ...(written.sessions === undefined ? {} : { sessions: written.sessions }),
  });
}
