/** Asks whether the simulator has caused a failure. Every entry point does so before it accuses. */
import { failureId, NotSimulatedError, type Violation } from '../../engine/index.ts';
import type { Subject } from '../../load/run/index.ts';
import type { Failure } from '../../play/index.ts';
import type { Check, Circumstances, Limits } from './check.ts';
import { disappearsWith, failedRunOf, type FailedRun } from './failed-run.ts';
import { hostMath } from './host-math.ts';
import { realNode } from './real-node.ts';
import { Retest, withSettings } from './retest.ts';
import { perform, performNow, type Steps } from './steps.ts';

const CHECKS: readonly Check[] = [hostMath, realNode];

/** Confirms the failures of one test. */
export class Confirmation {
  /** By the id of a failure, why it stands although it may be false. */
  private readonly doubts = new Map<string, string>();
  /** The ids of the failures that have passed all checks. */
  private readonly confirmed = new Set<string>();
  private readonly circumstances: Circumstances;

  constructor(test: Subject, limits: Limits = {}) {
    this.circumstances = { ...limits, test, canWait: true };
  }

  /** False if `confirm` would do nothing. */
  isNeededFor(violation: Violation): boolean {
    const { circumstances } = this;
    const run = { subject: circumstances.test, violation };
    return this.checksFor(violation).some((check) => check.applies(run, circumstances));
  }

  /** Throws a `Retest`, or a `NotSimulatedError` if the test is inconclusive. */
  confirm(run: FailedRun): Promise<void> {
    return perform(this.confirming(run, this.circumstances), run.subject);
  }

  /** For a test that cannot begin anew: the setting with which the failure disappears, if any. */
  excuseOf(run: FailedRun): Promise<Retest | null> {
    return perform(this.excusing(run, this.circumstances), run.subject);
  }

  excuseNowOf(run: FailedRun): Retest | null {
    return performNow(this.excusing(run, { ...this.circumstances, canWait: false }));
  }

  /** For a further failure of a test that has failed: false also if it is in doubt. */
  async stands(run: FailedRun): Promise<boolean> {
    try {
      return (await this.excuseOf(run)) === null;
    } catch (error) {
      if (error instanceof NotSimulatedError) return false;
      throw error;
    }
  }

  /** Leaves out the failures that have an excuse. */
  async withoutExcused(failures: readonly Failure[]): Promise<Failure[]> {
    const { signal, tell } = this.circumstances;
    const left: Failure[] = [];
    for (const failure of failures) {
      const excuse = await this.excuseOf(failedRunOf(failure, signal));
      if (excuse === null) left.push(failure);
      else tell?.(excuse.message);
    }
    return left;
  }

  /** Why a confirmed failure may still be false. */
  doubtAbout(violation: Violation): string | undefined {
    return this.doubts.get(failureId(violation));
  }

  private checksFor(violation: Violation): readonly Check[] {
    const isKnown = this.confirmed.has(failureId(violation));
    return isKnown ? CHECKS.filter(({ isAboutFailure }) => !isAboutFailure) : CHECKS;
  }

  private *confirming(run: FailedRun, circumstances: Circumstances): Steps<void> {
    for (const check of this.checksFor(run.violation)) {
      if (check.applies(run, circumstances)) yield* this.checking(check, run, circumstances);
    }
    this.confirmed.add(failureId(run.violation));
  }

  private *excusing(run: FailedRun, circumstances: Circumstances): Steps<Retest | null> {
    for (const check of this.checksFor(run.violation)) {
      try {
        if (check.applies(run, circumstances)) yield* this.checking(check, run, circumstances);
      } catch (error) {
        if (!(error instanceof Retest)) throw error;
        const changed = withSettings(run.subject, error.settings, run.seed);
        if (yield* disappearsWith(changed, run)) return error;
      }
    }
    this.confirmed.add(failureId(run.violation));
    return null;
  }

  private *checking(check: Check, run: FailedRun, circumstances: Circumstances): Steps<void> {
    let doubt: string | null;
    try {
      doubt = yield* check.confirm(run, circumstances);
    } catch (error) {
      if (run.isAccepted !== true || !(error instanceof NotSimulatedError)) throw error;
      doubt = error.message;
    }
    if (doubt !== null) this.doubts.set(failureId(run.violation), doubt);
  }
}
