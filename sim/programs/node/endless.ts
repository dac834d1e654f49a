/**
 * Detects infinite loops in programs. The steps of a run execute in slices with a time limit. If a
 * slice times out, the tick in progress runs again under a profiler, which locates the loop.
 */
import { Session, type Profiler } from 'node:inspector';
import { EndlessError, NotSimulatedError } from '../../engine/index.ts';
import { endsWithin, takeSlices, timeLimits } from '../../support/io/index.ts';
import { abandonBuild } from './code/index.ts';
import { watchAllocation } from './allocation.ts';
import { runtime } from './runtime.ts';

let isLimited = false;

/** An interrupted tick has not told the runtime of its end. */
function ticksEndWithin(ms: number, work: () => void): boolean {
  const { current, settling } = runtime;
  if (endsWithin(ms, work)) return true;
  Object.assign(runtime, { current, settling });
  return false;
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
    if (!takeSlices(step, slowness * timeLimits.patience, ticksEndWithin)) throw cutOff(explain);
  } finally {
    isLimited = false;
    runtime.settling = settling;
    if (!settling) runtime.settled();
  }
}

function cutOff(explain: () => string): NotSimulatedError {
  if (!abandonBuild()) return new EndlessError(explain());
  return new NotSimulatedError(
    `compiling a module took more than ${timeLimits.patience / 1000} s; ` +
      'the machine may be too busy: run the test again',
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
    ticksEndWithin(timeLimits.profile, work);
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
