/** Registers conflict resolution for scenarios: its options, invariants and mutants. */
import { z } from 'zod';
import { keepsSiblings, typedClient } from './clients.ts';
import { conflictInvariants } from './invariants/index.ts';
import { causal } from './invariants/causality.ts';
import { concurrentUpdates } from './invariants/concurrent-updates.ts';
import { ownWriteWins, readIsReplaced, unseenStays } from './invariants/own-writes.ts';
import { strongConvergence } from './invariants/strong-convergence.ts';
import { mutantEntry } from '../common/entry.ts';
import { settleMsOf } from '../common/index.ts';
import { conflictMutants, mutatedConflictResolution, type ConflictMutant } from './mutants.ts';
import { CONTEXT_AT_REPLICA, withoutContexts } from './mutants.ts';
import { defaultOptions, type ConflictOptions } from './options.ts';
import { typeNames } from './types/index.ts';
import { erase } from '../../sim/engine/index.ts';
import { TOLERANCES } from '../../sim/faults/index.ts';
import type {
  ClusterFacts,
  OptionProblem,
  ProtocolEntry,
  StatedPromises,
} from '../../sim/scenario/index.ts';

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
  tolerates: TOLERANCES,
  optionsSchema,
  options,
  optionWarnings,
  client(_chosen, mutants) {
    const { client } = conflictMutants.find((one) => one.client && mutants.includes(one.id)) ?? {};
    if (client === undefined) return undefined;
    const typed = typedClient(client);
    return mutants.includes(CONTEXT_AT_REPLICA) ? withoutContexts(typed) : typed;
  },
  consistency: 'eventual',
  invariants: conflictInvariants,
  unpromised: [causal, concurrentUpdates, readIsReplaced],
  promises,
  operationsFor(written, mutants) {
    const type = (written as Written).type ?? firstOf(mutants)?.type;
    if (type === 'g-counter' || type === 'pn-counter') return 'counter';
    return type === 'sequence' ? 'append' : 'register';
  },
  // Reads of the other types return siblings or merged values, which no single write explains.
  decides: (level, { type = defaultOptions.type }) =>
    level.startsWith('causal') && type !== 'lww-register' ? causal.id : undefined,
  mutants: conflictMutants.map((mutant) => {
    const { type, gossip, sessions } = mutant;
    return mutantEntry('conflict-resolution', mutant, { type, gossip, sessions });
  }),
};

/** The options that expose its bug are the defaults, unless the scenario sets others. */
function firstOf(mutants: readonly string[]): ConflictMutant | undefined {
  return conflictMutants.find(({ id }) => mutants.includes(id));
}

function promises(
  written: Readonly<Record<string, unknown>>,
  facts: ClusterFacts,
  mutants: readonly string[] = [],
): StatedPromises {
  const { type, clock, sessions, gossipMs, settleMs } = options(written, facts, mutants);
  // With a single replica, every session sticks to it.
  const isCausal = sessions === 'causal' || facts.nodes === 1;
  return {
    // With physical clocks, writes can tie, and a clock can be behind a version that it has seen.
    waived: clock === 'physical' ? [ownWriteWins.id] : [],
    idle: [
      ...(type === 'lww-register' ? [] : [ownWriteWins.id]),
      ...(keepsSiblings(type) ? [] : [unseenStays.id]),
      ...(facts.nodes === 1 ? [strongConvergence.id] : []),
    ],
    kept: [
      ...(isCausal ? [causal.id] : []),
      concurrentUpdates.id,
      ...(keepsSiblings(type) ? [readIsReplaced.id] : []),
    ],
    progress: facts.nodes === 1 || settleMs >= settleMsOf(gossipMs, facts.latencyMs + facts.syncMs),
  };
}

function optionWarnings(
  writtenOptions: Readonly<Record<string, unknown>>,
  facts: ClusterFacts,
): OptionProblem[] {
  const written: Written = optionsSchema.parse(writtenOptions);
  const { type, gossip, gossipMs, settleMs } = options(writtenOptions, facts, []);
  const roundMs = gossipMs + facts.latencyMs + facts.syncMs;
  const warnings: OptionProblem[] = [];
  if (written.clock !== undefined && type !== 'lww-register') {
    warnings.push({ option: 'clock', message: 'only an lww-register has timestamps; remove it' });
  }
  if (written.deltas_kept !== undefined && gossip === 'state') {
    const message = 'replicas send their whole state; remove it, or set gossip: delta';
    warnings.push({ option: 'deltas_kept', message });
  }
  if (settleMs < roundMs && facts.nodes > 1) {
    const message = `one round of gossip takes ${roundMs} ms, so replicas may differ; raise it`;
    warnings.push({ option: 'settle_ms', message });
  }
  return warnings;
}

function options(
  writtenOptions: Readonly<Record<string, unknown>>,
  { deduplicate, latencyMs, syncMs }: ClusterFacts,
  mutants: readonly string[],
): ConflictOptions {
  const written: Written = optionsSchema.parse(writtenOptions);
  const gossipMs = written.gossip_ms ?? defaultOptions.gossipMs;
  const needed = firstOf(mutants);
  const gossip = written.gossip ?? needed?.gossip ?? defaultOptions.gossip;
  const sessions = written.sessions ?? needed?.sessions;
  return Object.freeze({
    type: written.type ?? needed?.type ?? defaultOptions.type,
    clock: written.clock ?? defaultOptions.clock,
    gossip: gossip === 'neighbours' ? 'delta' : gossip,
    ...(gossip === 'neighbours' && { peers: gossip }),
    gossipMs,
    deltasKept: written.deltas_kept ?? defaultOptions.deltasKept,
    settleMs: written.settle_ms ?? settleMsOf(gossipMs, latencyMs + syncMs),
    deduplicate,
    ...(sessions === undefined ? {} : { sessions }),
  });
}
