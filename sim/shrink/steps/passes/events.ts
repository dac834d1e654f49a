/** Removes single events, and pairs of events. */
import type { Work } from '../../../engine/index.ts';
import type { Move } from '../move.ts';
import type { Session } from '../session.ts';
import type { Unit } from './units.ts';

export function eachEvent(moves: readonly Move[]): readonly Unit[] {
  return moves.map((_, i) => [i]);
}

/** The number of pairs is quadratic, so only runs up to this length are tried. */
const LONGEST = 64;

/**
 * Removes any two events that can only be removed together. In measurements, sets of three and four
 * took three times as many replays and removed nothing more.
 */
export function* removePairs(session: Session): Work<void> {
  for (let i = 0; i < session.moves.length && session.moves.length <= LONGEST; i++) {
    const later = () => [...session.moves.keys()].slice(i + 1);
    // After a removal, the events now at these positions have not been tried.
    while (yield* session.tryEach(later(), (other) => session.probeWithout([i, other])));
  }
}
