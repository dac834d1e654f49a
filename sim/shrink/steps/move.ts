/** A move is an event of a run that is being shrunk, described so that other runs can match it. */
import {
  keptContentHash,
  EventKind,
  eventIdentity,
  eventLabel,
  eventStem,
  findPending,
  mayHappen,
  nodeName,
  overdueBefore,
  streamOf,
  type AnyMessage,
  type FaultAction,
  type Payload,
  type PendingEvent,
  type World,
} from '../../engine/index.ts';
import { countOlderTwins, type Step } from '../../trace/index.ts';

/** Immutable, because candidates share moves. */
export interface Move {
  /** `n2<-n1 AppendEntries#1a2b3c4d` */
  readonly identity: string;
  /** `n2<-n1 AppendEntries term=3 prev=4 +2` */
  readonly label: string;
  readonly kind: EventKind;
  readonly actor: number;
  readonly from: number;
  /** The last word of the stem: the type of a message, the name of a timer. */
  readonly what: string;
  /** The payload's hash. Null without a payload, and for a fault that is not on a timeline. */
  readonly content: number | null;
  readonly payload: Payload;
  /** How many older pending events had the same identity: they differ only in when they are due. */
  readonly nth: number;
  /** How many younger pending events had the same kind, receiver, sender and type. */
  readonly younger: number;
  /** The message that a fault drops or duplicates. */
  readonly target: Move | null;
  /** The epoch (term, view) of the node afterwards; -1 where there is none. */
  readonly epoch: number;
  /** `c1/4`: the operation of a client that it belongs to, or ''. */
  readonly operation: string;
  /** How many events earlier it was caused. 0 until the move is part of an accepted run. */
  readonly sinceCause: number;
  /** A message, timer or sync after which its node shows the same as before. */
  readonly isIdle: boolean;
  /** For a fault: what it did. */
  readonly done: FaultAction | null;
  /** For a fault: its earliest virtual time, in microseconds. 0 means immediately. */
  readonly at: number;
  /** Time passes until this moment before the move. 0: no time passes. */
  readonly notBefore: number;
}

/** Describes a pending event as a move, before it happens. */
export function moveOf(world: World, event: PendingEvent): Move {
  const { kind, actor, from, payload } = event;
  return {
    identity: eventIdentity(world, event),
    label: eventLabel(world, event),
    kind,
    actor,
    from,
    what: whatOf(world, event),
    content: payload === null ? null : keptContentHash(payload),
    payload,
    nth: countOlderTwins(world, event),
    younger: countYounger(world, event),
    target: targetOf(world, event),
    epoch: -1,
    operation: '',
    sinceCause: 0,
    isIdle: false,
    done: null,
    at: 0,
    notBefore: 0,
  };
}

/** The move as a step that `followSteps` understands. */
export function stepOfMove({ identity, kind, nth, payload, at, notBefore }: Move): Step {
  return {
    identity,
    ...(nth === 0 ? {} : { nth }),
    ...(kind === EventKind.fault ? { fault: payload as FaultAction } : {}),
    ...(at === 0 ? {} : { at }),
    ...(notBefore === 0 ? {} : { notBefore }),
  };
}

/** Whether a move happens at a node, comes from it, or is a fault of only that node. */
export function touches({ kind, actor, from, payload }: Move, node: number): boolean {
  if (kind !== EventKind.fault) return actor === node || from === node;
  const { nodes, node: single } = payload as FaultAction;
  const named: readonly unknown[] = Array.isArray(nodes) ? nodes : [single];
  return named.length === 1 && named[0] === nodeName(node);
}

/** Whether an event of this world is exactly the move, so that the move can stand for it. */
export function isExactly(world: World, event: PendingEvent, move: Move): boolean {
  const { payload } = event;
  if (payload === move.payload) return true;
  if (payload === null || move.content === null) return false;
  return keptContentHash(payload) === move.content && whatOf(world, event) === move.what;
}

/**
 * The pending event that matches a move in this world, or null. In order of preference:
 * 1. The same identity.
 * 2. With `byLabel`, the same label. That helps in another variant of the world, where different
 * messages are pending. Within one world, an equal label may well be another message.
 * 3. The same kind, receiver, sender and type, at the same position counted from the newest. Older
 * messages often stay pending however much of the run is removed.
 * 4. For requests and responses, any type, because a client's draws change with time.
 *
 * With `cause`, only what that event has sent counts. A fault that is not pending is created.
 */
