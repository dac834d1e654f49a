/** Removes whole terms and slots, and lets the rest of the run go on with lower numbers. */
import { EventKind, type Work } from '../../../engine/index.ts';
import { isSent } from '../causes.ts';
import type { Move } from '../move.ts';
import type { Session } from '../session.ts';
import { eachOperation } from './operations.ts';
import { eachTerm } from './terms.ts';
import { removeUnits, type Unit } from './units.ts';

/** Does nothing to a run of at most `longest` events. */
export function* removeRounds(session: Session, longest: number): Work<void> {
  for (const split of [eachTerm, eachOperation, eachOrigin]) {
    yield* removeUnits(session, (moves) => (moves.length > longest ? split(moves) : []), 'cause');
  }
}

/** The number of stretches is quadratic in this. */
const MOST_ORIGINS = 40;

/** Tries every stretch: with a snapshot after every third slot, only three slots can go at once. */
export function* removeStretches(session: Session, longest: number): Work<void> {
  for (let start = 0; session.moves.length > longest && !session.isOver;) {
    const origins = eachOrigin(session.moves).flat();
    if (start >= origins.length || origins.length > MOST_ORIGINS) return;
    const rest = origins.slice(start);
    const without = (kept: number) =>
      session.probeWithout(rest.slice(0, rest.length - kept), 'cause');
    if (!(yield* session.tryEach(rest.keys(), without))) start++;
  }
}

/** A timer, an invocation or a fault. The messages that follow from it go with it. */
function eachOrigin(moves: readonly Move[]): readonly Unit[] {
  return moves.flatMap((move, i) => (isSent(move) || move.kind === EventKind.disk ? [] : [[i]]));
}
