/** Finds the cause of a violation in the original run: a change with which the run passes. */
import { type Family } from '../../faults/index.ts';
import { curesOf, remedyOf, wellRun, type Cure } from './cures.ts';
import { hasFaults, without } from './families.ts';
import { finding, seen, type Finding } from './finding.ts';
import { mends } from './mends.ts';
import { outcomeOf, type Examined, type Patient } from './patient.ts';

/** For each fault family: its name as a cause, and the advice if no setting helps. */
const families: readonly (readonly [Family, culprit: string, change: string])[] = [
  [
    'liars',
    'a Byzantine node',
    'authenticate and validate messages: the protocol trusts whatever it receives',
  ],
  ['clocks', 'clock skew', 'keep the clocks synchronized: the protocol does not tolerate skew'],
  [
    'partitions',
    'a network partition',
    'prevent network partitions: the protocol does not tolerate them',
  ],
  ['nodes', 'a node failure', 'prevent node failures: the protocol does not tolerate them'],
  ['disks', 'a disk fault', 'use disks that do not lose or corrupt synced writes'],
  [
    'messages',
    'lost, delayed or duplicated messages, or a broken connection',
    'use a transport that delivers every message exactly once',
  ],
];

/** One bug may hide another. This limits the length of that chain. */
const MOST_ERRORS = 3;

/** The results of experiments on the original run. Empty if that run has no violation. */
export class Cause {
  private readonly patient: Patient;
  private found: readonly Cure[] | null = null;
  private readonly spared = new Map<Family, Examined | null>();

  constructor(patient: Patient) {
    this.patient = patient;
  }

  /**
   * Changes with which the original run passes: changes of settings or, if none helps, of faults.
   * If one bug hides another, the list has the changes for both, and the run passes with the last.
   */
  get cures(): readonly Cure[] {
    if (this.found !== null) return this.found;
    const { patient } = this;
    const cures: Cure[] = [];
    let ill = patient.own;
    for (let errors = 0; ill.violated !== null && errors < MOST_ERRORS; errors++) {
      const next = curesOf(patient, ill);
      cures.push(...next);
      const [first] = next;
      if (first === undefined) break;
      ill = first.run;
    }
    this.found = cures.length > 0 ? cures : this.withoutFaults();
    return this.found;
  }

  /** The fix after which no invariant is violated. */
  get well(): Cure | null {
    return this.cures.findLast(({ run }) => run.violated === null) ?? null;
  }

  private withoutFaults(): Cure[] {
    const { patient } = this;
    const { own } = patient;
    if (own.violated === null) return [];
    const mended = mends(patient).flatMap((change): Cure[] => {
      const run = wellRun(patient, change.scenario, own);
      return run === null ? [] : [{ change, run }];
    });
    if (mended.length > 0) return mended;
    const spared = families.flatMap(([family, culprit, text]): Cure[] => {
      const run = this.runWithout(family);
      if (run === null) return [];
      return [{ change: { text, culprit, about: 'faults', scenario: run.scenario }, run }];
    });
    if (spared.length > 0 || patient.scenario.schedule.length === 0) return spared;
    const free = { ...patient.scenario, schedule: [], after_schedule: 'continue' as const };
    const run = wellRun(patient, free, own);
    const text = 'fix the code: it depends on typical timing, and passes only without the schedule';
    const culprit = 'the order and timing of events in the schedule';
    return run === null
      ? []
      : [{ change: { text, culprit, about: 'faults', scenario: free }, run }];
  }

  /** Returns the original run without a family of faults if that run passes, and null otherwise. */
  runWithout(family: Family): Examined | null {
    const known = this.spared.get(family);
    if (known !== undefined) return known;
    const { own, scenario } = this.patient;
    const isSuspect = own.violated !== null && hasFaults(scenario, family);
    const result = isSuspect ? wellRun(this.patient, without(scenario, family), own) : null;
    this.spared.set(family, result);
    return result;
  }
}

/** Called only if the original run has a violation. */
export function causeOf({ own }: Patient, { cures }: Cause): Finding {
  const evidence = [
    seen(`the original run violates ${outcomeOf(own)}`),
    ...cures.map(({ change, run }) =>
      seen(`caused by ${change.culprit}; with that changed: ${outcomeOf(run)}`),
    ),
  ];
  const remedies = cures.map(remedyOf);
  if (cures.length === 0) {
    const change =
      `fix the code that violates ${own.violated}; start with schism run, then schism shrink on ` +
      'the trace';
    remedies.push({ change, outcome: null });
    evidence.push(seen('none of the changes that were tried makes the run pass'));
  }
  return finding('cause', 'Does the original run pass?', 'no', evidence, remedies);
}