export function findMove(
  world: World,
  move: Move,
  byLabel = false,
  cause?: number,
): PendingEvent | null {
  const isFault = move.kind === EventKind.fault;
  const { size } = world.schedule;
  const event = isFault ? findFault(world, move) : findLike(world, move, byLabel, cause);
  if (event === null || overdueBefore(world, event) === null) return event;
  // Under a fault model a fault may not move the clock past other events.
  if (world.schedule.size > size) world.schedule.remove(event);
  return null;
}

/**
 * For a segment that is not pending: the oldest one between its two nodes. A removed message may
 * have opened the connection, so that a later one now has to.
 */
export function handshakeFor(world: World, move: Move): PendingEvent | null {
  if (streamOf(move) === null) return null;
  const ends = [move.actor, move.from];
  const between: PendingEvent[] = [];
  world.schedule.each((event) => {
    if (streamOf(event) === null || !ends.includes(event.actor) || !ends.includes(event.from))
      return;
    if (mayHappen(world, event) && overdueBefore(world, event) === null) between.push(event);
  });
  return at(between, 0);
}

function findLike(world: World, move: Move, byLabel = false, cause?: number): PendingEvent | null {
  const twins: PendingEvent[] = [];
  const others: PendingEvent[] = [];
  const replacements: PendingEvent[] = [];
  const { kind, actor, from, what, content } = move;
  world.schedule.each((event) => {
    if (event.actor !== actor || event.from !== from || event.kind !== kind) return;
    if ((cause !== undefined && event.cause !== cause) || !mayHappen(world, event)) return;
    if (whatOf(world, event) !== what) {
      if (kind === EventKind.request || kind === EventKind.response) replacements.push(event);
    } else if (content === null || keptContentHash(event.payload as object) === content) {
      twins.push(event);
    } else others.push(event);
  });
  if (twins.length > 0) return at(twins, move.nth < twins.length ? move.nth : 0);
  if (others.length === 0) return at(replacements, 0);
  const labelled = byLabel ? others.filter((event) => eventLabel(world, event) === move.label) : [];
  if (labelled.length > 0) return at(labelled, 0);
  return at(others, Math.max(0, others.length - 1 - move.younger));
}

/** The timeline's own fault if it is pending, otherwise a newly scheduled one. */
function findFault(
  world: World,
  { content, payload, target, at: time }: Move,
): PendingEvent | null {
  const own: PendingEvent[] = [];
  world.schedule.each((event) => {
    if (event.kind === EventKind.fault && keptContentHash(event.payload as object) === content) {
      own.push(event);
    }
  });
  if (own.length > 0) return at(own, 0);
  const action = payload as FaultAction;
  if (target === null) return world.scheduleFault(Math.max(world.now, time), action);
  const message = findLike(world, target);
  if (message === null) return null;
  return world.scheduleFault(world.now, { ...action, message: eventIdentity(world, message) });
}

/** The event at `index` in order of age. */
function at(events: PendingEvent[], index: number): PendingEvent | null {
  return (events.length > 1 ? events.sort((a, b) => a.id - b.id) : events)[index] ?? null;
}

function targetOf(world: World, { kind, payload }: PendingEvent): Move | null {
  if (kind !== EventKind.fault) return null;
  const { message } = payload as FaultAction;
  if (typeof message !== 'string') return null;
  const found = findPending(world, message) ?? findPending(world, message.replace(/#.*$/, ''));
  return found === null ? null : moveOf(world, found);
}

function countYounger(world: World, event: PendingEvent): number {
  const { actor, from, kind, id, payload } = event;
  if (payload === null || kind === EventKind.fault) return 0;
  const what = whatOf(world, event);
  let count = 0;
  world.schedule.each((other) => {
    if (other.actor !== actor || other.from !== from || other.kind !== kind) return;
    if (other.id > id && whatOf(world, other) === what) count++;
  });
  return count;
}

function whatOf(world: World, event: PendingEvent): string {
  const { kind, payload, name, key } = event;
  if (kind === EventKind.message) return topicOf(world, payload as AnyMessage);
  if (kind === EventKind.timer || kind === EventKind.clientTimer) {
    return key === '' ? name : `${name}/${key}`;
  }
  const stem = eventStem(world, event);
  return stem.slice(stem.indexOf(' ') + 1);
}

const topics = new WeakMap<AnyMessage, string>();

/** All datagrams have one type, so the first words of their descriptions tell them apart. */
function topicOf({ protocol }: World, message: AnyMessage): string {
  if (!('datagram' in message)) return message.type;
  const words = () => protocol.describe?.(message).match(/[a-z_]{3,}/gi) ?? [];
  const topic = topics.get(message) ?? [message.type, ...words().slice(0, 2)].join(' ');
  topics.set(message, topic);
  return topic;
}
