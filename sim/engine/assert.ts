/** Errors that are not violations: bugs in the simulator, and errors in a user's module. */

/** A failed assertion is a bug in the simulator, never in a protocol or in user code. */
export class AssertionError extends Error {
  override readonly name = 'AssertionError';
}

/**
 * A function of a user's module failed outside a handler, or an invariant could not interpret the
 * module's state. The message names the module and the function.
 */
export class ModuleError extends Error {
  override readonly name = 'ModuleError';
  /** The function or invariant that failed. */
  readonly what: string;
  /** The id of the invariant, if its check of a run has thrown. */
  readonly invariant?: string | undefined;

  constructor(module: string, what: string, cause: unknown, invariant?: string) {
    const text = cause instanceof Error ? cause.message : String(cause);
    super(`${module}: ${what} failed: ${text}`, { cause });
    this.what = what;
    this.invariant = invariant;
  }
}

/** Throws when `condition` is false; `sentence` says what should have been true. */
export function assert(condition: boolean, sentence: string): asserts condition {
  if (!condition) throw new AssertionError(`simulator bug: ${sentence}`);
}
