/** The form of a check. */
import type { Subject } from '../../load/run/index.ts';
import type { FailedRun } from './failed-run.ts';
import type { Steps } from './steps.ts';

export interface Limits {
  readonly signal?: AbortSignal | undefined;
  /** Whether the time for searching is over. */
  readonly isOutOfTime?: (() => boolean) | undefined;
  /** Other threads may have made the runs. */
  readonly hasThreads?: boolean;
  readonly tell?: (line: string) => void;
}

export interface Circumstances extends Limits {
  /** The scenario as it is tested. That of a run may have the run's faults written into it. */
  readonly test: Subject;
  readonly canWait: boolean;
}

export interface Check {
  /** Whether its answer holds for every run with the same failure. */
  readonly isAboutFailure: boolean;
  /** False if the simulator cannot be the cause in this way. It makes no run. */
  applies(run: Pick<FailedRun, 'subject' | 'violation'>, circumstances: Circumstances): boolean;
  /**
   * Throws a `Retest`, or a `NotSimulatedError` if no setting removes the cause. It returns a doubt
   * if the failure stands unchecked.
   */
  confirm(run: FailedRun, circumstances: Circumstances): Steps<string | null>;
}
