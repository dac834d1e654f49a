/** Plays one candidate of a timed shrink. The result is the same in any thread. */
import { FINAL_CHECK, stepsAside, timed, shrinkWorkOf, World } from '../engine/index.ts';
import { followSteps, runInSlices, type RunObserver } from '../trace/index.ts';
import type { Failure } from './run.ts';
import { prepareCandidate } from './candidate.ts';

/** Yields between slices of runs, so that the caller can let the event loop turn. */
export type Work<Result> = Generator<void, Result, unknown>;

/** When a candidate counts as passed although its run has not ended. */
export interface Shortcuts {
  /** As soon as it looks recovered from its faults. */
  readonly whenRecovered?: boolean;
  /** As soon as its duration and this time since the start-up have both passed. */
  readonly afterUs?: number | undefined;
  readonly afterEvents?: number;
}

export interface Played {
  readonly world: World;
  readonly lookedRecovered: boolean;
}

export interface Cost {
  readonly events: number;
  readonly work: number;
}

export const costOf = (world: World): Cost => ({
  events: world.counters.events,
  work: shrinkWorkOf(world),
});

/** By this time after the last fault, most hangs have begun. */
const SHOWS_US = 15_000_000;
const SLICE_EVENTS = 128;

/** Null if a rule throws, which it may do on a candidate though it did not in the run found. */
export function play(...how: Parameters<typeof playing>): Work<Played | null> {
  return stepsAside(playing(...how));
}

function* playing(
  candidate: Failure,
  shortcuts: Shortcuts,
  interrupted: () => boolean,
  observer?: RunObserver,
): Work<Played> {
  const { timeline, steps, atEnd, violation } = candidate;
  const { whenRecovered = false, afterUs = Infinity, afterEvents = Infinity } = shortcuts;
  let lookedRecovered = false;
  const prepared = prepareCandidate(candidate);
  if (timeline === undefined) {
    const world = new World(prepared.world, timed, observer);
    followSteps(world, steps);
    if (atEnd && world.violation === null) world.finish();
    yield;
    return { world, lookedRecovered };
  }
  const lastUs = Math.max(afterUs, timeline.durationUs);
  const observers = observer ? [observer] : [];
  let isPause = false;
  const onPause = (): void => void (isPause = true);
  const slices = runInSlices(prepared, { observers, interrupted, onPause }, SLICE_EVENTS);
  for (;;) {
    isPause = false;
    const slice = slices.next();
    yield;
    if (slice.done === true) return { world: slice.value.world, lookedRecovered };
    if (isPause) continue;
    const world = slice.value;
    lookedRecovered ||= hasRecovered(world, violation.invariant);
    const isLate = !world.isStarting && world.now - world.readyAt > lastUs;
    if (isLate || world.counters.events > afterEvents || (whenRecovered && lookedRecovered))
      return { world, lookedRecovered };
  }
}

/** Whether a monitor that waits long for its verdict, as for a hang, has nothing to wait for. */
function hasRecovered(world: World, invariant: string): boolean {
  // It knows nothing before the end of the run.
  if (invariant === FINAL_CHECK) return false;
  const calmUs = world.now - Math.max(world.lastFaultAt, world.readyAt);
  if (world.isStarting || world.faultsPending > 0 || calmUs < SHOWS_US) return false;
  return world.watchers.find(({ id }) => id === invariant)?.monitor.overtimeUntil?.(world) === 0;
}
