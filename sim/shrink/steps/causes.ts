/**
 * Finds a message again by the event that sent it. Without an early term or slot, all later ones
 * have other numbers, and a message with the old content is then a different message.
 */
import { EventKind, type FaultAction, type PendingEvent, type World } from '../../engine/index.ts';
import { findMove, type Move } from './move.ts';

export type Find = (world: World, move: Move) => PendingEvent | null;

export function isSent({ kind }: Move): boolean {
  return kind === EventKind.message || kind === EventKind.request || kind === EventKind.response;
}

/**
 * For one candidate, which has some of `moves` and is performed from position `start` on.
 * `adapt` gives a lie the values of the candidate.
 */
export function byCause(
  moves: readonly Move[],
  start: number,
  { counters }: World,
  adapt = renumbered,
): Find {
  const positions = new Map(moves.map((move, i) => [move, i]));
  const offset = counters.events - start;
  /** By position in `moves`: the index of its event in the candidate. */
  const events = new Map<number, number>();
  return (world, move) => {
    const position = positions.get(move) as number;
    const sender = position - move.sinceCause;
    const cause = sender < start ? sender + offset : events.get(sender);
    if (isSent(move) && cause === undefined) return null;
    const event = findMove(world, adapt(world, move), false, isSent(move) ? cause : undefined);
    if (event !== null) events.set(position, world.counters.events);
    return event;
  };
}

/** A lie that says 14 for 12 says 6 once the truth is 4. */
function renumbered(world: World, move: Move): Move {
  if (move.target === null) return move;
  const fault = move.payload as FaultAction;
  const { field, value } = fault;
  if (typeof field !== 'string' || typeof value !== 'number') return move;
  const truthIn = (message: Pick<Move, 'payload'> | null): unknown =>
    Reflect.get(message?.payload ?? {}, field);
  const before = truthIn(move.target);
  const now = truthIn(findMove(world, move.target));
  if (typeof before !== 'number' || typeof now !== 'number') return move;
  return { ...move, payload: { ...fault, value: value + now - before } };
}
