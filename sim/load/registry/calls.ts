/** Calls the functions of users' modules, and knows which one is running. */
import { ModuleError, NotSimulatedError, isSimulatorBug } from '../../engine/index.ts';
import type { AnyProtocol } from '../../engine/index.ts';

/** A function of a user's module. */
export interface Callee {
  readonly module: string;
  readonly what: string;
}

/** Ends a call that never returns. A browser has none; see `time-limit.ts`. */
export interface TimeLimit {
  readonly takeSteps: NonNullable<AnyProtocol['takeSteps']>;
  /** Asked before each call. False if the call needs a step of its own. */
  coversCall(): boolean;
}

/** An interrupted call leaves its `callee` and `node` here. */
export const calls: { limit: TimeLimit | null; callee: Callee | null; node: string | null } = {
  limit: null,
  callee: null,
  node: null,
};

/** The `takeSteps` of a protocol that calls a user's functions. */
export function takeLimitedSteps(step: () => boolean, giveUp?: () => never): void {
  if (calls.limit === null) while (step());
  else calls.limit.takeSteps(step, giveUp);
}

/** Makes a call within a time limit. `node` is null for one that belongs to no single node. */
export function limited<Result>(callee: Callee, node: string | null, call: () => Result): Result {
  if (calls.limit?.coversCall() === false && needsOwnStep(callee, node)) {
    return inOwnStep(callee, node, call);
  }
  const { callee: outerCallee, node: outerNode } = calls;
  calls.callee = callee;
  calls.node = node;
  try {
    return call();
  } finally {
    calls.callee = outerCallee;
    calls.node = outerNode;
  }
}

/** How often a function that only reads a state has been called outside a step, by its name. */
const readings = new Map<string, number>();
const MOST_LIMITED_READINGS = 32;

/**
 * Outside a step, each call of a handler gets a step of its own. Other functions mostly describe a
 * run that has already been made, and are called very often, so only their first calls get one.
 */
function needsOwnStep({ module, what }: Callee, node: string | null): boolean {
  if (node !== null) return true;
  const name = `${module} ${what}`;
  const count = readings.get(name) ?? 0;
  readings.set(name, count + 1);
  return count < MOST_LIMITED_READINGS;
}

/** That costs as much as many events, so a loop over events should use `takeSteps`. */
function inOwnStep<Result>(callee: Callee, node: string | null, call: () => Result): Result {
  let result!: Result;
  takeLimitedSteps(() => {
    result = limited(callee, node, call);
    return false;
  });
  return result;
}

/** Calls the function `what` of a user's module. An exception is an error in that module. */
export function attempt<Result>(
  module: string,
  what: string,
  action: () => Result,
  node: string | null = null,
): Result {
  try {
    return limited({ module, what }, node, action);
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
