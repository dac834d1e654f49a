/** Replaces clients with scripted requests, which removes their waits and retries. */
import { EventKind, type Command, type FaultAction, type Request } from '../../../engine/index.ts';
import type { Move } from '../move.ts';
import type { Variant } from '../variant.ts';

/**
 * A client's request needs its invocation, and often timeouts, retries and refusals. Its command
 * and its node are drawn by the time, so they change when an earlier event is removed. A scripted
 * request has none of this. Null if there is no client to replace.
 */
export function plainRequests(
  moves: readonly Move[],
  { clients, nodes }: Variant,
  isInHistory = false,
): readonly Move[] | null {
  if (clients === 0 || (isInHistory && moves.every(({ actor }) => actor < nodes))) return null;
  return moves.flatMap((move) => replaced(move, nodes, isInHistory));
}

function replaced(move: Move, nodes: number, isInHistory: boolean): readonly Move[] {
  const { actor, kind, from, payload } = move;
  if (kind === EventKind.request && from >= nodes) {
    const { command } = payload as Request;
    return isScalar(command)
      ? requestMoves(move, { command, ...(isInHistory && { isInHistory }) })
      : [];
  }
  return actor >= nodes ? [] : [move];
}

/** The fault that creates the request, and the request's arrival. */
function requestMoves(
  move: Move,
  request: Pick<Request, 'command' | 'isInHistory'>,
): readonly Move[] {
  const payload: FaultAction = { kind: 'request', node: `n${move.actor + 1}`, ...request };
  const fault = { kind: EventKind.fault, actor: -1, from: -1, what: 'request', content: null };
  return [
    { ...move, ...fault, payload },
    { ...move, from: -1, content: null },
  ];
}

/** Whether a schedule can express the command. */
function isScalar(command: Command): boolean {
  return Object.values(command).every(
    (value) => typeof value === 'string' || typeof value === 'number',
  );
}
