/** Tries the same steps in a simpler world: no disk latency, no random link faults, no clients. */
import { EventKind, type FaultAction } from '../../../engine/index.ts';
import type { Move } from '../move.ts';
import type { Session } from '../session.ts';
import { simplerVariants } from '../variant.ts';
import { plainRequests } from './requests.ts';

/**
 * Tries all simplifications together first. Client draws depend on time, random loss and
 * duplication depend on both, and small differences grow in a long run. Costs nothing if the world
 * is already as simple as possible.
 */
export function simplifyWorld(session: Session): void {
  const { moves, variant } = session;
  const concrete = moves.map((move) => resolved(atOnce(move)));
  if (concrete.some((move, i) => move !== moves[i])) session.begin(concrete, variant);
  const certain = session.moves.map(atOnce).flatMap(withoutRandomness);
  const worlds = simplerVariants(variant, session.moves);
  const plain = plainRequests(certain, variant);
  const inHistory = session.mayScriptHistory ? plainRequests(certain, variant, true) : null;
  const tries = [
    ...[...worlds, variant].map((world) => ({ moves: plain, world: { ...world, clients: 0 } })),
    // The history belongs to the clients, so they stay, and are idle.
    ...[...worlds, variant].map((world) => ({ moves: inHistory, world })),
    ...worlds.map((world) => ({ moves: certain, world })),
    ...worlds.map((world) => ({ moves: session.moves, world })),
    { moves: certain, world: variant },
  ];
  for (const { moves: steps, world } of tries) {
    if (steps === null || isSame(session, steps, world)) continue;
    if (session.begin(steps, world)) return;
  }
}

function isSame(session: Session, moves: readonly Move[], world: Session['variant']): boolean {
  const { variant } = session;
  const { clients, weather: links, instantDisk } = world;
  if (clients !== variant.clients || links !== variant.weather) return false;
  if (instantDisk !== variant.instantDisk || moves.length !== session.moves.length) return false;
  return moves.every((move, i) => move === session.moves[i]);
}

/** Makes a move happen as early as possible. */
export function atOnce(move: Move): Move {
  return move.at === 0 && move.notBefore === 0 ? move : { ...move, at: 0, notBefore: 0 };
}

/** Replaces a fault's placeholders and random shapes with what they resolved to. */
export function resolved(move: Move): Move {
  const { done, kind } = move;
  if (kind !== EventKind.fault || done === null || 'skipped' in done) return move;
  const payload = resolvedFault(move.payload as FaultAction, done);
  const isEqual = JSON.stringify(payload) === JSON.stringify(move.payload);
  return isEqual ? move : withAction(move, payload);
}

export function resolvedFault(action: FaultAction, done: FaultAction): FaultAction {
  if (action.kind === 'request') return done;
  const fields = Object.keys(action).map((field) => [field, done[field] ?? action[field]]);
  return done.kind === action.kind ? (Object.fromEntries(fields) as FaultAction) : done;
}

/**
 * Makes link faults hit every message or none, because otherwise their victims change with each
 * removal. In untimed order a late or lost message needs no fault: it is simply not delivered.
 */
function withoutRandomness(move: Move): readonly Move[] {
  if (move.kind !== EventKind.fault) return [move];
  const action = move.payload as FaultAction;
  switch (action.kind) {
    case 'loss':
    case 'delay':
    case 'reorder':
      return [];
    case 'duplicate':
    case 'replay-old':
      return action['ppm'] === CERTAIN ? [move] : [withAction(move, { ...action, ppm: CERTAIN })];
    default:
      return [move];
  }
}

const CERTAIN = 1_000_000;

/** Without `content` it matches no pending fault, so it is created. */
function withAction(move: Move, payload: FaultAction): Move {
  return { ...move, payload, content: null };
}
