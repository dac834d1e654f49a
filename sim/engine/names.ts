/**
 * Names of events. The identity does not depend on other events: `n2<-n1 AppendEntries#1a2b3c4d`
 * (receiver, sender, type, content hash). The label is for display: `n2<-n1 AppendEntries term=3
 * prev=4 +2`.
 */
import { exactText } from './plain.ts';
import { EventKind, type Answer, type FaultAction, type PendingEvent } from './event.ts';
import { finish, hashPlain, hex32 } from './hash.ts';
import type { AnyMessage, AnyProtocol, Command, Request } from './protocol.ts';
import { mayHappen } from './choices/may-happen.ts';
import { partsBefore, streamOf } from './network/streams.ts';
import { isWork } from './nodes/background.ts';
import type { World } from './world-interface.ts';

/** An event's actor and type, without its content: `n2<-n1 AppendEntries`, `n1 election`. */
export function eventStem(world: World, event: PendingEvent): string {
  const actor = actorName(world, event.actor);
  switch (event.kind) {
    case EventKind.message:
    case EventKind.request:
    case EventKind.response:
      return `${actor}<-${actorName(world, event.from)} ${contentType(event)}`;
    case EventKind.invoke:
      return `${actor} invoke`;
    case EventKind.disk:
      return `${actor} ${isWork(event) ? nameWithKey(event) : 'disk'}`;
    case EventKind.timer:
    case EventKind.clientTimer:
      return `${actor} ${nameWithKey(event)}`;
    case EventKind.fault:
      return `fault ${contentType(event)}`;
  }
}

function nameWithKey({ name, key }: PendingEvent): string {
  return key === '' ? name : `${name}/${key}`;
}

/** The stem and the content hash. Events with equal identities differ only in their order. */
export function eventIdentity(world: World, event: PendingEvent): string {
  const stem = eventStem(world, event);
  if (event.payload === null) return stem;
  return `${stem}#${hex32(contentHash(event.payload))}`;
}

/** A 32-bit hash of plain data, such as a message's digest. An event's identity ends with it. */
export function contentHash(content: object): number {
  return finish(hashPlain(0x5c415a, content));
}

const kept = new WeakMap<object, number>();

/** A cached `contentHash`. This is safe because a sent payload never changes. */
export function keptContentHash(payload: object): number {
  let hash = kept.get(payload);
  if (hash === undefined) kept.set(payload, (hash = contentHash(payload)));
  return hash;
}

/** The stem and a short description of the content. */
export function eventLabel(world: World, event: PendingEvent): string {
  const words = [eventStem(world, event), contentWords(world.protocol, event)];
  return [...words, alongWords(world, event)].filter((word) => word !== '').join(' ');
}

/** `after Lend loan=1`: the earlier stream parts that are delivered with this one, if any. */
export function alongWords(world: World, event: PendingEvent): string {
  if (streamOf(event) === null) return '';
  const parts = partsBefore(world, event).map(({ payload }) => {
    const { type } = payload as AnyMessage;
    return `${type} ${describeMessage(world.protocol, payload as AnyMessage)}`.trimEnd();
  });
  return parts.length === 0 ? '' : `after ${parts.join(', ')}`;
}

/** The protocol's description of a message. Default: its scalar fields. */
export function describeMessage(protocol: AnyProtocol, message: AnyMessage): string {
  return protocol.describe?.(message) ?? scalars(message);
}

/** `put key=x value=1` */
export function describeCommand(command: Command): string {
  const words = scalars(command);
  return words === '' ? command.type : `${command.type} ${words}`;
}

/**
 * Finds the oldest pending event that matches a name. A `#hash` must match the identity exactly.
 * Any words after the stem must all occur in the label.
 */
export function findPending(world: World, name: string): PendingEvent | null {
  const [text, hash] = name.split('#') as [string, string | undefined];
  const words = text.trim().split(/\s+/);
  const stem = words.slice(0, 2).join(' ');
  const wanted = words.slice(2);
  let found: PendingEvent | null = null;
  world.schedule.each((event) => {
    if (found !== null && found.id < event.id) return;
    if (eventStem(world, event) !== stem) return;
    if (!mayHappen(world, event)) return;
    if (hash !== undefined && eventIdentity(world, event) !== `${stem}#${hash}`) return;
    if (wanted.length > 0) {
      const label = ` ${contentWords(world.protocol, event)} `;
      if (!wanted.every((word) => label.includes(` ${word} `))) return;
    }
    found = event;
  });
  return found && firstTwinDue(world, found);
}

/** Under a fault model a node handles its events in time order, so equal messages have one too. */
export function firstTwinDue(world: World, event: PendingEvent): PendingEvent {
  if (world.config.pausable === undefined || event.kind !== EventKind.message) return event;
  let first = event;
  world.schedule.each((other) => {
    if (other.at >= first.at || other.actor !== event.actor || !mayHappen(world, other)) return;
    if (eventIdentity(world, other) === eventIdentity(world, event)) first = other;
  });
  return first;
}

export function actorName(world: World, actor: number): string {
  if (actor < 0) return 'script';
  return world.nodeIds[actor] ?? world.clients[actor - world.nodeIds.length]?.id ?? `a${actor}`;
}

function contentType(event: PendingEvent): string {
  const { payload } = event;
  switch (event.kind) {
    case EventKind.request:
      return (payload as Request).command.type;
    case EventKind.response: {
      const { response } = payload as Answer;
      return response.type === 'ok' ? 'ok' : response.code;
    }
    case EventKind.fault:
      return (payload as FaultAction).kind;
    default:
      return (payload as AnyMessage).type;
  }
}

/** The part of a label that follows the stem. */
export function contentWords(protocol: AnyProtocol, event: PendingEvent): string {
  const { payload } = event;
  switch (event.kind) {
    case EventKind.message:
      return describeMessage(protocol, payload as AnyMessage);
    case EventKind.request: {
      const { sequence, command, attempt } = payload as Request;
      const retry = attempt > 1 ? ` attempt=${attempt}` : '';
      return `seq=${sequence} ${scalars(command)}${retry}`.trimEnd();
    }
    case EventKind.response: {
      const { sequence, response } = payload as Answer;
      const value = response.type === 'ok' ? response.value : response.hint;
      const shown = value === undefined || value === null ? '' : ` ${exactText(value)}`;
      return `seq=${sequence}${shown}`;
    }
    case EventKind.fault:
      return scalars(payload as FaultAction);
    default:
      return '';
  }
}

function scalars(value: object): string {
  const words: string[] = [];
  for (const field of Object.keys(value)) {
    const content = (value as Readonly<Record<string, unknown>>)[field];
    if (field === 'type' || field === 'kind' || content === undefined) continue;
    const shown = scalar(content);
    if (shown !== null) words.push(`${field}=${shown}`);
  }
  return words.join(' ');
}

/** A scalar or an array as text. Null for objects, which would be too long. */
function scalar(content: unknown): string | null {
  if (typeof content === 'string') return content;
  if (typeof content === 'number') return `${content}`;
  if (typeof content === 'object' && content !== null && !Array.isArray(content)) return null;
  return exactText(content).replaceAll('"', '');
}
