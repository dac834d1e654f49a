/**
 * How long a stall must last before it counts. A class with long timeouts or a backoff rightly
 * takes longer than the usual deadline, and its armed timers show that.
 */
import type { WithClassDetails, World } from '../../engine/index.ts';
import { observe } from '../../faults/index.ts';
import { fieldOf } from './goal.ts';

/** The moment at which a check has begun to wait. */
export interface Since {
  readonly at: number;
  readonly event: number;
}

const LEAST_UNIT_US = 1_000_000;
const ROUND_TRIPS_PER_UNIT = 5;
/** A check waits no longer than this, and for no more events. */
const LONGEST_US = 3_600_000_000;
export const MOST_EVENTS_OF_WAIT = 40_000;
/** A stall means nothing before a timer could have fired this often. */
const FEWEST_TIMEOUTS = 5;
/** A backoff may have jitter, and a node may skip a few views. */
const BACKOFF_MARGIN = 8;

/** The longest election timeout, but at least a second. Loss and a slow network stretch it. */
export function unitUs(world: World): number {
  const { lossFactor, roundTripUs } = world.network;
  const timeoutsUs = statedTimeoutsUs(world);
  return lossFactor * Math.max(LEAST_UNIT_US, ROUND_TRIPS_PER_UNIT * roundTripUs, ...timeoutsUs);
}

export function statesTimeout(world: World): boolean {
  return statedTimeoutsUs(world).length > 0;
}

function statedTimeoutsUs(world: World): number[] {
  return world.nodes
    .map(({ index }) => 1000 * Number(fieldOf(world, index, 'electionTimeoutMs')))
    .filter((us) => us > 0 && us < Infinity);
}

/** The time that this cluster fills with as many events as a check may take. */
export function affordableUs({ now, eventIndex }: World, since: Since): number {
  const usPerEvent = (now - since.at) / Math.max(1, eventIndex - since.event);
  return Math.min(LONGEST_US, Math.floor(MOST_EVENTS_OF_WAIT * usPerEvent));
}

/**
 * A time in microseconds, or the kind of timer that is too long to wait for:
 * - `backoff`: a timeout that doubles with each view would be as long by now.
 * - `unknown`: it may be a timeout or housekeeping, and the class does not say which.
 */
export type Patience = number | 'backoff' | 'unknown';

/** The time for this many rounds of the longest timer of these nodes, or for as many as fit. */
export function patienceOf(
  world: World,
  nodes: readonly number[],
  since: Since,
  timeouts: number,
): Patience {
  const mostUs = affordableUs(world, since);
  const timers = timersOf(world, nodes);
  const tooLong = timers.filter(({ lengthUs }) => FEWEST_TIMEOUTS * lengthUs > mostUs);
  if (tooLong.some((timer) => mayBeBackoff(world, timer))) return 'backoff';
  if (tooLong.some(({ isReal }) => isReal) && !statesTimeout(world)) return 'unknown';
  const lengths = timers.filter((one) => !tooLong.includes(one)).map(({ lengthUs }) => lengthUs);
  return Math.min(timeouts * Math.max(0, ...lengths), mostUs);
}

/** It takes both the views and the time of the earlier timeouts. */
function mayBeBackoff(world: World, { node, lengthUs, isRoutine }: Armed): boolean {
  const view = Math.min(observe(world, node)?.epoch ?? 0, 30);
  const longestUs = BACKOFF_MARGIN * Math.min(unitUs(world) * (1 << view), world.now);
  return !isRoutine && lengthUs <= longestUs;
}

interface Armed {
  readonly node: number;
  readonly lengthUs: number;
  /** An interval of the node's start, or a timeout that the node may count in ticks. */
  readonly isRoutine: boolean;
  /** The node has set it. The others stand for a number of its ticks. */
  readonly isReal: boolean;
}

/** The engine takes no timer of about this length or more. */
const DISTANT_US = 2 * LONGEST_US;

export function timersOf(world: World, nodes: readonly number[]): Armed[] {
  const details = world.protocol as WithClassDetails;
  return nodes.flatMap((node) => {
    const { status, state, timers } = world.nodes[node] as World['nodes'][number];
    if (status !== 'up' || state === null) return [];
    const armed = [...timers.values()]
      .filter((timer) => timer.armed)
      .map(({ name, key, lengthUs }) => {
        const timeoutUs = details.timeoutOf?.(name, lengthUs) ?? lengthUs;
        const isRoutine = details.isRoutineTimer?.(state, name, key) === true;
        return { node, lengthUs: timeoutUs, isRoutine, isReal: timeoutUs === lengthUs };
      });
    if (details.hasDistantTimeout?.(state) !== true) return armed;
    return [...armed, { node, lengthUs: DISTANT_US, isRoutine: false, isReal: true }];
  });
}
