/** Delta debugging (Zeller and Hildebrandt, 2002) over units of a run: sets of its positions. */
import type { Move } from '../move.ts';
import type { Session } from '../session.ts';
import { simplifyWorld } from './world.ts';

/** Positions that belong together, ascending. */
export type Unit = readonly number[];

/** Splits a run into units. They may overlap and need not cover the run. */
export type Splitter = (moves: readonly Move[], nodes: number) => readonly Unit[];

/**
 * Removes ranges of adjacent units: half of them at once, then a quarter, and finally each alone.
 * It works backwards, so the snapshots before a candidate stay valid. (In measurements, other
 * orders gave runs of the same length.) After each large reduction it tries a simpler world, in
 * which more can be removed.
 */
export function removeUnits(session: Session, split: Splitter): void {
  let units = splitNow(session, split);
  let length = session.moves.length;
  for (let size = Math.ceil(units.length / 2); size >= 1 && !session.isOver;) {
    for (let end = units.length; end > 0;) {
      const endOf = (index: number) => Math.max(0, end - index * size);
      const gone = session.tryEach(Math.ceil(end / size), (index) =>
        session.probeWithout(union(units.slice(endOf(index + 1), endOf(index)))),
      );
      if (gone < 0) break;
      units = splitNow(session, split);
      end = Math.min(endOf(gone + 1), units.length);
    }
    if (size === 1) return;
    if (session.moves.length < MUCH * length) {
      length = session.moves.length;
      simplifyWorld(session);
      units = splitNow(session, split);
    }
    size = Math.min(Math.ceil(size / 2), Math.max(1, Math.ceil(units.length / 2)));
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

function union(units: readonly Unit[]): number[] {
  return [...new Set(units.flat())].toSorted((a, b) => a - b);
}
