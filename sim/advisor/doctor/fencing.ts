/** Fencing mechanism in place? By leaders that are paused or cut off until another one leads. */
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

/** Some of them are still with the old leader when others have written at the new one. */
const manyReaders = workloadConfig.parse({
  clients: 10,
  operations: { kind: 'register', reads: 0.97 },
});

export function fencing(patient: Patient, { cures }: Cause): Finding {
  const { own } = patient;
  const ownTwins = own.watch.liars.size === 0 ? own.watch.sameEpoch : null;
  if (ownTwins !== null) {
    const evidence = [seen(`in its own run ${twinText(ownTwins)}`), ...without(cures)];
    return finding('fencing', QUESTION, 'no', evidence, cures.map(remedyOf));
  }
  const paused = deposed(patient, 'pause');
  if (!paused.run.watch.isLed && !own.watch.isLed) {
    const why =
      patient.scenario.programs === undefined
        ? 'nobody ever leads, so nobody has to be fenced off'
        : 'no program tells the simulator that it leads, so only a rule can judge that';
    const text = `${why}: ${outcomeOf(paused.run)}`;
    return finding('fencing', QUESTION, 'does not apply', [seen(text)]);
  }
  const trials = [
    { how: 'paused', comparison: paused },
    { how: 'cut off', comparison: deposed(patient, 'isolate') },
  ];
  const evidence = trials.flatMap(({ how, comparison }) =>
    evidenceOf(comparison, `${how}, ${overlapText(comparison)}`, 'with one that never comes back'),
  );
  const twins = trials.flatMap(({ comparison }) => comparison.run.watch.sameEpoch ?? []);
  evidence.push(...twins.map((overlap) => seen(twinText(overlap))));
  const harmful = trials.filter(({ comparison }) => comparison.result === 'harmful');
  if (harmful.length > 0 || twins.length > 0) {
    const remedies = harmful.flatMap(({ comparison }) => remediesOf(patient, comparison));
    return finding('fencing', QUESTION, 'no', evidence, distinct(remedies));
  }
  // Only a leader that met its successor, in a run that says something, was fenced off.
  const isShown = trials.some(
    ({ comparison: { run, result } }) => result === 'harmless' && run.watch.overlaps.length > 0,
  );
  return finding('fencing', QUESTION, isShown ? 'yes' : 'unknown', evidence);
}

/**
 * In the controls it is replaced as well, but there is nobody whom it could harm: it never goes on,
 * or neither nodes nor clients hear of it again.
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
  return `${old} and ${fresh} led one epoch, ${freshEpoch}: nothing tells them apart`;
}

function overlapText({ run }: Comparison): string {
  const [overlap] = run.watch.overlaps;
  if (overlap === undefined) return 'the leader met no successor';
  const { old, oldEpoch, fresh, freshEpoch, endedAfterMs } = overlap;
  const end =
    endedAfterMs === null ? 'never noticed' : `noticed ${Math.round(endedAfterMs)} ms later`;
  return (
    `${old} believed to lead epoch ${oldEpoch} when ${fresh} began to lead epoch ${freshEpoch}, ` +
    `and ${end}`
  );
}

function distinct(remedies: readonly Remedy[]): Remedy[] {
  return remedies.filter(
    ({ change }, i) => remedies.findIndex((other) => other.change === change) === i,
  );
}
