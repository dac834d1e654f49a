/** Calls the handler for an event, and turns an exception from it into a finding. */
import { acrossBorder } from '../copies.ts';
import { withoutValues } from '../identity.ts';
import { isWork, type WithWork } from './background.ts';
import type { ClientActions } from './client-effects.ts';
import type { NodeActions } from './effects.ts';
import { EventKind, payloadType, type FaultAction, type PendingEvent } from '../event.ts';
import type { Finding } from '../monitor.ts';
import type { AnyMessage, NodeId, Request } from '../protocol.ts';
import { answerForProcess, giveUp, RETRANSMIT, streamOf, takeEarlier } from '../network/streams.ts';
import type { World } from '../world-interface.ts';

/** Calls the handler with the effects of its actor; it may throw. */
export function dispatch(
  world: World,
  event: PendingEvent,
  nodeActions: NodeActions,
  clientActions: ClientActions,
): void {
  const { actor, kind } = event;
  if (kind === EventKind.fault) {
    world.lastFaultAt = world.now;
    const action = (world.lastFault = event.payload as FaultAction);
    // Every check of progress begins anew, also one whose stall was excused.
    if (action.kind !== 'request') world.excused = world.lookouts = undefined;
    const done = world.config.performFault(world, action);
    world.struck = { action, done, at: world.now, event: world.eventIndex, before: world.struck };
    world.observer?.onFault?.(done);
    return;
  }
  if (actor >= world.nodes.length) {
    clientActions.deliver(event);
    return;
  }
  const node = world.own(actor);
  const stream = streamOf(event);
  const earlier = stream === null ? null : takeEarlier(world, event);
  if (node.status !== 'up' || node.state === null) {
    // A message to a node that is down is lost, unless it is a stream part.
    if (stream !== null) answerForProcess(world, event, stream);
    return;
  }
  node.hashes = null;
  const { protocol } = world;
  const actions = nodeActions.of(node);
  let returned: unknown;
  if (kind === EventKind.message) {
    const from = world.nodes[event.from]?.id as NodeId;
    if (stream !== null && earlier !== null) {
      actions.nextPartInMs = 0;
      for (const message of earlier) receive(node.state, from, message, world, actions);
      const nextAt = world.schedule.streams.parts(stream)[0]?.at ?? Infinity;
      actions.nextPartInMs = Math.max(0, nextAt - world.now) / 1000;
    }
    returned = receive(node.state, from, event.payload as AnyMessage, world, actions);
  } else if (kind === EventKind.timer) {
    if (protocol.kernel !== undefined && event.name === RETRANSMIT) giveUp(world, actor, event.key);
    const handler = protocol.onTimer[event.name];
    if (handler === undefined) throw new Error(`no handler for the timer ${event.name}`);
    returned = handler(node.state, actions, event.key);
  } else if (kind === EventKind.request) {
    if (protocol.takesRequestsOnce === true && !admitRequest(world, event)) return;
    if (event.from < 0) recordScripted(world, event.payload as Request | null);
    const request = acrossBorder(world.config, event.payload as Request);
    returned = protocol.onRequest(node.state, request, actions);
  } else if (isWork(event)) {
    (protocol as WithWork<object, NodeActions>).onWork?.(
      node.state,
      event.name,
      event.key,
      actions,
    );
  } else {
    returned = actions.synced();
  }
  // TypeScript accepts an async handler, but it would resume during another node's event.
  if (isPromise(returned)) throw new Error('a handler must not be async or return a promise');
  actions.settle();
}

function receive(
  state: object,
  from: NodeId,
  message: AnyMessage,
  { protocol, config }: World,
  actions: NodeActions,
): unknown {
  const handler = protocol.onMessage[message.type];
  if (handler === undefined) throw new Error(`no handler for ${message.type}`);
  return handler(state, from, acrossBorder(config, message), actions);
}

/** Notes the attempt, unless it or a later one of its client has been delivered. */
export function admitRequest(world: World, { from, payload }: PendingEvent): boolean {
  if (from < world.nodes.length) return true;
  const client = world.ownClient(from - world.nodes.length);
  const request = payload as Request;
  const last = client.delivered;
  if (last !== undefined) {
    const lead = request.sequence - last.sequence || request.attempt - last.attempt;
    if (lead <= 0) return false;
  }
  client.delivered = request;
  return true;
}

function isPromise(value: unknown): boolean {
  return typeof value === 'object' && value !== null && 'then' in value;
}

/** `n3 threw on AppendEntries: …`. It is a violation, because a real process would crash. */
export function threwOn(world: World, event: PendingEvent, error: unknown): Finding {
  const { actor, kind, name, payload } = event;
  const text = error instanceof Error ? error.message : String(error);
  const thrownBy = (who: string | undefined, what: string): Finding => ({
    message: `${who} threw on ${what}: ${text}`,
    facts: [],
    witness: what,
    key: withoutValues(`${what}: ${text}`),
  });
  if (kind === EventKind.fault) return thrownBy('a node', (payload as FaultAction).kind);
  const who = actor < world.nodes.length ? world.nodeIds[actor] : 'a client';
  return thrownBy(who, name === '' ? payloadType(payload) : name);
}

function recordScripted({ clientsConfig, now, eventIndex }: World, request: Request | null): void {
  if (request?.isInHistory !== true) return;
  clientsConfig?.history?.invokedByScript?.(clientsConfig.count, request, now, eventIndex);
}
