/** Ends a property's shrink with the work that a search allows, or before the test's timeout. */
import { workOf } from '../../engine/index.ts';
import {
  allowanceAfter,
  budgetOfCandidates,
  minimizeNow,
  type Allowance,
  type ShrunkFailure,
} from '../../shrink/index.ts';
import { Deadline, moreTimeText, timeLimitOf } from '../../pipeline/index.ts';
import type { Failure } from '../../play/index.ts';
import type { TimeLimit } from '../../pipeline/index.ts';
import { printProgress, runnerTimeout, startTestClock } from '../../support/io/index.ts';
import { DEFAULT_RUNS, warn } from './evidence.ts';
import type { Run } from './holds.ts';

/** A shrink that takes longer says that the property has failed. */
const SILENT_MS = 1000;
/** About the time of a class's allowance. */
const USUAL_SHRINK_MS = 5000;

/** An object that the running test has made. Under Jest, only such an object leads to the test. */
let madeByTest: unknown;

/** An arbitrary calls this for each value, with the generator that fast-check has passed. */
export function noteRunningTest(random: object): void {
  madeByTest = random;
  startTestClock(random);
}

const limitsByRun = new WeakMap<Run, ShrinkLimits>();

/** The limits of the shrink that has made this value, or else those of a new shrink. */
export function limitsOf(value: Run): ShrinkLimits {
  return limitsByRun.get(value) ?? new ShrinkLimits();
}

export class ShrinkLimits {
  private readonly timeout: TimeLimit | null;
  private readonly deadline: Deadline;
  private work = 0;
  private hasAnnounced = false;
  private hasWarned = false;

  constructor() {
    const timeout = runnerTimeout(madeByTest);
    // As for `search()`, a test that needs more than an assumed timeout has a longer one.
    this.timeout = timeLimitOf(undefined, timeout?.isAssumed === true ? null : timeout, false);
    this.deadline = new Deadline(this.timeout);
  }

  /** Makes a candidate a part of this shrink. */
  share(candidate: Run): void {
    limitsByRun.set(candidate, this);
  }

  /** Runs Schism's shrinker. Its allowance follows from the failing run, so that it repeats. */
  minimize(failure: Failure, run?: Run): ShrunkFailure {
    const isOutOfTime = (): boolean => this.isOutOfTime(failure.violation.invariant);
    const minimized = minimizeNow(failure, { allowance: allowanceFor(failure, run), isOutOfTime });
    this.work += minimized.shrunk?.events ?? 0;
    return minimized;
  }

  /** Whether fast-check may try one more candidate. `like` is a run that costs about as much. */
  allowsCandidate(like: Run | null): boolean {
    if (this.isOutOfTime()) return false;
    if (like === null) return true;
    this.work += workOf(like.world);
    const budget = budgetOfCandidates(like.subject, allowanceFor(like, like), like.world);
    if (this.work <= budget) return true;
    this.warnOnce('the shrink has used up its budget of work, so a shorter run may fail too');
    return false;
  }

  private isOutOfTime(invariant?: string): boolean {
    if (!this.hasAnnounced && this.deadline.spentMs() >= SILENT_MS) {
      this.hasAnnounced = true;
      const failed = invariant === undefined ? 'fails the property' : `violates ${invariant}`;
      printProgress(`A run ${failed}; shrinking it`);
    }
    if (this.timeout === null || !this.deadline.isOutOfTime()) return false;
    this.warnOnce(`the shrink ran out of time; ${longerTimeoutText(this.timeout)}`);
    return true;
  }

  private warnOnce(message: string): void {
    if (!this.hasWarned) warn(message);
    this.hasWarned = true;
  }
}

/** The property may have been past its timeout when it failed. `searchMs` is then negative. */
function longerTimeoutText({ kind, ms, searchMs }: TimeLimit): string {
  const shrinkMs = Math.max(searchMs, USUAL_SHRINK_MS);
  return moreTimeText({ kind, ms: ms - searchMs, searchMs: shrinkMs }, 3);
}

/** An arbitrary does not learn `numRuns`, so its test counts as one with the default. */
function allowanceFor({ subject }: Pick<Run, 'subject'>, run?: Run): Allowance {
  const done = { runs: 1, work: run === undefined ? 0 : workOf(run.world) };
  return allowanceAfter(subject, done, { runs: DEFAULT_RUNS, work: Infinity });
}
