/** The ways in which a call ends early. */
import { E } from './abi.ts';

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

/** The model lacks what the call asks for. The program gets an error, and the result lists it. */
export class Refusal extends CallError {
  readonly what: string;

  constructor(what: string, result: number) {
    super(result);
    this.what = what;
  }
}

/** `result`: the error of a kernel that lacks `what`. The call must not have had an effect yet. */
export function refuse(what: string, result: number): never {
  throw new Refusal(what, result);
}

/** Refuses the call if `flags` has a bit that is not in `known`. */
export function refuseFlags(
  call: string,
  flags: number,
  known: number,
  result: number = E.INVAL,
): void {
  if ((flags & ~known) !== 0) refuse(flagsText(call, flags & ~known), result);
}

function flagsText(call: string, flags: number): string {
  return `the flags 0x${(flags >>> 0).toString(16)} of ${call}`;
}

/** The run is inconclusive: no kernel would refuse this, or a refusal could affect durability. */
export class NotModelled extends Error {}

/** `what` completes "n1 needs what Schism does not simulate: …". */
export function notModelled(what: string): never {
  throw new NotModelled(what);
}

/** Makes the run inconclusive if `flags` has a bit that is not in `known`. */
export function expectModelled(call: string, flags: number, known: number): void {
  if ((flags & ~known) !== 0) notModelled(flagsText(call, flags & ~known));
}

/** The node has passed a limit. The message completes a sentence that begins with its name. */
export class LimitReached extends Error {}
