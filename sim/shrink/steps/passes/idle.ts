/**
 * Removes the events that lead to no change of what a node shows. Heartbeats and their replies are
 * most of a timed run, and one candidate without all of them saves hundreds of smaller ones.
 */
import { EventKind, streamOf, type FaultAction, type Work } from '../../../engine/index.ts';
import { rowOf } from '../../../faults/index.ts';
import type { Move } from '../move.ts';
import type { Session } from '../session.ts';
import { removeUnits, union, type Unit } from './units.ts';

/** A shorter run is left to the other passes, which often get further with all of it. */
const SHORTEST = 100;

export function* removeIdle(session: Session): Work<void> {
  if (session.moves.length < SHORTEST) return;
  // These go first, because without the heartbeats they may be all that makes time pass.
  const without = (unit: Unit) => session.tryEach([unit], () => session.probeWithout(unit));
  yield* without(session.moves.flatMap((move, i) => (onlyDelays(move) ? [i] : [])));
  if (yield* without(union(idleExchanges(session.moves)))) return;
  yield* removeUnits(session, idleKinds);
  yield* removeUnits(session, idleStretches);
}

/** In any order, a node can be late and a message can stay away without a fault. */
function onlyDelays({ kind, payload }: Move): boolean {
  const fault = kind === EventKind.fault ? (payload as FaultAction).kind : '';
  return ['pause', 'resume', 'heal'].includes(fault) || rowOf(fault)?.family === 'partitions';
}

/** The idle exchanges that begin alike. A client's timers may be needed, and the heartbeats not. */
function idleKinds(moves: readonly Move[]): readonly Unit[] {
  return joined(idleExchanges(moves), ([first = 0]) => {
    const { kind, actor } = moves[first] as Move;
    return kind === EventKind.timer ? actor : -1;
  });
}

/** Smaller units are left to the later passes, whose runs are shorter. */
const STRETCHES = 6;

function idleStretches(moves: readonly Move[]): readonly Unit[] {
  return joined(idleExchanges(moves), ([first = 0]) =>
    Math.floor((STRETCHES * first) / moves.length),
  );
}

function joined(units: readonly Unit[], keyOf: (unit: Unit) => number): readonly Unit[] {
  const keys = [...new Set(units.map(keyOf))];
  return keys.map((key) => union(units.filter((unit) => keyOf(unit) === key)));
}

/** Each is an idle event with all that it has caused. */
function idleExchanges(moves: readonly Move[]): readonly Unit[] {
  const isNeeded = neededAmong(moves);
  const exchangeOf = new Map<number, number[]>();
  for (const i of moves.keys()) {
    if (isNeeded[i] === true) continue;
    const exchange = exchangeOf.get(causeOf(moves, i)) ?? [];
    exchange.push(i);
    exchangeOf.set(i, exchange);
  }
  return [...new Set(exchangeOf.values())];
}

/** The position of the event that sent this message or began this sync, or -1. */
export function causeOf(moves: readonly Move[], position: number): number {
  const { kind, sinceCause } = moves[position] as Move;
  const isCaused = kind === EventKind.message || kind === EventKind.disk;
  return isCaused && sinceCause > 0 ? Math.max(-1, position - sinceCause) : -1;
}

function neededAmong(moves: readonly Move[]): boolean[] {
  const isNeeded = moves.map(({ isIdle }, i) => !isIdle || i === moves.length - 1);
  const keys = moves.map((move) => streamOf(move)?.key);
  /** By connection: its last needed event. */
  const lastUse = new Map<unknown, number>();
  for (let i = moves.length - 1; i >= 0; i--) {
    const key = keys[i];
    // A connection needs the event that opened it.
    if (key !== undefined && lastUse.has(key) && keys.indexOf(key) === i) isNeeded[i] = true;
    if (isNeeded[i] !== true) continue;
    if (key !== undefined && !lastUse.has(key)) lastUse.set(key, i);
    if (causeOf(moves, i) >= 0) isNeeded[causeOf(moves, i)] = true;
  }
  // What is sent on a connection holds up all that follows it, and a sync holds up its node.
  moves.forEach(({ kind }, i) => {
    const holdsUp = kind === EventKind.disk || i < (lastUse.get(keys[i]) ?? -1);
    if (holdsUp && isNeeded[causeOf(moves, i)] !== false) isNeeded[i] = true;
  });
  return isNeeded;
}
