/** Delta debugging over units of a run: sets of its positions. */
import { rangesToRemove } from '../delta.ts';
import type { Move } from '../move.ts';
import type { Session } from '../session.ts';
import { simplifyWorld } from './world.ts';

/** Positions that belong together, ascending. */
export type Unit = readonly number[];

/** Splits a run into units. They may overlap and need not cover the run. */
export type Splitter = (moves: readonly Move[], nodes: number) => readonly Unit[];

/** After each large reduction it tries a simpler world, in which more can be removed. */
export function removeUnits(session: Session, split: Splitter, by?: 'cause'): void {
  let units = splitNow(session, split);
  let length = session.moves.length;
  function betweenRounds(): void {
    if (session.moves.length >= MUCH * length) return;
    length = session.moves.length;
    simplifyWorld(session);
    units = splitNow(session, split);
  }
  const list = { length: () => units.length, isOver: () => session.isOver, betweenRounds };
  for (const range of rangesToRemove(list)) {
    // Threads share the remaining candidates of the round.
    const endOf = (index: number) => Math.max(0, range.end - index * range.size);
    const gone = session.tryEach(Math.ceil(range.end / range.size), (index) =>
      session.probeWithout(union(units.slice(endOf(index + 1), endOf(index))), by),
    );
    range.end = gone < 0 ? 0 : endOf(gone);
    if (gone >= 0) units = splitNow(session, split);
  }
}

const MUCH = 0.75;

/** Groups moves into units by key, in order of appearance. An empty key means no unit. */
export function unitsBy(moves: readonly Move[], keyOf: (move: Move) => string): readonly Unit[] {
  const units = new Map<string, number[]>();
  moves.forEach((move, i) => {
    const key = keyOf(move);
    if (key === '') return;
    const unit = units.get(key);
    if (unit === undefined) units.set(key, [i]);
    else unit.push(i);
  });
  return [...units.values()];
}

function splitNow({ moves, variant }: Session, split: Splitter): readonly Unit[] {
  return split(moves, variant.nodes);
}

export function union(units: readonly Unit[]): number[] {
  return [...new Set(units.flat())].toSorted((a, b) => a - b);
}
