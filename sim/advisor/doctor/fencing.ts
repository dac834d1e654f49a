/** The fencing check: pauses or isolates the leader until another one is elected. */
import { workloadConfig } from '../../scenario/index.ts';
import { evidenceOf, remediesOf } from './blame.ts';
import type { Cause } from './cause.ts';
import { compare, type Comparison } from './comparison.ts';
import { remedyOf } from './cures.ts';
import { finding, seen, type Evidence, type Finding, type Remedy } from './finding.ts';
import { outcomeOf, type Patient } from './patient.ts';
import type { Fault } from '../trial.ts';
import type { Overlap } from './watch.ts';

const QUESTION = 'Fencing mechanism in place?';

/** Enough readers that some still use the old leader after others have written to the new one. */
const manyReaders = workloadConfig.parse({
  clients: 10,
  operations: { kind: 'register', reads: 0.97 },
});

export function fencing(patient: Patient, { cures }: Cause): Finding {
  const { own } = patient;
  const ownTwins = own.watch.liars.size === 0 ? own.watch.sameEpoch : null;
  if (ownTwins !== null) {
    const evidence = [seen(`in the original run, ${twinText(ownTwins)}`), ...without(cures)];
    return finding('fencing', QUESTION, 'no', evidence, cures.map(remedyOf));
  }
  const paused = deposed(patient, 'pause');
  if (!paused.run.watch.isLed && !own.watch.isLed) {
    const why =
      patient.scenario.programs === undefined
        ? 'no node ever becomes leader, so there is nothing to fence'
        : 'the simulator cannot see which program is the leader, so write a rule to check ' +
          'fencing';
    const text = `${why}: ${outcomeOf(paused.run)}`;
    return finding('fencing', QUESTION, 'does not apply', [seen(text)]);
  }
  const trials = [
    { how: 'leader paused', comparison: paused },
    { how: 'leader isolated', comparison: deposed(patient, 'isolate') },
  ];
  const evidence = trials.flatMap(({ how, comparison }) =>
    evidenceOf(
      comparison,
      `${how}; ${overlapText(comparison)}`,
      'with a leader that never returns',
    ),
  );
  const twins = trials.flatMap(({ comparison }) => comparison.run.watch.sameEpoch ?? []);
  evidence.push(...twins.map((overlap) => seen(twinText(overlap))));
  const harmful = trials.filter(({ comparison }) => comparison.result === 'harmful');
  if (harmful.length > 0 || twins.length > 0) {
    const remedies = harmful.flatMap(({ comparison }) => remediesOf(patient, comparison));
    return finding('fencing', QUESTION, 'no', evidence, distinct(remedies));
  }
  // Fencing is shown only if two leaders overlapped and an invariant was exercised.
  const isShown = trials.some(
    ({ comparison: { run, result } }) => result === 'harmless' && run.watch.overlaps.length > 0,
  );
  return finding('fencing', QUESTION, isShown ? 'yes' : 'unknown', evidence);
}

/**
 * In the second control the leader is replaced too, but can do no harm: it never resumes, or it
 * stays unreachable for both nodes and clients.
 */
function deposed(patient: Patient, kind: 'pause' | 'isolate'): Comparison {
  const { retry } = patient.scenario;
  const forGood = `${2 * patient.course.end}ms`;
  const clients = Array.from({ length: manyReaders.clients }, (_, i) => `c${i + 1}`);
  const change = {
    workload: manyReaders,
    retry: { ...retry, attempt_timeout_ms: Math.ceil(patient.course.from / 3) },
  };
  const harmless: Fault =
    kind === 'pause'
      ? { pause: ['{leader}'] }
      : { partition: [['{leader}'], ['{followers}', ...clients]] };
  return compare(patient, patient.variant([{ [kind]: ['{leader}'] }], change), [
    patient.variant([], change),
    patient.variant([{ ...harmless, for: forGood }], change),
  ]);
}

function without(cures: Cause['cures']): Evidence[] {
  return cures.map(({ change, run }) => seen(`without ${change.culprit}: ${outcomeOf(run)}`));
}

function twinText({ old, fresh, freshEpoch }: Overlap): string {
  return (
    `${old} and ${fresh} were both leader in epoch ${freshEpoch}, so the epoch cannot fence ` +
    'either'
  );
}

function overlapText({ run }: Comparison): string {
  const [overlap] = run.watch.overlaps;
  if (overlap === undefined) return 'there were never two leaders at once';
  const { old, oldEpoch, fresh, freshEpoch, endedAfterMs } = overlap;
  const end =
    endedAfterMs === null
      ? 'never stepped down'
      : `stepped down ${Math.round(endedAfterMs)} ms later`;
  return (
    `${old} still acted as leader of epoch ${oldEpoch} when ${fresh} took over in epoch ` +
    `${freshEpoch}, and ${end}`
  );
}

function distinct(remedies: readonly Remedy[]): Remedy[] {
  return remedies.filter(
    ({ change }, i) => remedies.findIndex((other) => other.change === change) === i,
  );
}
