/**
 * The effects of handlers in a light world. No queue orders its events, but each has the time that
 * the engine would give it. The engine derives `choose` from the time, so it could not otherwise
 * repeat the plan of a protocol that draws or reads its clock.
 */
import { acrossBorder, clone, Disk, EventKind, mix, pick } from '../../engine/index.ts';
import { sentCopiesFor, signAs, valueOf, type SentCopies } from '../../engine/index.ts';
import type { AnyMessage, Clock, Draws, Effects, Network } from '../../engine/index.ts';
import type { NodeRuntime, Plain, Signature, Write, WriteToken } from '../../engine/index.ts';
import type { Outgoing, RequestId, Response } from '../../engine/index.ts';
import type { LightClients } from './clients.ts';
import type { LightNode } from './node.ts';
import type { Origin } from './origin.ts';
import type { Envelope } from './plan.ts';

/** What effects read and change in their world. */
interface Host {
  readonly origin: Origin;
  readonly now: number;
  readonly eventIndex: number;
  readonly length: number;
  readonly draws: Draws;
  readonly network: Network;
  readonly clients: LightClients | null;
  readonly signed: Set<number> | null;
  isByzantine(node: number): boolean;
  post(envelope: Envelope): void;
  abandon(): void;
}

export class LightEffects implements Effects<AnyMessage, string> {
  self = '';
  readonly nodes: readonly string[];
  /** The writes that were durable at once, and that `onPersisted` has not yet seen. */
  readonly written: WriteToken[] = [];
  /** The writes that complete within the current step. Null if they take no time. */
  readonly disk: Disk | null;
  private readonly world: Host;
  /** Null if nodes share their messages. */
  private readonly sent: SentCopies | null;
  private node: LightNode;
  /** The engine does not run a Byzantine node's steps, so they must leave its draws alone. */
  private isLiar = false;
  private liarDraws = 0;
  /** What `persist` writes during `start`. It is filled when the state exists. */
  private first: object | null = null;

  constructor(world: Host, node: LightNode) {
    const { nodeIds, config } = world.origin.world;
    this.world = world;
    this.nodes = nodeIds;
    this.node = node;
    this.sent = sentCopiesFor(config);
    this.disk = config.disk.syncUs > 0 ? new Disk() : null;
  }

  /** Binds the effects to a node. */
  of(node: LightNode): this {
    this.node = node;
    this.self = node.id;
    this.sent?.beginStep();
    this.isLiar = this.world.isByzantine(node.index);
    return this;
  }

  /** Starts the node from what its disk holds. */
  start(): void {
    const { node } = this;
    const { protocol, options, config } = this.world.origin.world;
    this.first = null;
    node.incarnation++;
    node.state = protocol.start(clone(node.durable), acrossBorder(config, options), this);
    if (this.first !== null) Object.assign(this.first, pick(node.state, protocol.durable));
  }

  /** Completes one sync, and sends the messages that have waited for it. */
  sync(disk: Disk): void {
    for (const { token, fields, outbox } of disk.takeSynced()) {
      this.node.durable = fields;
      this.written.push(token);
      for (const outgoing of outbox ?? []) this.transmit(outgoing);
    }
    disk.syncing = disk.writes.length;
    this.node.waitsForDisk = disk.blocked;
  }

  get incarnation(): number {
    return this.node.incarnation;
  }

  get version(): number {
    return this.model.version;
  }

  get runSeed(): string {
    return this.world.origin.world.config.seed;
  }

  now(): number {
    return this.clock.read(this.world.now) / 1000;
  }

  monotonic(): number {
    return this.clock.readMonotonic(this.world.now) / 1000;
  }

  send(receiver: string, given: AnyMessage): void {
    const { world, node } = this;
    const message = this.sent?.of(given) ?? given;
    const to = this.nodes.indexOf(receiver);
    if (to < 0) throw new Error(`there is no node ${receiver}`);
    node.sentAt = world.eventIndex;
    if (this.isLiar) {
      this.post(to, message, 0);
    } else if (node.waitsForDisk) {
      this.disk?.hold({ kind: EventKind.message, to, payload: message });
    } else {
      this.route(to, message);
    }
  }

