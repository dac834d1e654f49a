/** Runs synchronous code that may never return, in slices that each have a time limit. */
import { executionAsyncId } from 'node:async_hooks';
import vm from 'node:vm';
import { realMs } from './real-time.ts';

/**
 * In real milliseconds. A slice ends after `slice`, and its last step may take `patience` longer.
 */
export const timeLimits = { slice: 1000, patience: 30_000, profile: 1000 };

const slot = Symbol.for('schism.slice');
const host = globalThis as unknown as Record<symbol, (() => void) | undefined>;
let script: vm.Script | undefined;
let isLimited = false;

/** Whether the caller runs within `endsWithin`. */
export const hasTimeLimit = (): boolean => isLimited;

/**
 * Returns whether `work` finished within `ms`. If not, it was interrupted at an arbitrary point,
 * and none of its `finally` blocks has run.
 */
export function endsWithin(ms: number, work: () => void): boolean {
  const wasLimited = isLimited;
  const asyncId = executionAsyncId();
  script ??= new vm.Script(`globalThis[Symbol.for('schism.slice')]()`);
  host[slot] = work;
  isLimited = true;
  try {
    script.runInThisContext({ timeout: Math.ceil(ms), displayErrors: false });
    return true;
  } catch (error) {
    if ((error as { code?: unknown } | null)?.code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error;
    if (executionAsyncId() !== asyncId) leaveAsyncContexts(error);
    return false;
  } finally {
    isLimited = wasLimited;
  }
}

/** Calls `step` until it returns false. Returns false if a step has taken over `patienceMs`. */
export function takeSlices(step: () => boolean, patienceMs: number, within = endsWithin): boolean {
  let isOver = false;
  const slice = (): void => {
    const end = realMs() + timeLimits.slice;
    do isOver = !step();
    while (!isOver && realMs() < end);
  };
  for (;;) {
    if (!within(timeLimits.slice + patienceMs, slice)) return false;
    if (isOver) return true;
  }
}

/**
 * Interrupted code has not left its async context, and Node aborts when it detects that. Node
 * clears all contexts only after an uncaught error that was handled, so this fakes one.
 */
function leaveAsyncContexts(error: unknown): void {
  const isTaken = process.hasUncaughtExceptionCaptureCallback();
  if (!isTaken) process.setUncaughtExceptionCaptureCallback(() => {});
  (process as unknown as { _fatalException(error: unknown): void })._fatalException(error);
  if (!isTaken) process.setUncaughtExceptionCaptureCallback(null);
}
