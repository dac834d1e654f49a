/** Finds the cause of a violation in the original run: a change with which the run passes. */
import { type Family } from '../../../faults/index.ts';
import { findFixes, remedyOf, runIfFixed, type Fix } from './fixes.ts';
import { hasFaults, without } from './families.ts';
import { finding, seen, type Finding } from './finding.ts';
import { recoveryActions } from './recovery-actions.ts';
import { describeOutcome, type VariantRun, type VariantRunner } from './variant-runner.ts';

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
const MAX_BUGS = 3;

/** The results of experiments on the original run. Empty if that run has no violation. */
export class Cause {
  private readonly runner: VariantRunner;
  private found: readonly Fix[] | null = null;
  private readonly spared = new Map<Family, VariantRun | null>();

  constructor(runner: VariantRunner) {
    this.runner = runner;
  }

  /**
   * Changes with which the original run passes: changes of settings or, if none helps, of faults.
   * If one bug hides another, the list has the changes for both, and the run passes with the last.
   */
  get fixes(): readonly Fix[] {
    if (this.found !== null) return this.found;
    const { runner } = this;
    const fixes: Fix[] = [];
    let failing = runner.original;
    for (let bugs = 0; failing.violated !== null && bugs < MAX_BUGS; bugs++) {
      const next = findFixes(runner, failing);
      fixes.push(...next);
      const [first] = next;
      if (first === undefined) break;
      failing = first.run;
    }
    this.found = fixes.length > 0 ? fixes : this.withoutFaults();
    return this.found;
  }

  /** The fix after which no invariant is violated. */
  get finalFix(): Fix | null {
    return this.fixes.findLast(({ run }) => run.violated === null) ?? null;
  }

  private withoutFaults(): Fix[] {
    const { runner } = this;
    const { original } = runner;
    if (original.violated === null) return [];
    const recovered = recoveryActions(runner).flatMap((change): Fix[] => {
      const run = runIfFixed(runner, change.scenario, original);
      return run === null ? [] : [{ change, run }];
    });
    if (recovered.length > 0) return recovered;
    const spared = families.flatMap(([family, culprit, text]): Fix[] => {
      const run = this.runWithout(family);
      if (run === null) return [];
      return [{ change: { text, culprit, about: 'faults', scenario: run.scenario }, run }];
    });
    if (spared.length > 0 || runner.scenario.schedule.length === 0) return spared;
    const free = { ...runner.scenario, schedule: [], after_schedule: 'continue' as const };
    const run = runIfFixed(runner, free, original);
    const text = 'fix the code: it depends on typical timing, and passes only without the schedule';
    const culprit = 'the order and timing of events in the schedule';
    return run === null
      ? []
      : [{ change: { text, culprit, about: 'faults', scenario: free }, run }];
  }

  /** Returns the original run without a family of faults if that run passes, and null otherwise. */
  runWithout(family: Family): VariantRun | null {
    const known = this.spared.get(family);
    if (known !== undefined) return known;
    const { original, scenario } = this.runner;
    const isSuspect = original.violated !== null && hasFaults(scenario, family);
    const result = isSuspect ? runIfFixed(this.runner, without(scenario, family), original) : null;
    this.spared.set(family, result);
    return result;
  }
}

/** Called only if the original run has a violation. */
export function causeOf({ original }: VariantRunner, { fixes }: Cause): Finding {
  const evidence = [
    seen(`the original run violates ${describeOutcome(original)}`),
    ...fixes.map(({ change, run }) =>
      seen(`caused by ${change.culprit}; with the suggested fix: ${describeOutcome(run)}`),
    ),
  ];
  const remedies = fixes.map(remedyOf);
  if (fixes.length === 0) {
    const change =
      `fix the code that violates ${original.violated}; start with schism run, then schism ` +
      'shrink on the trace';
    remedies.push({ change, outcome: null });
    evidence.push(seen('none of the changes that were tried makes the run pass'));
  }
  return finding('cause', 'Does the original run pass?', 'no', evidence, remedies);
}
