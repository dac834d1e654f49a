/** Registers chain replication for scenarios: its options, invariants and mutants. */
import { z } from 'zod';
import { chainInvariants } from './invariants/index.ts';
import { progress } from './invariants/progress.ts';
import { updatePropagation } from './invariants/update-propagation.ts';
import { chainMutants, mutatedChain } from './mutants.ts';
import { scaledOptions, type ChainOptions } from './options.ts';
import { erase } from '../../sim/engine/index.ts';
import { TOLERANCES } from '../../sim/faults/index.ts';
import type {
  ClusterFacts,
  OptionProblem,
  ProtocolEntry,
  StatedPromises,
} from '../../sim/scenario/index.ts';
import { mutantEntry } from '../common/entry.ts';

const milliseconds = z.number().positive().max(3_600_000);

const optionsSchema = z
  .strictObject({
    reads: z
      .enum(['confirmed', 'tail'], { error: 'expected confirmed or tail' })
      .optional()
      .describe(
        'How the tail answers a get. confirmed (default): after the master confirms that it is ' +
          'still the tail. tail: immediately, as in the paper; safe only if no running node is ' +
          'ever suspected.',
      ),
    alive_ms: milliseconds
      .optional()
      .describe('The interval between heartbeats to the master. Default: a third of suspect_ms.'),
    suspect_ms: z
      .tuple([milliseconds, milliseconds], {
        error: 'expected a minimum and a maximum, such as [150, 300]',
      })
      .refine(([least, most]) => least <= most, { error: 'expected the smaller number first' })
      .optional()
      .describe(
        'A server that is silent for this long is removed from the chain. Default: scaled to ' +
          'the latency.',
      ),
    max_entries: z
      .int()
      .min(1)
      .max(1_000_000)
      .optional()
      .describe('The maximum number of entries in one message. Default: 64.'),
  })
  .describe('Chain replication options. The last node is the master; the others form the chain.');

type Written = z.output<typeof optionsSchema>;

export const chainReplicationEntry: ProtocolEntry = {
  name: 'chain-replication',
  description:
    'Chain replication: writes enter at the head and the tail answers (van Renesse, Schneider).',
  create: (mutants) => erase(mutatedChain(mutants)),
  tolerates: TOLERANCES,
  optionsSchema,
  options,
  optionWarnings,
  // One entry per message exposes bugs in fewer events.
  searchOptions: () => ({ max_entries: 1 }),
  consistency: 'linearizable',
  weakenedBy: ['reads'],
  promises,
  invariants: chainInvariants,
  unpromised: [progress],
  mutants: chainMutants.map((mutant) => mutantEntry('chain-replication', mutant)),
};

function options(
  writtenOptions: Readonly<Record<string, unknown>>,
  { latencyMs, syncMs, deduplicate, dedupWindowMs }: ClusterFacts,
): ChainOptions {
  const written: Written = optionsSchema.parse(writtenOptions);
  const scaled = scaledOptions(latencyMs, syncMs);
  const [suspectMinMs, suspectMaxMs] = written.suspect_ms ?? [
    scaled.suspectMinMs,
    scaled.suspectMaxMs,
  ];
  return Object.freeze({
    reads: written.reads ?? scaled.reads,
    aliveMs: written.alive_ms ?? Math.max(1, Math.floor(suspectMinMs / 3)),
    suspectMinMs,
    suspectMaxMs,
    maxEntries: written.max_entries ?? scaled.maxEntries,
    deduplicate,
    dedupWindowMs,
  });
}

function promises(written: Readonly<Record<string, unknown>>, facts: ClusterFacts): StatedPromises {
  const chosen = options(written, facts);
  // The master never removes the only server.
  const hasOneServer = facts.nodes <= 2;
  return {
    ...(chosen.reads === 'tail' && !hasOneServer && { consistency: 'nothing' }),
    idle: hasOneServer ? [updatePropagation.id] : [],
    kept: [progress.id],
    progress: hasOneServer || chosen.suspectMinMs >= leastSuspectMs(chosen, facts),
  };
}

/** The master must not suspect a server whose heartbeat is lost, while the next one is slow. */
function leastSuspectMs({ aliveMs }: ChainOptions, { latencyMs, syncMs }: ClusterFacts): number {
  return 2 * aliveMs + 3 * (latencyMs + syncMs);
}

function optionWarnings(
  written: Readonly<Record<string, unknown>>,
  facts: ClusterFacts,
): OptionProblem[] {
  const { aliveMs, suspectMinMs } = options(written, facts);
  if (facts.nodes <= 2 || aliveMs < suspectMinMs) return [];
  const message =
    `the master removes running servers, because it waits only ${suspectMinMs} ms for a ` +
    'heartbeat; lower it, or raise suspect_ms';
  return [{ option: 'alive_ms', message }];
}
