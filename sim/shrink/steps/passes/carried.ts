/**
 * Removes an event together with what follows from it. An entry of a log is a request, its copies
 * and their replies, far apart, and none of them can go alone.
 */
import { EventKind, type Request } from '../../../engine/index.ts';
import type { Move } from '../move.ts';
import { causeOf } from './idle.ts';
import type { Unit } from './units.ts';

/** Each request is looked for in each message, so longer runs wait for the other passes. */
const LONGEST = 1000;

/** A request, the messages that carry its command, and the replies to those. */
export function eachValue(moves: readonly Move[]): readonly Unit[] {
  const requests = moves.filter(({ kind }) => kind === EventKind.request);
  if (requests.length === 0 || moves.length > LONGEST) return [];
  const texts = moves.map(({ payload }) => JSON.stringify(payload));
  const commands = requests.map(({ payload }) => JSON.stringify((payload as Request).command));
  return [...new Set(commands)].map((command) => {
    const carries = (i: number) => texts[i]?.includes(command) === true;
    return [...moves.keys()].filter((i) => carries(i) || carries(repliedTo(moves, i)));
  });
}

/** A timer or a message, with all messages and syncs that it has caused. */
export function eachExchange(moves: readonly Move[]): readonly Unit[] {
  if (moves.length > LONGEST) return [];
  const units = moves.map((_, i) => [i]);
  for (const i of moves.keys()) {
    for (let cause = causeOf(moves, i); cause >= 0; cause = causeOf(moves, cause))
      units[cause]?.push(i);
  }
  return units;
}

/** The position of the message to which this one replies, or -1. */
function repliedTo(moves: readonly Move[], position: number): number {
  const { kind, actor, sinceCause } = moves[position] as Move;
  const cause = position - sinceCause;
  return kind === EventKind.message && moves[cause]?.from === actor ? cause : -1;
}
