/**
 * The events that lead to others. An event depends on the one that sent its message or set its
 * timer, and on those that wrote the state of its node, such as the earlier votes of a quorum.
 */
import type { TraceHeader } from './format.ts';

/** How an event is tied to earlier ones. A missing event is -1. */
export interface Ties {
  readonly cause: number;
  /** The previous event at the same actor. */
  readonly previous: number;
  readonly changesState: boolean;
}

/** Through state, nearly all of a long run leads to its end. Only the nearest events are kept. */
const MOST_THROUGH_STATE = 200;

/** The recorded state of a program is not its memory, so its changes show no dependence. */
export function hasTellingStates({ protocol }: Pick<TraceHeader, 'protocol'>): boolean {
  return protocol !== 'programs';
}

/** A class keeps most of its state outside its observation, so each input counts as a change. */
export function mayChangeState(
  { hasOpaqueState }: Pick<TraceHeader, 'hasOpaqueState'>,
  hasRecordedChange: boolean,
): boolean {
  return hasRecordedChange || hasOpaqueState === true;
}

/**
 * The roots, the faults (given in order) and the events that lead to the roots, nearest first.
 * Events before `first` are not available.
 */
export function chainTo(
  roots: readonly number[],
  faults: readonly number[],
  tiesOf: (index: number) => Ties,
  first = 0,
): number[] {
  const distances = new Map(roots.map((index) => [index, 0]));
  /** By event: the distance of the last write at its node, up to and including that event. */
  const writeDistances = new Map<number, number>();
  const direct = new Set(roots);
  const lower = (known: Map<number, number>, index: number, distance: number): void => {
    if (index >= first && distance < (known.get(index) ?? Infinity)) known.set(index, distance);
  };
  // Causes come earlier, so one backward pass suffices. That also suits a paged trace.
  for (let index = roots.reduce((a, b) => Math.max(a, b), -1); index >= first; index--) {
    const writeDistance = writeDistances.get(index);
    if (writeDistance === undefined && !distances.has(index)) continue;
    const { cause, previous, changesState } = tiesOf(index);
    if (writeDistance !== undefined) {
      writeDistances.delete(index);
      if (changesState) lower(distances, index, writeDistance);
      else lower(writeDistances, previous, writeDistance);
    }
    const distance = distances.get(index);
    if (distance === undefined) continue;
    const isNear = distance < MOST_THROUGH_STATE;
    if (direct.has(index)) direct.add(cause);
    if (isNear || direct.has(index)) lower(distances, cause, distance + 1);
    if (isNear) lower(writeDistances, previous, distance + 1);
  }
  // A fault affects all nodes without messages. The latest counts as the nearest.
  for (const [i, fault] of faults.entries()) {
    direct.add(fault);
    lower(distances, fault, faults.length - i);
  }
  let room = MOST_THROUGH_STATE;
  return [...distances]
    .toSorted(([a, toA], [b, toB]) => toA - toB || b - a)
    .map(([index]) => index)
    .filter((index) => direct.has(index) || room-- > 0);
}
