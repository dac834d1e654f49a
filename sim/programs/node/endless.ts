/**
 * Detects infinite loops in programs. The steps of a run execute in slices with a time limit. If a
 * slice times out, the tick in progress runs again under a profiler, which locates the loop.
 */
import { executionAsyncId } from 'node:async_hooks';
import { Session, type Profiler } from 'node:inspector';
import vm from 'node:vm';
import { EndlessError, NotSimulatedError } from '../../engine/index.ts';
import { realMs } from '../../support/io/index.ts';
import { abandonBuild } from './code/index.ts';
import { watchAllocation } from './allocation.ts';
import { runtime } from './runtime.ts';

/**
 * In real milliseconds. A slice ends after `slice`, and its last step may take `patience` longer.
 */
export const limits = { slice: 1000, patience: 30_000, profile: 1000 };

const slot = Symbol.for('schism.slice');
const host = globalThis as unknown as Record<symbol, (() => void) | undefined>;
const script = new vm.Script(`globalThis[Symbol.for('schism.slice')]()`);
let isLimited = false;

/**
 * Returns whether `work` finished within `ms`. If not, it was interrupted at an arbitrary point.
 */
function endsWithin(ms: number, work: () => void): boolean {
  const before = runtime.current;
  const { settling } = runtime;
  const asyncId = executionAsyncId();
  host[slot] = work;
  try {
    script.runInThisContext({ timeout: Math.ceil(ms) });
    return true;
  } catch (error) {
    if ((error as { code?: unknown }).code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error;
    runtime.current = before;
    runtime.settling = settling;
    if (executionAsyncId() !== asyncId) leaveAsyncContexts(error);
    return false;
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

/**
 * Calls `step` until it returns false. On a timeout, `explain` describes the tick in progress.
 * `slowness` multiplies the time that a step may take.
 */
export function takeStepsInTime(step: () => boolean, explain: () => string, slowness = 1): void {
  if (isLimited) {
    while (step());
    return;
  }
  isLimited = true;
  watchAllocation();
  // Defer the caller's `nextTick` callbacks once for all steps, not again for each tick.
  const { settling } = runtime;
  runtime.settling = true;
  try {
    let isOver = false;
    const slice = () => {
      const end = realMs() + limits.slice;
      do isOver = !step();
      while (!isOver && realMs() < end);
    };
    for (;;) {
      if (!endsWithin(limits.slice + slowness * limits.patience, slice)) throw cutOff(explain);
      if (isOver) return;
    }
  } finally {
    isLimited = false;
    runtime.settling = settling;
    if (!settling) runtime.settled();
  }
}

function cutOff(explain: () => string): NotSimulatedError {
  if (!abandonBuild()) return new EndlessError(explain());
  return new NotSimulatedError(
    `compiling a module took more than ${limits.patience / 1000} s; the machine may be too busy: ` +
      'run the test again',
  );
}

/**
 * Profiles `work`, which never ends. Returns a place such as `worker.ts:12`, or null if none is in
 * the user's code.
 */
export function placeOfLoop(work: () => void, deoptimizes: boolean): string | null {
  const session = new Session();
  session.connect();
  let profile: Profiler.Profile | null = null;
  try {
    session.post('Profiler.enable');
    // The profiler misses a loop that V8 has already optimized. This call discards such code.
    if (deoptimizes) session.post('Profiler.startPreciseCoverage', { callCount: true });
    session.post('Profiler.start');
    endsWithin(limits.profile, work);
    session.post('Profiler.stop', (_error, result) => {
      profile = result?.profile ?? null;
    });
  } finally {
    session.disconnect();
  }
  return profile === null ? null : busiest(profile);
}

/** The line of the user's code with the most samples, including those of its callees. */
function busiest({ nodes }: Profiler.Profile): string | null {
  const byId = new Map(nodes.map((node) => [node.id, node]));
  const below = (node: Profiler.ProfileNode): number =>
    (node.children ?? []).reduce(
      (sum, id) => sum + below(byId.get(id) as Profiler.ProfileNode),
      node.hitCount ?? 0,
    );
  const places: { readonly place: string; readonly ticks: number }[] = [];
  for (const node of nodes) {
    const { url, lineNumber, columnNumber } = node.callFrame;
    const file = url.replace(/^file:\/\//, '');
    const [line] = (node.positionTicks ?? []).toSorted((a, b) => b.ticks - a.ticks);
    // A function without samples of its own is located by its first line.
    const at = line === undefined ? [lineNumber + 1, columnNumber + 1] : [line.line, LAST_COLUMN];
    const place = runtime.sourcePlace(file, at[0] as number, at[1] as number);
    if (place === null || place.startsWith('node_modules')) continue;
    places.push({ place: place.replace(/:\d+$/, ''), ticks: below(node) });
  }
  // Among nested calls, the innermost comes last.
  const most = Math.max(0, ...places.map(({ ticks }) => ticks));
  return places.findLast(({ ticks }) => ticks * 2 > most)?.place ?? null;
}
/** Samples have no column. The last source mapping on the line belongs to that line's own code. */
const LAST_COLUMN = 10_000;
