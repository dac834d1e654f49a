/**
 * The invariants of the simulator itself. They are often checked below the code under test, which
 * may catch the error or throw its own. So the error is kept, and thrown again above that code.
 */
import { AssertionError } from './assert.ts';

/** Unlike the public `assert`, neither a protocol nor a Byzantine node can cause it. */
class SimulatorBug extends AssertionError {}

let latest: SimulatorBug | null = null;

/** `sentence` says what should have been true. */
export function simulatorBug(sentence: string): Error {
  latest = new SimulatorBug(`simulator bug: Schism has broken its own invariant that ${sentence}`);
  return latest;
}

export function ensure(condition: boolean, sentence: string): asserts condition {
  if (!condition) throw simulatorBug(sentence);
}

/** The mark for `throwBugSince`. A bug in one test must not fail the later ones. */
export function latestBug(): Error | null {
  return latest;
}

/** Call it in a `finally`, so that it also replaces any error that has followed from the bug. */
export function throwBugSince(mark: Error | null): void {
  if (latest !== null && latest !== mark) throw latest;
}

/** Also true for an error that wraps one, to name its run. */
export function isSimulatorBug(error: unknown): boolean {
  const cause = error instanceof Error ? error.cause : undefined;
  return error instanceof SimulatorBug || cause instanceof SimulatorBug;
}
