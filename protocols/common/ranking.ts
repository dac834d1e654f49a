/**
 * What a quorum of a large group has reached, without reading every member after each reply. A
 * ranking is a cache beside a node's table, so it is not hashed, and a copy of the table starts
 * without one. Code that changes a value of the table must call `noteReached`.
 */
import { FEW_NODES, placeIn } from './places.ts';
import type { NodeId } from '../../sim/engine/index.ts';
import { nthLargest } from './quorum.ts';

interface Ranking {
  readonly group: readonly NodeId[];
  /** In the order of the group. */
  readonly values: number[];
  readonly ascending: Float64Array;
}

const rankings = new WeakMap<object, readonly Ranking[]>();

/** The highest value that `quorum` members have reached, or 0. `valueOf` reads `table`. */
export function reachedBy(
  table: object,
  group: readonly NodeId[],
  quorum: number,
  valueOf: (member: NodeId) => number,
): number {
  if (group.length <= FEW_NODES) return nthLargest(group.map(valueOf), quorum);
  const known = rankings.get(table) ?? [];
  let ranking = known.find((one) => one.group === group);
  if (ranking === undefined) {
    const values = group.map(valueOf);
    ranking = { group, values, ascending: Float64Array.from(values).sort((a, b) => a - b) };
    // A joint configuration has two groups.
    rankings.set(table, [...known.slice(-1), ranking]);
  }
  return ranking.ascending[group.length - quorum] ?? 0;
}

export function noteReached(table: object, member: NodeId, value: number): void {
  const known = rankings.get(table);
  if (known === undefined) return;
  for (const { group, values, ascending } of known) {
    const place = placeIn(group, member);
    const old = values[place];
    if (old === undefined || old === value) continue;
    values[place] = value;
    const from = countUpTo(ascending, old) - 1;
    const to = countUpTo(ascending, value) - (value > old ? 1 : 0);
    if (to > from) ascending.copyWithin(from, from + 1, to + 1);
    else ascending.copyWithin(to + 1, to, from);
    ascending[to] = value;
  }
}

function countUpTo(ascending: Float64Array, value: number): number {
  let low = 0;
  let high = ascending.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((ascending[middle] as number) <= value) low = middle + 1;
    else high = middle;
  }
  return low;
}
