/**
 * Streams, as a connection looks to a program: what one end sends arrives at the other once and in
 * order. A cut holds it up until the cut ends, a machine without power until it runs again; a
 * machine that has only lost its process refuses it.
 */
import { EventKind, type PendingEvent } from '../event.ts';
import type { AnyMessage, StreamPart } from '../protocol.ts';
import type { World } from '../world-interface.ts';

/** What an event carries of a stream; null: it is no part of any. */
export function streamOf({ kind, payload }: Pick<PendingEvent, 'kind' | 'payload'>) {
  return kind === EventKind.message ? ((payload as AnyMessage).stream ?? null) : null;
}

/** A message or an answer that is no part of a stream. */
export function isWhole(event: PendingEvent): boolean {
  const { kind } = event;
  return kind === EventKind.response || (kind === EventKind.message && streamOf(event) === null);
}

/** Whether two messages are parts of one direction of one stream. */
export function isSameWay({ stream: one }: AnyMessage, { stream: other }: AnyMessage): boolean {
  return one !== undefined && one.key === other?.key && one.up === other.up;
}

/** What is on its way from one node to another in the direction of this part, the oldest first. */
export function partsUnderWay(
  world: World,
  from: number,
  to: number,
  part: AnyMessage,
): PendingEvent[] {
  const parts: PendingEvent[] = [];
  world.schedule.each((event) => {
    if (event.actor !== to || event.from !== from || event.kind !== EventKind.message) return;
    if (isSameWay(part, event.payload as AnyMessage)) parts.push(event);
  });
  return parts.sort((a, b) => a.id - b.id);
}

/** What was sent before this part in its direction and has not arrived. */
export function partsBefore(world: World, { from, actor, id, payload }: PendingEvent) {
  const underWay = partsUnderWay(world, from, actor, payload as AnyMessage);
  return underWay.filter((event) => event.id < id);
}

/** Takes off its way what was sent before this part and has not arrived: it comes along. */
export function takeEarlier(world: World, part: PendingEvent): AnyMessage[] {
  const earlier = partsBefore(world, part);
  for (const event of earlier) world.schedule.remove(event);
  return earlier.map((event) => event.payload as AnyMessage);
}

/** What is on its way in a stream is lost, either way. */
export function removeParts(world: World, key: string): void {
  const lost: PendingEvent[] = [];
  world.schedule.each((event) => {
    if (streamOf(event)?.key === key) lost.push(event);
  });
  for (const event of lost) {
    const node = world.own(event.actor);
    if (node.held.includes(event.slot)) {
      node.held = node.held.filter((slot) => slot !== event.slot);
      world.schedule.removeAside(event);
    } else {
      world.schedule.remove(event);
    }
  }
  world.heldParts = world.heldParts.filter(({ payload }) => payload.stream?.key !== key);
}

/** Nobody is there to take the part: the machine says so, as a kernel does. */
export function refuse(world: World, { actor, from }: PendingEvent, stream: StreamPart): void {
  if (stream.reset === true) return;
  world.transmit(EventKind.message, actor, from, resetOf(stream.key, !stream.up));
}

/** What ends a stream at once; `up`: in the name of the end that connected. */
export function resetOf(key: string, up: boolean): AnyMessage {
  return { type: 'Reset', stream: { key, up, reset: true } };
}

/** Whether the machine of a process that is gone will answer this. */
export function isRefused(world: World, event: PendingEvent): boolean {
  const node = world.nodes[event.actor];
  if (node?.status !== 'down' || !node.hasPower) return false;
  const stream = streamOf(event);
  return stream !== null && stream.reset !== true;
}
