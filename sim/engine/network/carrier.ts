/** Delivers stream parts: holds them during a partition, and retransmits them as TCP does. */
import { EventKind, type HeldPart } from '../event.ts';
import { disarm } from '../nodes/node.ts';
import type { AnyMessage, StreamPart } from '../protocol.ts';
import type { World } from '../world-interface.ts';
import type { Retransmission } from './kernel.ts';
import type { Packet } from './network.ts';
import { directionOf, RETRANSMIT } from './streams.ts';

/** A part due later than this, in microseconds, was delayed or is on a slow link. */
const LATE_US = 100_000;
/** Linux's TCP_RTO_MAX. */
const LONGEST_INTERVAL_US = 120_000_000;
/** See `backoffUs`. */
const LEAST_CAP_US = 400_000;

type Aim = (from: number, to: number, payload: AnyMessage) => Packet;

const nameOf = ({ payload }: HeldPart) => directionOf(payload.stream as StreamPart);

export class Carrier {
  private readonly world: World;
  private readonly aim: Aim;
  /** The oldest held part of each direction, valid while `indexed` is the world's list. */
  private oldest = new Map<string, HeldPart>();
  private indexed: readonly HeldPart[] | null = null;

  constructor(world: World, aim: Aim) {
    this.world = world;
    this.aim = aim;
  }

  send(part: HeldPart): void {
    const { world } = this;
    const ahead = this.heldAhead(part);
    if (ahead !== undefined && timersOf(world, part)?.isProbe === true) return;
    if (ahead !== undefined && timersOf(world, ahead)?.isProbe !== true) return this.hold(part);
    // With data to send, a kernel stops probing.
    if (ahead !== undefined) {
      world.heldParts = world.heldParts.filter((other) => other !== ahead);
      watch(world, ahead, null);
    }
    if (this.depart(part, 0)) return;
    this.hold(part);
    watchHeld(world, part);
  }

  /** Called after a fault. Sends the held parts that can now get through. */
  retry(): void {
    const { world } = this;
    const isOpen = new Map<string, boolean>();
    world.heldParts = world.heldParts.filter((part) => {
      const name = `${part.from} ${nameOf(part)}`;
      const known = isOpen.get(name);
      const waitUs = known === undefined ? this.backoffUs(part) : 0;
      const hasLeft = known !== false && this.depart(part, waitUs);
      if (hasLeft && known === undefined) watch(world, part, null);
      isOpen.set(name, hasLeft);
      return !hasLeft;
    });
  }

  /** Schedules the part's arrival. Returns false if it cannot get through. */
  private depart(part: HeldPart, waitUs: number): boolean {
    const { world } = this;
    const { from, to, payload, cause } = part;
    if (this.isSilent(part)) return false;
    const delay = world.network.carry(this.aim(from, to, payload), world.actors);
    if (delay === null) return false;
    let at = world.now + waitUs + delay;
    // Later parts wait for a retransmitted one. Only ordinary latencies may be overtaken.
    const earlier = world.schedule.streams.parts(payload.stream as StreamPart).at(-1);
    if (earlier !== undefined && earlier.at > world.now + LATE_US) at = Math.max(at, earlier.at);
    world.schedule.add(EventKind.message, at, to, from, payload, '', '', cause);
    return true;
  }

  /** Whether no acknowledgement would arrive, although no rule blocks this direction. */
  private isSilent(part: HeldPart): boolean {
    const { network, nodes, protocol, actors } = this.world;
    const { from, to, payload } = part;
    if (network.dropped.has((payload.stream as StreamPart).key)) return true;
    if (protocol.kernel === undefined) return false;
    const peer = nodes[to];
    if (peer?.hasPower === false && peer.incarnation >= 0) return true;
    if (network.inForce.length === 0 || timersOf(this.world, part)?.isProbe !== true) return false;
    return network.carry(this.aim(to, from, payload), actors) === null;
  }

  /**
   * The time until the next retransmission. It is capped at a sixth of the run so far, because
   * random faults end at 60 % of a run and correct programs need most of the rest to recover.
   */
  private backoffUs(part: HeldPart): number {
    const { now } = this.world;
    let intervalUs = timersOf(this.world, part)?.firstUs ?? 0;
    if (intervalUs === 0) return 0;
    let nextUs = part.sentAt + intervalUs;
    while (nextUs < now) nextUs += intervalUs = Math.min(2 * intervalUs, LONGEST_INTERVAL_US);
    return Math.min(nextUs - now, Math.max(LEAST_CAP_US, Math.floor(now / 6)));
  }

  private heldAhead(part: HeldPart): HeldPart | undefined {
    const { heldParts } = this.world;
    if (heldParts.length === 0) return undefined;
    if (heldParts !== this.indexed) {
      this.oldest = new Map(
        heldParts.toReversed().map((one) => [`${one.from} ${nameOf(one)}`, one]),
      );
      this.indexed = heldParts;
    }
    return this.oldest.get(`${part.from} ${nameOf(part)}`);
  }

  private hold(part: HeldPart): void {
    const { world } = this;
    const isIndexed = world.heldParts === this.indexed;
    world.heldParts = world.heldParts.concat(part);
    if (!isIndexed) return;
    this.indexed = world.heldParts;
    const name = `${part.from} ${nameOf(part)}`;
    if (!this.oldest.has(name)) this.oldest.set(name, part);
  }
}

/** Starts the time after which the sender gives up on the oldest held part of a direction. */
export function watchHeld(world: World, part: HeldPart): void {
  watch(world, part, timersOf(world, part)?.giveUpUs ?? null);
}

/** Sets the sender's retransmission timeout. Null cancels it. */
function watch(world: World, part: HeldPart, giveUpUs: number | null): void {
  if (world.protocol.kernel === undefined || world.nodes[part.from]?.status === 'down') return;
  const { timers, index } = world.own(part.from);
  if (giveUpUs === null) return disarm(timers, RETRANSMIT, nameOf(part));
  const at = world.now + giveUpUs;
  world.schedule.arm(EventKind.timer, timers, index, RETRANSMIT, nameOf(part), at, part.cause);
}

function timersOf(world: World, { from, payload }: HeldPart): Retransmission | undefined {
  const { protocol, options, nodeIds } = world;
  return protocol.kernel?.retransmission(payload, options, nodeIds[from] as string);
}
