/** Removes all events at or from one node. */
import { touches, type Move } from '../move.ts';
import type { Unit } from './units.ts';

export function eachNode(moves: readonly Move[], nodes: number): readonly Unit[] {
  return Array.from({ length: nodes }, (_, node) =>
    moves.flatMap((move, i) => (touches(move, node) ? [i] : [])),
  ).filter((unit) => unit.length > 0);
}
