/** Delta debugging over units of a run: sets of its positions. */
import type { Work } from '../../../engine/index.ts';
import { removeRanges } from '../../loop/index.ts';
import type { Move } from '../move.ts';
import type { Better, Session } from '../session.ts';
import { simplifyWorld } from './world.ts';

/** Positions that belong together, ascending. */
export type Unit = readonly number[];

/** Splits a run into units. They may overlap and need not cover the run. */
export type Splitter = (moves: readonly Move[], nodes: number) => readonly Unit[];

/** After each large reduction it tries a simpler world, in which more can be removed. */
export function* removeUnits(session: Session, split: Splitter, by?: 'cause'): Work<void> {
  let units = splitNow(session, split);
  let length = session.moves.length;
  function betweenRounds(): void {
    if (session.moves.length >= MUCH * length) return;
    length = session.moves.length;
    simplifyWorld(session);
    units = splitNow(session, split);
  }
  yield* removeRanges(session, {
    length: () => units.length,
    probe: (range) => session.trying(() => session.probeWithout(union(units.slice(...range)), by)),
    adopt(better: Better) {
      session.adopt(better);
      units = splitNow(session, split);
    },
    isOver: () => session.isOver,
    betweenRounds,
  });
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
