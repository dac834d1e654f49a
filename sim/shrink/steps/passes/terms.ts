/** Removes all events that happen to nodes in one term (view, ballot). */
import type { Move } from '../move.ts';
import { unitsBy, type Unit } from './units.ts';

export function eachTerm(moves: readonly Move[]): readonly Unit[] {
  return unitsBy(moves, ({ epoch }) => (epoch < 0 ? '' : `${epoch}`));
}
