/** The timers of each node at the end of a stall. A missing or a distant one is often its cause. */
import type { NodeRuntime, WithClassDetails, World } from '../../engine/index.ts';
import { ms, verb } from '../../faults/index.ts';
import { count, LARGE, some } from './format.ts';
import { groupBy } from './group-by.ts';
import { attempt, framesText } from './steps/index.ts';

const MOST_TIMERS = 6;
/** The time of a nearer timer would only keep equal nodes apart. */
const DISTANT_US = 5_000_000;

/** Running nodes with equal timers share a row. */
export function pendingTimerRows(world: World): string[] {
  const running = world.nodes.filter(({ status, state }) => status !== 'down' && state !== null);
  // A class that does not repeat its steps has no row.
  const groups = [...groupBy(running, (node) => attempt(() => [timersText(world, node)]) ?? [])];
  const left = groups.splice(LARGE).flatMap(([, same]) => same).length;
  const rows = groups.map(([timers, same]) => {
    const ids = same.map(({ id }) => id);
    const names = ids.length < LARGE ? ids.join(' ') : some(ids);
    if (timers === '') return `${names} ${verb(ids.length, 'has', 'have')} no pending timer`;
    return `pending timers of ${names}: ${timers}`;
  });
  return left === 0 ? rows : [...rows, `and the timers of ${count(left, 'more node')}`];
}

function timersText(world: World, node: NodeRuntime): string {
  const texts = [...new Set(timersOf(world, node))].toSorted((a, b) => (a < b ? -1 : 1));
  const more = texts.length - MOST_TIMERS;
  return [...texts.slice(0, MOST_TIMERS), ...(more > 0 ? [`${more} more`] : [])].join('; ');
}

function timersOf({ protocol, now }: World, { state, timers }: NodeRuntime): string[] {
  const ofClass = (protocol as WithClassDetails).pendingTimers?.(state as object);
  if (ofClass === undefined) {
    return [...timers.values()]
      .filter(({ armed }) => armed)
      .map(({ name, deadline }) => name + ifDistant('in', deadline - now));
  }
  return ofClass.map(({ name, delayMs, frames }) => {
    const place = frames.length === 0 ? '' : ` (${framesText(frames)})`;
    return name + ifDistant('of', 1000 * delayMs) + place;
  });
}

function ifDistant(word: string, us: number): string {
  return us < DISTANT_US ? '' : ` ${word} ${ms(us)}`;
}
