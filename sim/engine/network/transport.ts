/** Turns a handler's send into pending deliveries, as the network's rules decide. */
import { deepFreeze } from '../clone.ts';
import { EventKind, type Payload, type PendingEvent } from '../event.ts';
import { noteHit } from '../hits.ts';
import { Carrier } from './carrier.ts';
import { isOnLink } from './link-order.ts';
import type { HeldMessage, Packet } from './network.ts';
import type { AnyMessage } from '../protocol.ts';
import { leftOf, spend } from '../stated-bounds.ts';
import type { World } from '../world-interface.ts';

export class Transport {
  private readonly world: World;
  private readonly packet: MutablePacket;
  private readonly carrier: Carrier;
  private readonly delays: number[] = [];

  constructor(world: World) {
    this.world = world;
    this.packet = new MutablePacket(world);
    this.carrier = new Carrier(world, (from, to, payload) => this.packet.aim(from, to, payload));
  }

  /** `from` and `to` are actors. */
  transmit(kind: EventKind, from: number, to: number, payload: Payload): void {
    const { world } = this;
    // Frozen parts are not copied, so the receiver of a copy could not change them.
    if (world.config.careful && world.config.copiesMessages !== true) deepFreeze(payload);
    world.counters.sent++;
    if (kind === EventKind.message && (payload as AnyMessage).stream !== undefined) {
      const { eventIndex: cause, now: sentAt } = world;
      this.carrier.send({ from, to, payload: payload as AnyMessage, cause, sentAt });
      world.observer?.onSend?.({ from, to, payload, dropped: null });
      return;
    }
    const rule = world.network.isPlain
      ? this.pass(kind, from, to, payload)
      : this.route(kind, from, to, payload);
    const isLost =
      rule !== null && this.lose({ kind, from, to, payload, cause: world.eventIndex }, rule);
    const dropped = isLost ? rule : null;
    world.observer?.onSend?.({ from, to, payload, dropped });
  }

  /** Called after a fault. Sends the held parts and messages that can now get through. */
  retry(): void {
    const { heldParts, network } = this.world;
    if (heldParts.length > 0) this.carrier.retry();
    if (network.held.length > 0) network.held = network.held.filter((one) => !this.depart(one));
  }

  /** Returns false if the message is late instead: the rule or the bounds allow no loss. */
  private lose(message: HeldMessage, rule: string): boolean {
    const { world } = this;
    if (!world.network.holds(rule) && leftOf(world, 'losses') > 0) {
      world.counters.dropped++;
      return spend(world, 'losses');
    }
    if (!this.depart(message)) world.network.held.push(message);
    return false;
  }

  /** Schedules the message's arrival. Returns false if it cannot get through. */
  private depart({ kind, from, to, payload, cause }: HeldMessage): boolean {
    const { network, actors } = this.world;
    const delay = network.carry(this.packet.aim(from, to, payload), actors);
    if (delay !== null) this.deliver(kind, from, to, payload, delay, cause);
    return delay !== null;
  }

  /** Returns the rule that dropped the message, or null. */
  private route(kind: EventKind, from: number, to: number, payload: Payload): string | null {
    const { world, packet, delays } = this;
    packet.aim(from, to, payload);
    packet.arrivesTwice = takesCopies(world, kind);
    const dropped = world.network.route(packet, world.actors, delays);
    if (delays.length > 1 && kind === EventKind.message && neverDuplicates(world)) {
      delays.length = 1;
    }
    if (delays.length > 1) noteRepeat(world, kind, from, to, payload);
    for (const delay of delays) this.deliver(kind, from, to, payload, delay);
    return dropped;
  }

  /** A fast path for `route` in a plain network. It makes the same draws. */
  private pass(kind: EventKind, from: number, to: number, payload: Payload): string | null {
    const { draws, network, now } = this.world;
    const { lossPpm, latencyUs, spread } = network.config;
    const stream = draws.streams.link(from, to);
    if (lossPpm > 0 && draws.draw(stream, now, 1_000_000) < lossPpm) return 'loss';
    const half = Math.floor((latencyUs * spread) / 1000);
    this.deliver(kind, from, to, payload, latencyUs - half + draws.draw(stream, now, 2 * half + 1));
    return null;
  }

  private deliver(
    kind: EventKind,
    from: number,
    to: number,
    payload: Payload,
    afterUs: number,
    cause = this.world.eventIndex,
  ): void {
    const { world } = this;
    const at = world.now + afterUs;
    const event = world.schedule.add(kind, at, to, from, payload, '', '', cause);
    if (world.adversary !== null) world.adversary.sent(world, event);
  }
}

function neverDuplicates({ keepsOrder, protocol }: World): boolean {
  return keepsOrder && protocol.strictFifo === true;
}

/** Whether the receiver's handler gets a second copy too. */
function takesCopies(world: World, kind: EventKind): boolean {
  if (kind === EventKind.request) return world.protocol.takesRequestsOnce !== true;
  return kind !== EventKind.message || !neverDuplicates(world);
}

/**
 * Sends a duplicate of a message. Does nothing on a FIFO link, where the duplicate could arrive
 * after later messages.
 */
export function retransmit(world: World, event: PendingEvent, afterUs: number): void {
  const { kind, actor, from, payload } = event;
  if (world.keepsOrder && isOnLink(event)) return;
  if (takesCopies(world, kind)) noteHit(world, 'copy', '');
  noteRepeat(world, kind, from, actor, payload);
  world.schedule.add(kind, world.now + afterUs, actor, from, payload, '', '', world.eventIndex);
}

function noteRepeat(world: World, kind: EventKind, from: number, to: number, payload: Payload) {
  const index = Math.max(from, to) - world.nodes.length;
  if (kind === EventKind.message || index < 0) return;
  const client = world.ownClient(index);
  client.repeated = Math.max(client.repeated, (payload as { sequence: number }).sequence);
}

/** The packet that network rules see. One object is reused for all messages. */
class MutablePacket implements Packet {
  from = 0;
  to = 0;
  payload: Payload = null;
  /** A copy of it would reach the receiver's handler. */
  arrivesTwice = false;
  private stream = 0;
  private readonly world: World;

  constructor(world: World) {
    this.world = world;
  }

  get now(): number {
    return this.world.now;
  }

  get isReliable(): boolean {
    const isPart = (this.payload as AnyMessage | null)?.stream !== undefined;
    return isPart || leftOf(this.world, 'losses') <= 0;
  }

  aim(from: number, to: number, payload: Payload): this {
    this.from = from;
    this.to = to;
    this.payload = payload;
    this.arrivesTwice = false;
    this.stream = this.world.draws.streams.link(from, to);
    return this;
  }

  readonly draw = (bound: number): number =>
    this.world.draws.draw(this.stream, this.world.now, bound);

  noteHit(rule: string, isCopy: boolean): void {
    if (!isCopy || this.arrivesTwice) noteHit(this.world, 'rule', rule);
  }

  latency(): number {
    return this.world.network.drawLatency(this.from, this.to, this.draw);
  }
}
