/** Performs a move of the accepted run and annotates it for the passes. */
import { assert, EventKind, hashPlain, type Answer, type FaultAction } from '../../engine/index.ts';
import type { PendingEvent, Plain, Request, World } from '../../engine/index.ts';
import { giveInputs } from '../../trace/index.ts';
import { findMove, moveOf, type Move } from './move.ts';

/** What a node's state shows to the invariants. */
export type ShownBy = (state: object) => Plain;

const ROUTINE: readonly EventKind[] = [EventKind.message, EventKind.timer, EventKind.disk];

/** Returns the move with its epoch, operation and cause, and for a fault with its result. */
export function performNoted(world: World, move: Move, shownBy?: ShownBy): Move {
  const event = findMove(world, move);
  assert(event !== null, 'a run that was performed can be performed again');
  giveInputs(world, move);
  const operation = operationOf(world, event);
  let done: FaultAction | null = null;
  world.observer = {
    afterEvent() {},
    onFault(action) {
      done = withRequestNumber(world, action);
    },
  };
  const sinceCause = world.counters.events - event.cause;
  const { at, notBefore } = move;
  const noted = { ...moveOf(world, event), operation, sinceCause, at, notBefore };
  const { actor, kind } = event;
  const shown = () => {
    const state = world.nodes[actor]?.state;
    return shownBy && state ? hashPlain(0, shownBy(state)) : 0;
  };
  const before = shown();
  world.perform(event);
  world.observer = null;
  const isIdle = shownBy !== undefined && ROUTINE.includes(kind) && shown() === before;
  return { ...noted, epoch: epochOf(world, actor), isIdle, done };
}

/** Lies quote requests, so each must keep its number when earlier events are removed. */
export function withRequestNumber(world: World, done: FaultAction): FaultAction {
  const isQuoted = done.kind === 'request' && world.adversary !== null;
  return isQuoted ? { ...done, sequence: world.lastScripted } : done;
}

function epochOf(world: World, actor: number): number {
  const state = world.nodes[actor]?.state ?? null;
  return state === null ? -1 : world.protocol.observe(state).epoch;
}

/** `c1/4`: the client operation that an event belongs to. */
function operationOf(world: World, event: PendingEvent): string {
  const { kind, payload, actor } = event;
  const client = world.clients[actor - world.nodes.length];
  switch (kind) {
    case EventKind.invoke:
      return client === undefined ? '' : `${client.id}/${client.sequence + 1}`;
    case EventKind.clientTimer:
      return client === undefined ? '' : `${client.id}/${client.sequence}`;
    case EventKind.request: {
      const request = payload as Request;
      return `${request.client}/${request.sequence}`;
    }
    case EventKind.response:
      return client === undefined ? '' : `${client.id}/${(payload as Answer).sequence}`;
    default:
      return '';
  }
}
