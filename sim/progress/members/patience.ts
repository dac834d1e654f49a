/**
 * How long a stall must last before it counts. A class with long timeouts or a backoff rightly
 * takes longer than the usual deadline, and its armed timers show that.
 */
import type { WithClassDetails, World } from '../../engine/index.ts';

/** The moment at which a check has begun to wait. */
export interface Since {
  readonly at: number;
  readonly event: number;
}

/** A check waits no longer than this, and for no more events. */
const LONGEST_US = 3_600_000_000;
export const MOST_EVENTS_OF_WAIT = 40_000;
/** A stall means nothing before a timer could have fired this often. */
const FEWEST_TIMEOUTS = 5;

/** The time that this cluster fills with as many events as a check may take. */
export function affordableUs({ now, eventIndex }: World, since: Since): number {
  const usPerEvent = (now - since.at) / Math.max(1, eventIndex - since.event);
  return Math.min(LONGEST_US, Math.floor(MOST_EVENTS_OF_WAIT * usPerEvent));
}

/**
 * The time for this many rounds of the longest timer of these nodes, in microseconds, or for as
 * many as a check can afford. Infinity if those are too few. An interval that a node sets at its
 * start does not back off, so one that is too long to wait for is taken for housekeeping.
 */
export function patienceUs(
  world: World,
  nodes: readonly number[],
  since: Since,
  timeouts: number,
): number {
  const mostUs = affordableUs(world, since);
  const waits = timersOf(world, nodes).map(({ lengthUs, isRoutine }) => {
    if (FEWEST_TIMEOUTS * lengthUs <= mostUs) return Math.min(timeouts * lengthUs, mostUs);
    return isRoutine ? 0 : Infinity;
  });
  return Math.max(0, ...waits);
}

interface Armed {
  readonly lengthUs: number;
  /** An interval of the node's start, or a timeout that the node may count in ticks. */
  readonly isRoutine: boolean;
}

export function timersOf(world: World, nodes: readonly number[]): Armed[] {
  const details = world.protocol as WithClassDetails;
  return nodes.flatMap((node) => {
    const { status, state, timers } = world.nodes[node] as World['nodes'][number];
    if (status !== 'up' || state === null) return [];
    if (details.hasDistantTimeout?.(state)) return { lengthUs: Infinity, isRoutine: false };
    return [...timers.values()]
      .filter(({ armed }) => armed)
      .map(({ name, key, lengthUs }) => ({
        lengthUs: details.timeoutOf?.(name, lengthUs) ?? lengthUs,
        isRoutine: details.isRoutineTimer?.(state, name, key) === true,
      }));
  });
}
