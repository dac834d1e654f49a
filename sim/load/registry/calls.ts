/** Counts calls of user functions, so that the watchdog thread can detect one that hangs. */

/** Incremented on each call and each return, so it is odd while a user function runs. */
export const calls: { counter: Int32Array } = { counter: new Int32Array(1) };

export function counted<Result>(call: () => Result): Result {
  const { counter } = calls;
  const before = counter[0] as number;
  // A nested call counts as part of the outer one.
  if (before % 2 !== 0) return call();
  counter[0] = before + 1;
  try {
    return call();
  } finally {
    counter[0] = before + 2;
  }
}
