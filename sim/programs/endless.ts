/**
 * Programs whose turn never ends. Steps of a run are taken in slices with a time limit; when one is
 * over, the turn that was under way is played once more before a profiler, which says where it is.
 */
import { executionAsyncId } from 'node:async_hooks';
import { Session, type Profiler } from 'node:inspector';
import vm from 'node:vm';
import { EndlessError, NotSimulatedError } from '../engine/index.ts';
import { abandonBuild } from './code/index.ts';
import { watchAllocation } from './limits/allocation.ts';
import { runtime } from './runtime.ts';

/** Real milliseconds. A slice ends by itself after `slice`; a step may take `patience` longer. */
export const limits = { slice: 1000, patience: 30_000, profile: 1000 };

const slot = Symbol.for('schism.slice');
const host = globalThis as unknown as Record<symbol, (() => void) | undefined>;
const script = new vm.Script(`globalThis[Symbol.for('schism.slice')]()`);
let isLimited = false;

/** Whether `work` came to its end within so many milliseconds; if not, it was cut off anywhere. */
function endsWithin(ms: number, work: () => void): boolean {
  const before = runtime.current;
  const { settling } = runtime;
  const asyncId = executionAsyncId();
  host[slot] = work;
  try {
    script.runInThisContext({ timeout: ms });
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
 * Code that was cut off has not left its async context, and Node aborts when it finds that out. It
 * leaves all contexts in one case only: after an uncaught error that somebody has taken.
 */
function leaveAsyncContexts(error: unknown): void {
  const isTaken = process.hasUncaughtExceptionCaptureCallback();
  if (!isTaken) process.setUncaughtExceptionCaptureCallback(() => {});
  (process as unknown as { _fatalException(error: unknown): void })._fatalException(error);
  if (!isTaken) process.setUncaughtExceptionCaptureCallback(null);
}

/** Takes steps until one answers false. `explain` says what was under way when time was over. */
export function takeStepsInTime(step: () => boolean, explain: () => string): void {
  if (isLimited) {
    while (step());
    return;
  }
  isLimited = true;
  watchAllocation();
  // The caller's ticks are put off once for all steps, not anew after each turn.
  const { settling } = runtime;
  runtime.settling = true;
  try {
    let isOver = false;
    const slice = () => {
      const end = performance.now() + limits.slice;
      do isOver = !step();
      while (!isOver && performance.now() < end);
    };
    for (;;) {
      if (!endsWithin(limits.slice + limits.patience, slice)) throw cutOff(explain);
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

/** Where `work`, which does not end, spends its time: `worker.ts:12`; null: in no program. */
export function placeOfLoop(work: () => void): string | null {
  const session = new Session();
  session.connect();
  let profile: Profiler.Profile | null = null;
  try {
    session.post('Profiler.enable');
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

/** The line of people's own files in or below which most samples lie. */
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
    // A function that only calls others is known by its beginning.
    const at = line === undefined ? [lineNumber + 1, columnNumber + 1] : [line.line, LAST_COLUMN];
    const place = runtime.sourcePlace(file, at[0] as number, at[1] as number);
    if (place === null || place.startsWith('node_modules')) continue;
    places.push({ place: place.replace(/:\d+$/, ''), ticks: below(node) });
  }
  // Of calls within each other the innermost comes last.
  const most = Math.max(0, ...places.map(({ ticks }) => ticks));
  return places.findLast(({ ticks }) => ticks * 2 > most)?.place ?? null;
}
/** Samples have a line only; the last mapping on it is that of its own text. */
const LAST_COLUMN = 10_000;
