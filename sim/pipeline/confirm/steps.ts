/** Work that a caller performs either asynchronously or at once. */
import { settlerOf, type Subject } from '../../load/run/index.ts';
import { drive } from '../../support/io/index.ts';

/** It yields between slices of runs. It yields a promise only if its caller can wait. */
export type Steps<Result> = Generator<Promise<void> | void, Result, unknown>;

/** `await` within steps. */
export function* awaited<Result>(promise: Promise<Result>): Steps<Result> {
  let outcome: PromiseSettledResult<Result> | undefined;
  yield Promise.allSettled([promise]).then(([settled]) => void (outcome = settled));
  if (outcome?.status !== 'fulfilled') throw outcome?.reason;
  return outcome.value;
}

export function perform<Result>(steps: Steps<Result>, subject: Subject): Promise<Result> {
  const settle = settlerOf(subject);
  return drive(steps, (pending) => pending ?? settle());
}

export function performNow<Result>(steps: Steps<Result>): Result {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}
