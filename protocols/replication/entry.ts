/** Registers primary-backup replication for scenarios: its options, invariants and mutants. */
import { z } from 'zod';
import { replicationInvariants } from './invariants/index.ts';
import { progress } from './invariants/progress.ts';
import { resumesWaiting } from './invariants/resumes-waiting.ts';
import { mutatedReplication, replicationMutants } from './mutants.ts';
import { scaledOptions, type ReplicationOptions } from './options.ts';
import { replicationPromises } from './entry-promises.ts';
import { erase } from '../../sim/engine/index.ts';
import { TOLERANCES } from '../../sim/faults/index.ts';
import type { ClusterFacts, OptionProblem, ProtocolEntry } from '../../sim/scenario/index.ts';
import { mutantEntry } from '../common/entry.ts';

const milliseconds = z.number().positive().max(3_600_000);

const optionsSchema = z
  .strictObject({
    acknowledgement: z
      .enum(['synchronous', 'semi-synchronous', 'asynchronous'], {
        error: 'expected synchronous, semi-synchronous or asynchronous',
      })
      .optional()
      .describe(
        'When a write is acknowledged. synchronous: all backups have it. semi-synchronous ' +
          '(default): wait_for backups have it. asynchronous: the primary has it, so a failover ' +
          'may lose it.',
      ),
    wait_for: z
      .int()
      .min(1)
      .max(999)
      .optional()
      .describe('How many backups a semi-synchronous write waits for. Default: 1.'),
    fallback_ms: milliseconds
      .optional()
      .describe(
        'After this long without an acknowledgement, the primary continues alone, as MySQL ' +
          'does (10000). Default: it keeps waiting, as PostgreSQL does.',
      ),
    reads: z
      .enum(['log', 'primary', 'replica'], { error: 'expected log, primary or replica' })
      .optional()
      .describe(
        'How a get is answered. log (default): through the log. primary: by any node that ' +
          'believes it is the primary, from its own state. replica: by any replica, which may ' +
          'lag.',
      ),
    apply_ms: z
      .number()
      .min(0)
      .max(3_600_000)
      .optional()
      .describe('How long a backup takes to apply one write. Default: 0.'),
    failover_timeout_ms: z
      .tuple([milliseconds, milliseconds], {
        error: 'expected a minimum and a maximum, such as [150, 300]',
      })
      .refine(([least, most]) => least <= most, { error: 'expected the smaller number first' })
      .optional()
      .describe(
        'A backup proposes a new view after this long without hearing from the primary. ' +
          'Default: scaled to the latency.',
      ),
    heartbeat_ms: milliseconds
      .optional()
      .describe('The heartbeat interval. Default: a third of the minimum failover timeout.'),
    max_entries: z
      .int()
      .min(1)
      .max(1_000_000)
      .optional()
      .describe('The maximum number of entries in one message. Default: 64.'),
  })
  .describe('Primary-backup replication options.');

type Written = z.output<typeof optionsSchema>;

export const replicationEntry: ProtocolEntry = {
  name: 'replication',
  description: 'Primary and backups: synchronous, semi-synchronous or asynchronous log shipping.',
  create: (mutants) => erase(mutatedReplication(mutants)),
  tolerates: TOLERANCES,
  optionsSchema,
  options,
  optionProblems,
  optionWarnings,
  // One entry per message exposes bugs in fewer events, but no backup would keep up with a load.
  searchOptions: (needs) =>
    needs.includes('fallback') ? { fallback_ms: 100 } : { max_entries: 1 },
  consistency: 'linearizable',
  weakenedBy: ['acknowledgement', 'wait_for', 'fallback_ms', 'reads'],
  promises: (written, facts) => replicationPromises(options(written, facts), facts),
  invariants: replicationInvariants,
  unpromised: [progress, resumesWaiting],
  mutants: replicationMutants.map((mutant) => mutantEntry('replication', mutant)),
};

function options(
  writtenOptions: Readonly<Record<string, unknown>>,
  { latencyMs, syncMs, deduplicate, dedupWindowMs }: ClusterFacts,
): ReplicationOptions {
  const written: Written = optionsSchema.parse(writtenOptions);
  const scaled = scaledOptions(latencyMs, syncMs);
  const [failoverMinMs, failoverMaxMs] = written.failover_timeout_ms ?? [
    scaled.failoverMinMs,
    scaled.failoverMaxMs,
  ];
  return Object.freeze({
    acknowledgement: written.acknowledgement ?? scaled.acknowledgement,
    waitFor: written.wait_for ?? scaled.waitFor,
    fallbackMs: written.fallback_ms ?? scaled.fallbackMs,
    reads: written.reads ?? scaled.reads,
    applyMs: written.apply_ms ?? scaled.applyMs,
    failoverMinMs,
    failoverMaxMs,
    heartbeatMs: written.heartbeat_ms ?? Math.max(1, Math.floor(failoverMinMs / 3)),
    maxEntries: written.max_entries ?? scaled.maxEntries,
    deduplicate,
    dedupWindowMs,
  });
}

/** A write cannot wait for more backups than exist. */
function optionProblems(written: Readonly<Record<string, unknown>>, nodes: number) {
  const { wait_for: waitFor = 0 }: Written = optionsSchema.parse(written);
  if (waitFor < nodes || waitFor <= 1) return [];
  const message = `expected at most ${nodes - 1}, the number of backups, found ${waitFor}`;
  return [{ option: 'wait_for', message }];
}

function optionWarnings(
  written: Readonly<Record<string, unknown>>,
  facts: ClusterFacts,
): OptionProblem[] {
  const { acknowledgement, heartbeatMs, failoverMinMs } = options(written, facts);
  const warnings: OptionProblem[] = [];
  if (acknowledgement !== 'semi-synchronous' && 'wait_for' in written) {
    const message = `it has no effect with acknowledgement: ${acknowledgement}; remove it`;
    warnings.push({ option: 'wait_for', message });
  }
  if (acknowledgement === 'asynchronous' && 'fallback_ms' in written) {
    const message = 'it has no effect, because an asynchronous primary never waits; remove it';
    warnings.push({ option: 'fallback_ms', message });
  }
  if (facts.nodes > 1 && heartbeatMs >= failoverMinMs) {
    const message =
      `backups depose a healthy primary, because they wait only ${failoverMinMs} ms for a ` +
      'heartbeat; lower it, or raise failover_timeout_ms';
    warnings.push({ option: 'heartbeat_ms', message });
  }
  return warnings;
}
