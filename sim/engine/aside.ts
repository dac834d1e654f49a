/**
 * The rule for side runs, which shrink a failure, explain it or look for others. They may leave
 * what Schism simulates, or break an assumption of a module. That must not cost the failure.
 */
import { AssertionError, ModuleError } from './assert.ts';
import { isSimulatorBug } from './simulator-bug.ts';
import { NotSimulatedError } from './steps.ts';

/** Protocols and monitors may assert a rule that a side run skips. */
const ERRORS_OF_RUNS = [ModuleError, NotSimulatedError, AssertionError];

/** Shows an error to the user. */
type Show = (error: unknown) => void;

/**
 * The result of `work`, or null if one of its runs ends with an error. Any other error is a bug of
 * Schism, and is thrown unless the caller can `show` it beside the failure. A broken invariant of
 * the simulator is always thrown, because it may have caused the failure.
 */
export function aside<Result>(work: () => Result, show?: Show): Result | null {
  try {
    return work();
  } catch (error) {
    return setAside(error, show);
  }
}

/** The rule itself. For asynchronous work, pass it to `catch`; `aside` sees no rejection. */
export function setAside(error: unknown, show?: Show): null {
  if (isSimulatorBug(error) || (show === undefined && !isErrorOfRun(error))) throw error;
  show?.(error);
  return null;
}

/** Takes each step of a generator `aside`. */
export function* stepsAside<Value, Result>(work: {
  next(): IteratorResult<Value, Result>;
}): Generator<Value, Result | null, unknown> {
  for (;;) {
    const step = aside(() => work.next());
    if (step === null) return null;
    if (step.done === true) return step.value;
    yield step.value;
  }
}

/** A search wraps the error, to name its run. */
function isErrorOfRun(error: unknown): boolean {
  const cause = error instanceof Error ? error.cause : undefined;
  return ERRORS_OF_RUNS.some((kind) => error instanceof kind || cause instanceof kind);
}
