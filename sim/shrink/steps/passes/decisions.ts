/**
 * Rebuilds a run over streams from a few decisions (timers and faults), with all messages delivered
 * immediately and in order. A program may send different messages once part of its past is gone,
 * such as a new handshake, and removing events alone cannot produce those.
 */
import {
  EventKind,
  finish,
  mix,
  nodeName,
  shrinkWorkOf,
  streamOf,
  takeSteps,
  valueOf,
  type FaultAction,
  type PendingEvent,
  type Work,
  type World,
} from '../../../engine/index.ts';
import { findMove, moveOf, type Move } from '../move.ts';
import type { Session } from '../session.ts';

/** Longer random sequences would rarely reproduce the violation. */
const MOST_DECISIONS = 8;

type Draw = (bound: number) => number;
/** A timer, or a fault together with its end. */
type Decision = readonly Move[];

/** Ends after `mostFailures` failed attempts in a row. Each is shorter than the run. */
export function* rebuildFromDecisions(session: Session, mostFailures: number): Work<void> {
  if (!session.moves.some((move) => streamOf(move) !== null)) return;
  for (let failed = 0, number = 0; failed < mostFailures && !session.isOver; number++) {
    const seed = finish(mix(number, session.moves.length));
    let count = 0;
    const draw: Draw = (bound) => valueOf(mix(seed, count++), bound);
    const decisions =
      number % 2 === 0 ? fewerOf(session.moves, draw) : randomDecisions(session, draw);
    failed = (yield* tryDecisions(session, decisions, silences(session, draw))) ? 0 : failed + 1;
  }
}

/** A random subset of the run's decisions, in which some timers fire twice. */
function fewerOf(moves: readonly Move[], draw: Draw): readonly Move[] {
  const keep = 1 + draw(7);
  return moves.flatMap((move) => {
    if (arrives(move) || draw(8) >= keep) return [];
    return move.kind === EventKind.timer && draw(4) === 0 ? [move, move] : [move];
  });
}

function randomDecisions(session: Session, draw: Draw): readonly Move[] {
  const pool = decisionsOf(session);
  const length = 2 + draw(MOST_DECISIONS - 1);
  return Array.from({ length }, () => pool[draw(pool.length)] ?? []).flat();
}

/** Each timer of the run, and each kind of crash in the run applied to every node. */
function decisionsOf({ moves, variant }: Session): readonly Decision[] {
  const timers = new Map<string, Move>();
  const ends = new Map<string, Move>();
  for (const move of moves) {
    if (move.kind === EventKind.timer) timers.set(move.identity, move);
    const kind = move.kind === EventKind.fault ? (move.payload as FaultAction).kind : '';
    if (['crash', 'kill', 'upgrade'].includes(kind)) ends.set(kind, move);
  }
  const pool: Decision[] = [...timers.values()].map((move) => [move]);
  for (const [kind, like] of ends) {
    for (let node = 0; node < variant.nodes; node++) {
      const nodes = [nodeName(node)];
      const kinds = kind === 'upgrade' ? [kind] : [kind, 'restart'];
      pool.push(kinds.map((one) => ({ ...like, ...faultOf({ kind: one, nodes }) })));
    }
  }
  return pool;
}

function faultOf(payload: FaultAction) {
  return { payload, content: null, at: 0, done: null };
}

/** In every other attempt, some pairs of nodes exchange no messages. */
function silences({ variant }: Session, draw: Draw): ReadonlySet<string> {
  const silent = new Set<string>();
  if (draw(2) === 0) return silent;
  for (let one = 0; one < variant.nodes; one++) {
    for (let other = 0; other < one; other++) if (draw(4) === 0) silent.add(`${other} ${one}`);
  }
  return silent;
}

/** Accepts the attempt if it reaches the violation in fewer events. */
function* tryDecisions(
  session: Session,
  decisions: readonly Move[],
  silent: ReadonlySet<string>,
): Work<boolean> {
  const { world } = session.resume(0);
  const before = shrinkWorkOf(world);
  const performed: Move[] = [];
  const most = session.moves.length - 1;
  const perform = (event: PendingEvent | null): boolean => {
    if (event === null || world.violation !== null || performed.length >= most) return false;
    performed.push(moveOf(world, event));
    world.perform(event);
    return true;
  };
  let next = 0;
  takeSteps(world.protocol, () => {
    if (next > 0 && perform(nextArrival(world, silent))) return true;
    const decision = decisions[next++];
    if (decision !== undefined) perform(findMove(world, decision));
    return decision !== undefined;
  });
  session.work += shrinkWorkOf(world) - before;
  session.replays++;
  yield;
  return world.violation !== null && (yield* session.tryMoves(performed, 0));
}

function nextArrival(world: World, silent: ReadonlySet<string>): PendingEvent | null {
  let oldest: PendingEvent | null = null;
  world.schedule.each((event) => {
    const { actor, from, id } = event;
    if (!arrives(event) || world.nodes[actor]?.status !== 'up') return;
    if (silent.has(`${Math.min(actor, from)} ${Math.max(actor, from)}`)) return;
    if (oldest === null || id < oldest.id) oldest = event;
  });
  return oldest;
}

/** Messages and disk completions need no decision. */
function arrives({ kind }: Pick<PendingEvent, 'kind'>): boolean {
  return kind === EventKind.message || kind === EventKind.disk;
}
