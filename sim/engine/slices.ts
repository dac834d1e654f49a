/** Long work that pauses between its slices, so that a caller can serve its event loop. */
export type Work<Result> = Generator<void, Result, unknown>;

/** Does all of the work at once. */
export function drain<Result>(work: Generator<unknown, Result, undefined>): Result {
  for (;;) {
    const { done, value } = work.next();
    if (done === true) return value;
  }
}
