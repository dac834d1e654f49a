/** Why the scenario's own run is violated: what has to go, or to be otherwise, for it to hold. */
import { type Family } from '../../faults/index.ts';
import { curesOf, remedyOf, wellRun, type Cure } from './cures.ts';
import { hasFaults, without } from './families.ts';
import { finding, seen, type Finding } from './finding.ts';
import { mends } from './mends.ts';
import { outcomeOf, type Examined, type Patient } from './patient.ts';

/** Where no setting helps: what the run would have to be spared, and how. */
const families: readonly (readonly [Family, culprit: string, change: string])[] = [
  ['liars', 'a node that lies', 'authenticate and check messages: it believes what it is told'],
  ['clocks', 'clocks that are wrong', 'keep the clocks right: it does not survive their skew'],
  ['partitions', 'a cut of the network', 'let nobody be cut off: it does not survive a partition'],
  ['nodes', 'a node that fails', 'let no node fail: it does not survive that'],
  ['disks', 'a disk that fails', 'use disks that keep what they have confirmed'],
  [
    'messages',
    'messages that are lost, late or doubled, or a broken connection',
    'see to it that every message arrives, and once',
  ],
];

/** One error may hide another, and that one a third. */
const MOST_ERRORS = 3;

/** What experiments on the scenario's own run have shown: nothing, where it holds. */
export class Cause {
  private readonly patient: Patient;
  private found: readonly Cure[] | null = null;
  private readonly spared = new Map<Family, Examined | null>();

  constructor(patient: Patient) {
    this.patient = patient;
  }

  /**
   * Changes with which the same run holds: of its settings; if none does, of what happens. Where
   * one error has hidden another, the changes for both: the last one makes it hold.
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

  /** The change with which nothing is violated any more. */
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
    const text = 'mend the code: it relies on usual timing, and holds without the schedule';
    const culprit = 'the order and timing of events in its schedule';
    return run === null
      ? []
      : [{ change: { text, culprit, about: 'faults', scenario: free }, run }];
  }

  /** The same run without the faults of a family, if it holds then; else null. */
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

/** Asked only where the scenario's own run is violated. */
export function causeOf({ own }: Patient, { cures }: Cause): Finding {
  const evidence = [
    seen(`it ends at ${outcomeOf(own)}`),
    ...cures.map(({ change, run }) =>
      seen(`it is due to ${change.culprit}; the same run with that changed: ${outcomeOf(run)}`),
    ),
  ];
  const remedies = cures.map(remedyOf);
  if (cures.length === 0) {
    const change = `mend the code that breaks ${own.violated}: run it, then shrink its trace`;
    remedies.push({ change, outcome: null });
    evidence.push(seen('no change of one thing that was tried makes the same run hold'));
  }
  return finding('cause', 'Does its own run hold?', 'no', evidence, remedies);
}
