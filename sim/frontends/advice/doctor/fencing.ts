/** The fencing check: pauses or isolates the leader until another one is elected. */
import { workloadConfig } from '../../../scenario/index.ts';
import { epochText } from '../../../support/values/index.ts';
import { evidenceOf, remediesOf } from './blame.ts';
import type { Cause } from './cause.ts';
import { compare, type Comparison } from './comparison.ts';
import { remedyOf } from './fixes.ts';
import { finding, seen, type Evidence, type Finding, type Remedy } from './finding.ts';
import { describeOutcome, type VariantRunner } from './variant-runner.ts';
import type { Fault } from '../../../advisor/index.ts';
import type { Overlap } from './run-monitor.ts';

const QUESTION = 'Fencing mechanism in place?';

/** Enough readers that some still use the old leader after others have written to the new one. */
const manyReaders = workloadConfig.parse({
  clients: 10,
  operations: { kind: 'register', reads: 0.97 },
});

export function fencing(runner: VariantRunner, { fixes }: Cause): Finding {
  const { original } = runner;
  const ownOverlap = original.monitor.byzantine.size === 0 ? original.monitor.sameEpoch : null;
  if (ownOverlap !== null) {
    const evidence = [
      seen(`in the original run, ${sameEpochText(ownOverlap, runner)}`),
      ...without(fixes),
    ];
    return finding('fencing', QUESTION, 'no', evidence, fixes.map(remedyOf));
  }
  const paused = deposed(runner, 'pause');
  if (!paused.run.monitor.hadLeader && !original.monitor.hadLeader) {
    const why =
      runner.scenario.programs === undefined
        ? 'no node ever becomes leader, so there is nothing to fence'
        : 'the simulator cannot see which program is the leader, so write a rule to check ' +
          'fencing';
    const text = `${why}: ${describeOutcome(paused.run)}`;
    return finding('fencing', QUESTION, 'does not apply', [seen(text)]);
  }
  const trials = [
    { how: 'leader paused', comparison: paused },
    { how: 'leader isolated', comparison: deposed(runner, 'isolate') },
  ];
  const evidence = trials.flatMap(({ how, comparison }) =>
    evidenceOf(
      comparison,
      `${how}; ${overlapText(comparison, runner)}`,
      'with a leader that never returns',
    ),
  );
  const sameEpochOverlaps = trials.flatMap(
    ({ comparison }) => comparison.run.monitor.sameEpoch ?? [],
  );
  evidence.push(...sameEpochOverlaps.map((overlap) => seen(sameEpochText(overlap, runner))));
  const harmful = trials.filter(({ comparison }) => comparison.result === 'harmful');
  if (harmful.length > 0 || sameEpochOverlaps.length > 0) {
    const remedies = harmful.flatMap(({ comparison }) => remediesOf(runner, comparison));
    return finding('fencing', QUESTION, 'no', evidence, distinct(remedies));
  }
  // Fencing is shown only if two leaders overlapped and an invariant was exercised.
  const isShown = trials.some(
    ({ comparison: { run, result } }) => result === 'harmless' && run.monitor.overlaps.length > 0,
  );
  return finding('fencing', QUESTION, isShown ? 'yes' : 'unknown', evidence);
}

/**
 * In the second control the leader is replaced too, but can do no harm: it never resumes, or it
 * stays unreachable for both nodes and clients.
 */
function deposed(runner: VariantRunner, kind: 'pause' | 'isolate'): Comparison {
  const { retry } = runner.scenario;
  const forGood = `${2 * runner.faultWindow.end}ms`;
  const clients = Array.from({ length: manyReaders.clients }, (_, i) => `c${i + 1}`);
  const change = {
    workload: manyReaders,
    retry: { ...retry, attempt_timeout_ms: Math.ceil(runner.faultWindow.from / 3) },
  };
  const harmless: Fault =
    kind === 'pause'
      ? { pause: ['{leader}'] }
      : { partition: [['{leader}'], ['{followers}', ...clients]] };
  return compare(runner, runner.variant([{ [kind]: ['{leader}'] }], change), [
    runner.variant([], change),
    runner.variant([{ ...harmless, for: forGood }], change),
  ]);
}

function without(fixes: Cause['fixes']): Evidence[] {
  return fixes.map(({ change, run }) => seen(`without ${change.culprit}: ${describeOutcome(run)}`));
}

function epochIn({ scenario }: VariantRunner, epoch: number): string {
  return epochText(scenario.protocol, scenario.cluster_config.nodes, epoch);
}

function sameEpochText({ old, fresh, freshEpoch }: Overlap, runner: VariantRunner): string {
  return (
    `${old} and ${fresh} were both leader in epoch ${epochIn(runner, freshEpoch)}, so the ` +
    'epoch cannot fence either'
  );
}

function overlapText({ run }: Comparison, runner: VariantRunner): string {
  const [overlap] = run.monitor.overlaps;
  if (overlap === undefined) return 'there were never two leaders at once';
  const { old, oldEpoch, fresh, freshEpoch, endedAfterMs } = overlap;
  const end =
    endedAfterMs === null
      ? 'never stepped down'
      : `stepped down ${Math.round(endedAfterMs)} ms later`;
  return (
    `${old} still acted as leader of epoch ${epochIn(runner, oldEpoch)} when ${fresh} took ` +
    `over in epoch ${epochIn(runner, freshEpoch)}, and ${end}`
  );
}

function distinct(remedies: readonly Remedy[]): Remedy[] {
  return remedies.filter(
    ({ change }, i) => remedies.findIndex((other) => other.change === change) === i,
  );
}
