/** The step of each line of a story, and the line at which a page opens. */
import { gridOf } from './grid.ts';
import type { Run } from './sentences.ts';
import type { StoryLine } from './source.ts';
import type { Store } from './store.ts';

/** Logs are compared at this many of the last lines, because each needs the states of all nodes. */
const MOST_COMPARED = 100;

export function stepOfLine(store: Store, { event, events, at }: StoryLine): number {
  return Math.min(store.count - 1, event ?? events?.at(-1) ?? lastUntil(store, at));
}

/**
 * The last event at or before a time. Uses bisection, because a long trace may not have been
 * scanned yet.
 */
export function lastUntil(store: Store, at: number): number {
  let low = store.first;
  let high = store.count;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (store.event(middle).at <= at) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}

/**
 * The first wrong step, or else the last marked line. Without one, a failure has no such line. A
 * pass has the last at which logs differ, if possible under two leaders, or else the end. A witness
 * ends at its goal, so its logs do not matter.
 */
export function openingLine<Line extends StoryLine>(
  { store, states }: Run,
  lines: readonly Line[],
  isWitness: boolean,
): Line | undefined {
  const marked =
    lines.find(({ mark }) => mark === 'wrong-step') ??
    lines.findLast(({ mark }) => mark === 'fact');
  if (store.violation !== null) return marked;
  if (marked !== undefined || isWitness) return marked ?? lines.at(-1);
  let differing: Line | undefined;
  for (const line of lines.slice(-MOST_COMPARED).toReversed()) {
    const grid = gridOf(store.panel, store.header.nodes, states.at(stepOfLine(store, line)));
    if (typeof grid === 'string' || typeof grid?.columns[0] !== 'number') continue;
    if (!grid.rows.some(({ cells }) => [...cells.values()].some((one) => one.conflicts))) continue;
    if (grid.rows.filter(({ leads }) => leads).length > 1) return line;
    differing ??= line;
  }
  return differing ?? lines.at(-1);
}
