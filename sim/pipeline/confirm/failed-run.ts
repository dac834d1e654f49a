/** What an entry point must know of a failure to have it confirmed. */
import { failureId, stepsAside, type Violation } from '../../engine/index.ts';
import type { Subject } from '../../load/run/index.ts';
import { runInSlices } from '../../trace/index.ts';
import { play, type Failure } from '../../play/index.ts';
import type { Steps } from './steps.ts';

export interface FailedRun {
  readonly subject: Subject;
  readonly seed: string;
  readonly violation: Violation;
  /** The test expects the failure or knows it, so a doubt about it only warns. */
  readonly isAccepted?: boolean;
  /** The violation of the same run of another subject. Undefined if that run was not finished. */
  repeat(subject: Subject): Steps<Violation | null | undefined>;
}

const SLICE_EVENTS = 128;

/** A run of a search, or of a regression file. */
export function failedRunOf(failure: Failure, signal?: AbortSignal): FailedRun {
  const { subject, seed, violation } = failure;
  const isInterrupted = (): boolean => signal?.aborted === true;
  function* repeat(other: Subject): ReturnType<FailedRun['repeat']> {
    const played = yield* stepsAside(
      play({ ...failure, subject: other }, { interrupted: isInterrupted }),
    );
    return isInterrupted() ? undefined : played?.violation;
  }
  return { subject, seed, violation, repeat };
}

/** The run that a scenario and its seed define. */
export function failedSeed(
  run: Omit<FailedRun, 'repeat'>,
  interrupted: () => boolean = () => false,
): FailedRun {
  function* repeat(subject: Subject): ReturnType<FailedRun['repeat']> {
    const prepared = subject.prepare(run.seed);
    const slices = stepsAside(runInSlices(prepared, { interrupted }, SLICE_EVENTS));
    for (let slice = slices.next(); ; slice = slices.next()) {
      if (slice.done === true) return interrupted() ? undefined : slice.value?.violation;
      yield;
    }
  }
  return { ...run, repeat };
}

/** Whether the run passes or fails otherwise with `changed`, and fails again without the change. */
export function* disappearsWith(changed: Subject, run: FailedRun): Steps<boolean> {
  const isGone = (again: Violation | null | undefined): boolean =>
    again === null || (again !== undefined && failureId(again) !== failureId(run.violation));
  return isGone(yield* run.repeat(changed)) && !isGone(yield* run.repeat(run.subject));
}
