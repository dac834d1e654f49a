/** Counts calls of user functions, so that the watchdog thread can detect one that hangs. */
import { ModuleError, NotSimulatedError, isSimulatorBug } from '../../engine/index.ts';

/** Incremented on each call and each return, so it is odd while a user function runs. */
export const calls: { counter: Int32Array } = { counter: new Int32Array(1) };

/** Returns false for a nested call, which counts as part of the outer one. */
export function enter(): boolean {
  const { counter } = calls;
  const before = counter[0] as number;
  counter[0] = before | 1;
  return (before & 1) === 0;
}

export function leave(isOutermost: boolean): void {
  if (isOutermost) (calls.counter[0] as number)++;
}

export function counted<Result>(call: () => Result): Result {
  const isOutermost = enter();
  try {
    return call();
  } finally {
    leave(isOutermost);
  }
}

/** Calls the function `what` of a user's module. An exception is an error in that module. */
export function attempt<Result>(module: string, what: string, action: () => Result): Result {
  try {
    return counted(action);
  } catch (error) {
    throw errorIn(module, what, error);
  }
}

export function errorIn(module: string, what: string, error: unknown, invariant?: string): Error {
  if (isSimulatorBug(error)) return error as Error;
  return error instanceof NotSimulatedError
    ? error
    : new ModuleError(module, what, error, invariant);
}