  setTimer(name: string, atLeastMs: number, atMostMs: number, key = ''): void {
    const { world, node } = this;
    const least = Math.round(atLeastMs * 1000);
    const range = Math.round(atMostMs * 1000) - least;
    if (!(range >= 0)) throw new Error(`the timer ${name} has no duration`);
    const at = world.now + this.clock.duration(least + this.choose(range + 1));
    const cause = world.eventIndex;
    node.disarm(name, key);
    node.timers.push({ kind: 'timer', node: node.index, name, key, at, cause, armed: true });
  }

  cancelTimer(name: string, key = ''): void {
    this.node.disarm(name, key);
  }

  persist(options?: { readonly barrier: boolean }): WriteToken {
    const { node, disk } = this;
    const { copier, world } = this.world.origin;
    const token = node.nextToken++;
    node.wroteAt = this.world.eventIndex;
    const fields = node.state === null ? (this.first ??= {}) : copier(node.state, node.durable);
    if (disk === null || this.isLiar) {
      node.durable = fields;
      if (world.protocol.onPersisted !== undefined) this.written.push(token);
      return token;
    }
    const write: Write = { token, fields, barrier: options?.barrier ?? true, outbox: null };
    disk.write(write);
    disk.syncing ||= 1;
    node.waitsForDisk ||= write.barrier;
    return token;
  }

  choose(bound: number): number {
    const { draws, now, length } = this.world;
    if (this.isLiar) return valueOf(mix(mix(now, length), this.liarDraws++), bound);
    return draws.draw(draws.streams.actor(this.node.index), now, bound);
  }

  sign(payload: Plain): Signature {
    const signature = signAs(this.world.origin.world, this.self, payload);
    this.world.signed?.add(signature.tag);
    return signature;
  }

  verify(signature: Signature, payload: Plain): boolean {
    return this.world.origin.world.isSigned(signature, payload);
  }

  diskRefusal(): null {
    return null;
  }

  exit(): void {
    this.world.abandon();
  }

  respond({ client, sequence }: RequestId, given: Response): void {
    const to = this.world.origin.world.actorIndex.get(client);
    if (to === undefined || this.isLiar) return;
    const response = acrossBorder(this.world.origin.world.config, given);
    const outgoing = { kind: EventKind.response, to, payload: { sequence, response } };
    if (this.node.waitsForDisk) this.disk?.hold(outgoing);
    else this.transmit(outgoing);
  }

  log(): void {}

  private transmit({ kind, to, payload }: Outgoing): void {
    if (kind === EventKind.message) this.route(to, payload as AnyMessage);
    else this.world.clients?.respond(this.node.index, to, payload);
  }

  /** Asks the engine's network whether a message arrives, and when it is due. */
  private route(to: number, payload: AnyMessage): void {
    const { origin, network, draws, now } = this.world;
    const { actors, keepsOrder, protocol } = origin.world;
    const from = this.node.index;
    const draw = (bound: number): number => draws.draw(draws.streams.link(from, to), now, bound);
    const latency = (): number => network.drawLatency(from, to, draw);
    const delays: number[] = [];
    network.route({ from, to, payload, now, draw, latency }, actors, delays);
    const copies = keepsOrder && protocol.strictFifo === true ? delays.slice(0, 1) : delays;
    for (const delay of copies) this.post(to, payload, now + delay);
  }

  private post(to: number, message: AnyMessage, at: number): void {
    const { world, node } = this;
    world.post({ kind: 'message', from: node.index, to, message, at, cause: world.eventIndex });
  }

  private get model(): NodeRuntime {
    return this.world.origin.world.nodes[this.node.index] as NodeRuntime;
  }

  private get clock(): Clock {
    return this.model.clock;
  }
}
