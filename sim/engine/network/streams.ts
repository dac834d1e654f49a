/**
 * Streams model connections: data arrives once and in order. Parts wait during a partition and
 * while the receiving machine has no power. If only the process is down, its machine refuses them.
 */
import { EventKind, type PendingEvent } from '../event.ts';
import type { AnyMessage, StreamPart } from '../protocol.ts';
import type { World } from '../world-interface.ts';
import { streamOf } from './stream-index.ts';

export { streamOf };

/** The timer after which a kernel stops retransmitting. */
export const RETRANSMIT = 'retransmit';

/** Names one direction of a stream. */
export function directionOf({ key, up }: StreamPart): string {
  return `${key}${up ? '>' : '<'}`;
}

/** Whether this is a message or a response outside any stream. */
export function isDatagram(event: PendingEvent): boolean {
  const { kind } = event;
  return kind === EventKind.response || (kind === EventKind.message && streamOf(event) === null);
}

/** Whether two messages are parts of one direction of one stream. */
export function isSameWay({ stream: one }: AnyMessage, { stream: other }: AnyMessage): boolean {
  return one !== undefined && one.key === other?.key && one.up === other.up;
}

/** The parts in flight between two nodes in the direction of `part`, oldest first. */
export function partsUnderWay(
  world: World,
  from: number,
  to: number,
  part: AnyMessage,
): PendingEvent[] {
  if (part.stream === undefined) return [];
  const parts = world.schedule.streams.parts(part.stream);
  return parts.filter((event) => event.actor === to && event.from === from);
}

/** The keys of streams with undelivered parts. They include all that `opener` has just opened. */
export function keysUnderWay(world: World, opener: number): string[] {
  const unsent = world.own(opener).disk.writes.flatMap(({ outbox }) => outbox ?? []);
  return [
    ...world.schedule.streams.upwardKeys(),
    ...world.heldParts.flatMap(({ payload }) => payload.stream?.key ?? []),
    ...unsent.flatMap((outgoing) => streamOf(outgoing)?.key ?? []),
  ];
}

/** The parts in flight that were sent before this one in the same direction. */
export function partsBefore(world: World, { from, actor, id, payload }: PendingEvent) {
  const earlier: PendingEvent[] = [];
  for (const event of world.schedule.streams.parts((payload as AnyMessage).stream as StreamPart)) {
    if (event.id >= id) break;
    if (event.actor === actor && event.from === from) earlier.push(event);
  }
  return earlier;
}

/** Removes and returns the earlier parts, which are delivered together with this one. */
export function takeEarlier(world: World, part: PendingEvent): AnyMessage[] {
  const earlier = partsBefore(world, part);
  for (const event of earlier) world.schedule.remove(event);
  return earlier.map((event) => event.payload as AnyMessage);
}

/** Drops all parts in flight on a stream, in both directions. */
export function removeParts(world: World, key: string): void {
  const lost = [true, false].flatMap((up) => world.schedule.streams.parts({ key, up }));
  for (const event of lost) removePart(world, event);
  world.heldParts = world.heldParts.filter(({ payload }) => payload.stream?.key !== key);
}

/** Removes a pending part, also if it waits for a node that is paused or has no power. */
export function removePart(world: World, event: PendingEvent): void {
  const node = world.own(event.actor);
  if (node.held.includes(event.slot)) {
    node.held = node.held.filter((slot) => slot !== event.slot);
    world.schedule.removeAside(event);
  } else {
    world.schedule.remove(event);
  }
}

/** Lets the kernel reply to a part while the process is down or paused. */
export function answerForProcess(world: World, event: PendingEvent, stream: StreamPart): void {
  const { actor, from, cause } = event;
  const message = event.payload as AnyMessage;
  const { kernel } = world.protocol;
  const { id, state } = world.own(actor);
  const send = (reply: AnyMessage) => world.transmit(EventKind.message, actor, from, reply);
  if (state !== null && kernel?.takes(message) === true) {
    const { reply, queued } = kernel.whilePaused(message, state);
    if (queued)
      world.schedule.add(EventKind.message, world.now, actor, from, queued, '', '', cause);
    send(reply);
    return;
  }
  const report = (code: string) =>
    world.log(actor, { event: 'machine', context: { host: id, rare: { code } } });
  const reply = kernel?.whileDown(message, world.options, id, report) ?? null;
  if (reply === null) refuse(world, event, stream);
  else send(reply);
}

/** No process takes the part, so the kernel resets the connection. */
function refuse(world: World, { actor, from }: PendingEvent, stream: StreamPart): void {
  if (stream.reset === true) return;
  world.transmit(EventKind.message, actor, from, resetOf(stream.key, !stream.up));
}

/** The sender's kernel has timed out, so its held parts in this direction are never sent. */
export function giveUp(world: World, sender: number, direction: string): void {
  world.heldParts = world.heldParts.filter(
    ({ from, payload }) =>
      from !== sender || directionOf(payload.stream as StreamPart) !== direction,
  );
  // A later part that waits for a sync would arrive without those before it.
  for (const write of world.own(sender).disk.writes) {
    if (write.outbox === null) continue;
    write.outbox = write.outbox.filter((outgoing) => {
      const stream = streamOf(outgoing);
      return stream === null || stream.reset === true || directionOf(stream) !== direction;
    });
  }
}

/** A reset of a stream. `up`: it comes from the end that connected. */
export function resetOf(key: string, up: boolean): AnyMessage {
  return { type: 'Reset', stream: { key, up, reset: true } };
}

/** Whether the machine of a dead process will reply to this event. */
export function isRefused(world: World, event: PendingEvent): boolean {
  const node = world.nodes[event.actor];
  if (node?.status !== 'down' || !node.hasPower) return false;
  const stream = streamOf(event);
  return stream !== null && stream.reset !== true;
}
