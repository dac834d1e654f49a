/**
 * Programs get a `Math` that is the same on every host, and rules get the host's. A rule that
 * repeats a program's calculation may therefore fail a right program by its last digit.
 */
import { machineWith } from '../../earlier/index.ts';
import { failureId, NotSimulatedError, type Violation } from '../../engine/index.ts';
import type { Subject } from '../../load/run/index.ts';
import { nodeKindOf } from '../../scenario/index.ts';
import type { Jobs } from '../../support/threads/index.ts';
import { withEdits } from '../as-recorded.ts';
import { drive } from '../interruptible.ts';
import type { Failure } from '../failure.ts';
import { play, type Played } from '../shrink/play.ts';
import { settlerOf, type Target } from '../target.ts';

/** The test is inconclusive, unless the caller repeats it with the host's `Math`. */
class MathDiffersError extends NotSimulatedError {
  constructor({ invariant }: Violation) {
    super(
      `${invariant} fails with Schism's Math, but not with that of your Node: ` +
        'allow a tolerance, or set machine: { host_details: true }',
    );
  }
}

export const REPEATS_WITH_HOST_MATH =
  "A failure disappears with your Node's Math; testing again with machine: { host_details: true }";

export function withHostDetails(subject: Subject, seed: string): Subject {
  return withEdits(subject, machineWith(['host_details'], subject, seed));
}

/** Tests the target, and does so again with the host's `Math` if a failure disappears with that. */
export async function orWithHostMath<Result>(
  target: Target,
  tell: (line: string) => void,
  test: (target: Target) => Promise<Result>,
): Promise<Result> {
  try {
    return await test(target);
  } catch (error) {
    if (!(error instanceof MathDiffersError)) throw error;
    tell(REPEATS_WITH_HOST_MATH);
    return test({ ...target, subject: withHostDetails(target.subject, target.seed) });
  }
}

/** False if the host's `Math` cannot change the runs that this thread has made. */
export function mayDependOnMath(subject: Subject): boolean {
  const { machine } = subject.scenario;
  if (typeof machine === 'object' && machine.host_details === true) return false;
  return nodeKindOf(subject).hasMathDiffered?.() === true;
}

/** Whether `again`, the end of a repeated run, lacks the failure `violation`. */
export function lacksFailure(again: Violation | null, violation: Violation): boolean {
  return again === null || failureId(again) !== failureId(violation);
}

/** This thread must have made the failing run. */
export async function disappearsWithHostMath(
  failure: Failure,
  signal?: AbortSignal,
): Promise<boolean> {
  if (!mayDependOnMath(failure.subject)) return false;
  const subject = withHostDetails(failure.subject, failure.seed);
  if (!(await disappears({ ...failure, subject }, signal))) return false;
  // Unless the unchanged run fails again, `Math` is not the cause.
  return !(await disappears(failure, signal));
}

/** Throws if the failure disappears with the host's `Math`. */
export async function confirmWithHostMath(
  failure: Failure,
  { signal, jobs }: { readonly signal?: AbortSignal; readonly jobs?: Jobs } = {},
): Promise<void> {
  if (nodeKindOf(failure.subject).hasMathDiffered === undefined) return;
  // Another thread may have made the run, and only a run in this one shows if it uses `Math`.
  if (jobs !== undefined && jobs.threads > 1) await repeat(failure, signal);
  if (await disappearsWithHostMath(failure, signal)) throw new MathDiffersError(failure.violation);
}

async function disappears(failure: Failure, signal?: AbortSignal): Promise<boolean> {
  const played = await repeat(failure, signal);
  if (played === null || signal?.aborted === true) return false;
  return lacksFailure(played.world.violation, failure.violation);
}

function repeat(failure: Failure, signal?: AbortSignal): Promise<Played | null> {
  const isInterrupted = (): boolean => signal?.aborted === true;
  return drive(play(failure, {}, isInterrupted), settlerOf(failure.subject));
}
