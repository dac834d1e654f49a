/** Records what happens without each step of a shrunk run, which proves that it is minimal. */
import { rebuildWorkOf, takeSteps, type Violation, type Work } from '../../engine/index.ts';
import { findMove, isExactly, moveOf, type Move } from './move.ts';
import type { Session } from './session.ts';

/** The rest of the run without one step. Positions are those of the shrunk run. */
export interface Need {
  /** Later steps that cannot happen then. */
  readonly missing: readonly number[];
  /** Later steps whose content changes, with their new labels. */
  readonly changed: readonly { readonly step: number; readonly label: string }[];
  /** The violation that occurs instead, if any. */
  readonly instead: Pick<Violation, 'invariant' | 'message'> | null;
}

/**
 * Runs the best without each of its steps. Null if a step turns out to be unnecessary, which
 * shortens the best, or if the session is over.
 */
export function* whyNeeded(session: Session): Work<readonly Need[] | null> {
  const needs: Need[] = [];
  for (let i = session.moves.length - 1; i >= 0; i--) {
    if (session.isOver) return null;
    const need = without(session, i);
    const isNeeded = need !== null && !(yield* session.tryMoves(oldestAfter(session.moves, i), i));
    if (need === null) yield* session.tryMoves(session.moves.toSpliced(i, 1), i);
    if (!isNeeded) return null;
    needs.unshift(need);
  }
  return needs;
}

/**
 * Removes one move, and lets later moves fall back to the oldest event of their type. That is how
 * `followSteps` matches, so the result is minimal for it too.
 */
function oldestAfter(moves: readonly Move[], left: number): readonly Move[] {
  const rest = moves.slice(left + 1).map((move) => ({ ...move, label: '', younger: Infinity }));
  return [...moves.slice(0, left), ...rest];
}

/** Null if the violation still occurs. */
function without(session: Session, left: number): Need | null {
  const { moves } = session;
  const { world, at } = session.resume(left);
  const before = rebuildWorkOf(world);
  const missing: number[] = [];
  const changed: { step: number; label: string }[] = [];
  const step = (i: number) => {
    const move = moves[i] as Move;
    const event = findMove(world, move);
    if (event === null) return void missing.push(i);
    if (!isExactly(world, event, move))
      changed.push({ step: i, label: moveOf(world, event).label });
    world.perform(event);
  };
  let next = at;
  takeSteps(world.protocol, () => {
    if (next >= moves.length || world.violation !== null) return false;
    if (next !== left) step(next);
    next++;
    return true;
  });
  session.replays++;
  session.work += moves.length - at + rebuildWorkOf(world) - before;
  if (session.check(world) !== null) return null;
  const { violation } = world;
  const instead =
    violation === null ? null : { invariant: violation.invariant, message: violation.message };
  return { missing, changed, instead };
}
