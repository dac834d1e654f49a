/** From a handler's send to pending deliveries: asks the network, schedules the copies. */
import { deepFreeze } from '../clone.ts';
import { EventKind, type HeldPart, type Payload, type PendingEvent } from '../event.ts';
import { isOnLink } from './link-order.ts';
import type { Packet } from './network.ts';
import type { AnyMessage } from '../protocol.ts';
import { isSameWay, partsUnderWay } from './streams.ts';
import type { World } from '../world-interface.ts';

/** A part that is still so far off, in microseconds, was held up or has a long way. */
const LATE_US = 100_000;

export class Transport {
  private readonly world: World;
  private readonly packet: MutablePacket;
  private readonly delays: number[] = [];

  constructor(world: World) {
    this.world = world;
    this.packet = new MutablePacket(world);
  }

  /** `from` and `to` are actors. */
  transmit(kind: EventKind, from: number, to: number, payload: Payload): void {
    const { world } = this;
    if (world.config.careful) deepFreeze(payload);
    world.counters.sent++;
    if (kind === EventKind.message && (payload as AnyMessage).stream !== undefined) {
      this.carry({ from, to, payload: payload as AnyMessage, cause: world.eventIndex });
      world.observer?.onSend?.({ from, to, payload, dropped: null });
      return;
    }
    const dropped = world.network.isPlain
      ? this.pass(kind, from, to, payload)
      : this.route(kind, from, to, payload);
    if (dropped !== null) world.counters.dropped++;
    world.observer?.onSend?.({ from, to, payload, dropped });
  }

  /** After a fault: what cuts have held up goes on its way, or waits for the next. */
  retry(): void {
    const { world } = this;
    const { heldParts } = world;
    world.heldParts = [];
    for (const part of heldParts) this.carry(part);
  }

  /** Returns who dropped the message, or null. */
  private route(kind: EventKind, from: number, to: number, payload: Payload): string | null {
    const { world, packet, delays } = this;
    packet.aim(from, to, payload);
    const dropped = world.network.route(packet, world.actors, delays);
    if (delays.length > 1 && kind === EventKind.message && neverDuplicates(world)) {
      delays.length = 1;
    }
    if (delays.length > 1) noteRepeat(world, kind, from, to, payload);
    for (const delay of delays) this.deliver(kind, from, to, payload, delay);
    return dropped;
  }

  /** What `route` comes to in a plain network, with the same draws. */
  private pass(kind: EventKind, from: number, to: number, payload: Payload): string | null {
    const { draws, network, now } = this.world;
    const { lossPpm, latencyUs, spread } = network.config;
    const stream = draws.streams.link(from, to);
    if (lossPpm > 0 && draws.draw(stream, now, 1_000_000) < lossPpm) return 'loss';
    const half = Math.floor((latencyUs * spread) / 1000);
    this.deliver(kind, from, to, payload, latencyUs - half + draws.draw(stream, now, 2 * half + 1));
    return null;
  }

  private deliver(kind: EventKind, from: number, to: number, payload: Payload, afterUs: number) {
    const { world } = this;
    const at = world.now + afterUs;
    const event = world.schedule.add(kind, at, to, from, payload, '', '', world.eventIndex);
    if (world.adversary !== null) world.adversary.sent(world, event);
  }

  private carry(part: HeldPart): void {
    const { world, packet } = this;
    const { from, to, payload, cause } = part;
    packet.aim(from, to, payload);
    const isBehind = world.heldParts.some(
      (other) => other.from === from && isSameWay(payload, other.payload),
    );
    const delay = isBehind ? null : world.network.carry(packet, world.actors);
    if (delay === null) {
      world.heldParts = [...world.heldParts, part];
      return;
    }
    let at = world.now + delay;
    // What follows a part that is late for its loss waits for it: only latencies may be overtaken.
    for (const earlier of partsUnderWay(world, from, to, payload)) {
      if (earlier.at > world.now + LATE_US) at = Math.max(at, earlier.at);
    }
    world.schedule.add(EventKind.message, at, to, from, payload, '', '', cause);
  }
}

function neverDuplicates({ keepsOrder, protocol }: World): boolean {
  return keepsOrder && protocol.strictFifo === true;
}

/**
 * Puts a copy of a message on its way once more: a duplicate, an old packet. Does nothing on a FIFO
 * link, where the copy could arrive after later messages.
 */
export function retransmit(world: World, event: PendingEvent, afterUs: number): void {
  const { kind, actor, from, payload } = event;
  if (world.keepsOrder && isOnLink(event)) return;
  noteRepeat(world, kind, from, actor, payload);
  world.schedule.add(kind, world.now + afterUs, actor, from, payload, '', '', world.eventIndex);
}

function noteRepeat(world: World, kind: EventKind, from: number, to: number, payload: Payload) {
  const index = Math.max(from, to) - world.nodes.length;
  if (kind === EventKind.message || index < 0) return;
  const client = world.ownClient(index);
  client.repeated = Math.max(client.repeated, (payload as { sequence: number }).sequence);
}

/** The one packet that a world shows to its network's rules, filled anew for each message. */
class MutablePacket implements Packet {
  from = 0;
  to = 0;
  payload: Payload = null;
  private stream = 0;
  private readonly world: World;

  constructor(world: World) {
    this.world = world;
  }

  get now(): number {
    return this.world.now;
  }

  aim(from: number, to: number, payload: Payload): void {
    this.from = from;
    this.to = to;
    this.payload = payload;
    this.stream = this.world.draws.streams.link(from, to);
  }

  readonly draw = (bound: number): number =>
    this.world.draws.draw(this.stream, this.world.now, bound);

  latency(): number {
    return this.world.network.drawLatency(this.from, this.to, this.draw);
  }
}
