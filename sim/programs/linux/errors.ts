/** The ways in which a call ends early. */

/** The call returns this error number to the program. */
export class CallError extends Error {
  readonly result: number;

  constructor(result: number) {
    super(`error ${-result}`);
    this.result = result;
  }
}

/** Programs look for many files that do not exist, and capturing a stack is slow. */
const callErrors = new Map<number, CallError>();

export function fail(result: number): never {
  const error = callErrors.get(result) ?? new CallError(result);
  callErrors.set(result, error);
  throw error;
}

/** The model cannot answer as Linux would, so the run is inconclusive. */
export class NotModelled extends Error {}

/** `what` completes "n1 needs what Schism does not simulate: …". */
export function notModelled(what: string): never {
  throw new NotModelled(what);
}

/** Makes the run inconclusive if `flags` has a bit that is not in `known`. */
export function expectModelled(call: string, flags: number, known: number): void {
  const unknown = (flags & ~known) >>> 0;
  if (unknown !== 0) notModelled(`the flags 0x${unknown.toString(16)} of ${call}`);
}

/** The node has passed a limit. The message completes a sentence that begins with its name. */
export class LimitReached extends Error {}
