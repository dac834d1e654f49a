/**
 * Replaces part of a run with one timer. A run may reach through an election what a heartbeat would
 * have done, and removing events cannot add the missing heartbeat.
 */
import { EventKind, mayHappen, type Work, type World } from '../../../engine/index.ts';
import { moveOf, type Move } from '../move.ts';
import type { Better, Session } from '../session.ts';

/** Longer runs have too many slices to try. */
const LONGEST = 64;

/** The remaining events must be possible without the timer, except for this many. */
const BROUGHT = 1;

export function* replaceDetours(session: Session): Work<void> {
  let start = 0;
  while (start < session.moves.length && !session.isOver) {
    if (session.moves.length > LONGEST) return;
    if (!(yield* replaceFrom(session, start))) start++;
  }
}

/** The longest part first. */
function replaceFrom(session: Session, start: number): Work<boolean> {
  const ends = [...session.moves.keys()].slice(start + 2).toReversed();
  return session.tryEach(ends, (end) => replacePart(session, start, end));
}

/** Tries the run without [start, end), and with one extra timer at some later point. */
function replacePart(session: Session, start: number, end: number): Better | null {
  const { moves } = session;
  const { world, at } = session.resume(start);
  session.perform(world, moves.slice(at, start));
  const left = moves.slice(end);
  const possible = session.perform(session.fork(world), left).length;
  if (possible + BROUGHT < left.length) return null;
  for (let next = end; next < moves.length && world.violation === null; next++) {
    const rest = moves.slice(next);
    for (const timer of timersOf(world)) {
      const fork = session.fork(world);
      session.perform(fork, [timer, ...rest]);
      if (session.check(fork) === null) continue;
      const others = [...moves.slice(0, start), ...moves.slice(end, next), timer, ...rest];
      const better = session.probe(others, start);
      if (better !== null) return better;
    }
    session.perform(world, moves.slice(next, next + 1));
  }
  return null;
}

function timersOf(world: World): Move[] {
  const timers: Move[] = [];
  world.schedule.each((event) => {
    if (event.kind === EventKind.timer && mayHappen(world, event))
      timers.push(moveOf(world, event));
  });
  return timers;
}
