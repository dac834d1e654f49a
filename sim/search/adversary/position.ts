/** A light world, and what the adversary remembers of the steps that led to it. */
import { mix, mixString } from '../../engine/index.ts';
import type { AnyMessage, Observation, PendingEvent, Signature } from '../../engine/index.ts';
import { slotsIn } from '../../faults/index.ts';
import { LightWorld, type Envelope, type Origin, type Timer } from '../light/index.ts';
import { weightOfValue } from '../turns/weight.ts';
import { assignments, type Knowledge } from './knowledge.ts';

/** An attempt ends when its messages or its states exceed this size. */
const MOST_BYTES = 2_000_000;
/** Estimates of memory, by which the adversary bounds all that it keeps. */
const VALUE_BYTES = 20;
const OBJECT_BYTES = 48;
/** What a light world takes for each node, apart from its state. */
const NODE_BYTES = 1000;
/** Clients need a world of the engine. */
const CLIENTS_BYTES = 30_000;

export interface Sent extends Envelope {
  readonly turn: number;
}

/** An earlier state of a Byzantine node's own code. Going back to it is a switch to a twin. */
export interface Snapshot {
  readonly node: number;
  readonly state: object | null;
  readonly timers: readonly Timer[];
}

type Fields = Readonly<Record<string, unknown>>;

export class Position {
  readonly knowledge: Knowledge;
  readonly world: LightWorld;
  readonly liarIds: readonly string[];
  turns: number;
  /** What the latest steps have sent, and what has been held back. */
  wave: Sent[];
  held: Sent[];
  /** All messages so far. A broadcast counts once. */
  readonly said: AnyMessage[];
  /** By correct node: the last two messages that it has got from correct nodes. */
  readonly heard: (readonly AnyMessage[])[];
  readonly heardByLiars: Sent[];
  readonly snapshots: Snapshot[];
  /** By correct node: the kind of its last step. */
  readonly lastKinds: number[];
  /** The effects of lies, and the pairs of kinds, since the store has last seen this position. */
  readonly newEffects: number[] = [];
  readonly newPairs: number[] = [];
  /** The cells of conflicts in which the store has last seen it. */
  cells: readonly number[];
  private readonly kinds: number[];
  /** The tags of the signatures in messages so far. One that never left its node is secret. */
  private readonly published: Set<number>;
  /** Only with FIFO links: the undelivered messages between correct nodes, oldest first. */
  private inOrder: readonly Sent[];
  private historyBytes: number;

  private constructor(knowledge: Knowledge, world: LightWorld, parent?: Position) {
    this.knowledge = knowledge;
    this.world = world;
    this.liarIds = parent?.liarIds ?? world.origin.liars.map((node) => world.node(node).id);
    this.turns = parent?.turns ?? 0;
    this.wave = parent?.wave.slice() ?? [];
    this.held = parent?.held.slice() ?? [];
    this.said = parent?.said.slice() ?? [];
    this.heard = parent?.heard.slice() ?? world.nodes.map(() => []);
    this.heardByLiars = parent?.heardByLiars.slice() ?? [];
    this.snapshots = parent?.snapshots.slice() ?? [];
    this.lastKinds = parent?.lastKinds.slice() ?? world.nodes.map(() => 0);
    this.cells = parent?.cells ?? [];
    this.kinds = parent?.kinds.slice() ?? [];
    this.published = new Set(parent?.published);
    this.inOrder = parent?.inOrder ?? [];
    this.historyBytes = parent?.historyBytes ?? 0;
  }

  static initial(knowledge: Knowledge, origin: Origin): Position {
    const position = new Position(knowledge, new LightWorld(origin));
    for (const { message } of origin.messages) position.publishSignedElsewhere(message);
    for (const { index } of origin.nodes) position.noteTimers(index);
    position.collect(null);
    return position;
  }

  fork(): Position {
    return new Position(this.knowledge, this.world.fork(), this);
  }

  /** The memory that a fork would hold on to. A position that is too large is abandoned. */
  measure(): number {
    const { nodes, length } = this.world;
    let bytes = this.historyBytes + length * OBJECT_BYTES;
    if (this.world.clients !== null) bytes += CLIENTS_BYTES;
    // The disk holds a second copy of some of the state.
    for (const { state } of nodes) bytes += NODE_BYTES + 2 * this.read(state);
    return bytes;
  }

  /** Null if the node is down. If `observe` throws, the engine will say so. */
  observe(node: number): Observation | null {
    try {
      return this.world.observe(node);
    } catch {
      this.world.status = 'suspect';
      return null;
    }
  }

  epochOf(node: number): number {
    return this.observe(node)?.epoch ?? 0;
  }

  decidedBy(node: number): number {
    return this.observe(node)?.decided ?? 0;
  }

  /** A lie has no signature of a correct node that this node has not sent. */
  mayUse({ signer, tag }: Signature): boolean {
    return this.liarIds.includes(signer) || this.published.has(tag);
  }

  /**
   * A Byzantine node never signs in a client's place. It would be a client whose writes no history
   * has.
   */
  isOfNode({ signer }: Signature): boolean {
    return this.world.nodeIds.includes(signer);
  }

  /** On a FIFO link, the earlier messages arrive first. */
  deliver(sent: Sent): void {
    if (!this.isOrdered(sent)) return this.arrive(sent);
    const due = this.inOrder
      .slice(0, this.inOrder.indexOf(sent) + 1)
      .filter(({ from, to }) => from === sent.from && to === sent.to);
    this.inOrder = this.inOrder.filter((one) => !due.includes(one));
    for (const one of due) this.arrive(one);
  }

  lie(from: number, to: number, message: AnyMessage): void {
    if (this.said.at(-1) !== message) this.remember(message);
    const before = this.fieldsOf(to);
    this.world.deliver({ kind: 'message', from, to, message, at: 0, cause: this.world.eventIndex });
    this.afterStep(to, before, message.type, message);
  }

  fire(timer: Timer): void {
    const before = this.fieldsOf(timer.node);
    this.world.fire(timer);
    this.afterStep(timer.node, before, timer.name, null);
  }

  request(node: number, command: Origin['commands'][number]): void {
    const before = this.fieldsOf(node);
    this.publish(this.world.request(node, command) ?? {});
    this.afterStep(node, before, 'request', null);
  }

  /** Delivers the request of a client. */
  serve(request: PendingEvent): void {
    const before = this.fieldsOf(request.actor);
    this.publishSignedElsewhere(request.payload ?? {});
    this.world.serve(request);
    this.afterStep(request.actor, before, 'request', null);
  }

  /** A Byzantine node also loses its disk. */
  restart(node: number): void {
    const { world } = this;
    world.crash(node);
    if (world.isByzantine(node)) world.node(node).durable = null;
    world.restart(node);
    // It replaces every field, which would make each restart look like a rare kind of step.
    this.afterStep(node, null, 'restart', null);
  }

  takeSnapshot(node: number): void {
    const { state, timers, copyState } = this.world.node(node);
    this.historyBytes += this.read(state);
    if (this.world.isOver) return;
    this.snapshots.push({ node, state: copyState(state), timers: timers.slice() });
  }

  restore({ node, state, timers }: Snapshot): void {
    const own = this.world.node(node);
    own.state = own.copyState(state);
    own.timers = timers.slice();
  }

  /** Holds back the messages of the wave, from this one on. */
  hold(first = 0): void {
    for (const sent of this.wave.splice(first)) this.held.push(sent);
  }

  /** Removes and returns some of the held messages. */
  takeHeld(isMeant: (sent: Sent) => boolean): Sent[] {
    const taken: Sent[] = [];
    const rest: Sent[] = [];
    for (const sent of this.held) (isMeant(sent) ? taken : rest).push(sent);
    this.held = rest;
    return taken;
  }

  private isOrdered({ from, to }: Sent): boolean {
    const { world } = this;
    return world.origin.world.keepsOrder && !world.isByzantine(from) && !world.isByzantine(to);
  }

  private arrive(sent: Sent): void {
    const { world, heard } = this;
    const { from, to, message } = sent;
    if (world.isByzantine(to)) this.heardByLiars.push(sent);
    else if (!world.isByzantine(from)) heard[to] = [message, heard[to]?.[0] ?? message];
    const before = this.fieldsOf(to);
    world.deliver(sent);
    this.afterStep(to, before, message.type, message);
  }

  /** Null for a Byzantine node, whose steps have no kind. */
  private fieldsOf(node: number): Fields | null {
    return this.world.isByzantine(node) ? null : { ...this.world.node(node).state };
  }

  private afterStep(
    node: number,
    before: Fields | null,
    name: string,
    cause: AnyMessage | null,
  ): void {
    const { world, knowledge } = this;
    if (world.isOver) return;
    knowledge.steps++;
    const sends = this.collect(cause);
    if (before === null) return;
    const writes = assignments(before, world.node(node).state as Fields | null);
    const kind = mix(mixString(writes, name), sends);
    this.lastKinds[node] = kind;
    if (writes === 0 && sends === 0) return;
    knowledge.countKind(kind, this.kinds, this.newPairs);
    this.noteTimers(node);
  }

  private noteTimers(node: number): void {
    const { durations } = this.knowledge;
    for (const { name, at } of this.world.node(node).timers) {
      const duration = at - this.world.now;
      if (duration > (durations.get(name) ?? 0)) durations.set(name, duration);
    }
  }

  /** Moves the world's new messages to the wave, and learns them. Returns a hash of their types. */
  private collect(handled: AnyMessage | null): number {
    const { world } = this;
    const { library, conflicts, dice } = this.knowledge;
    if (world.messages.length === 0) return 0;
    let types = 0;
    for (const { kind, from, to, message, at, cause } of world.messages.splice(0)) {
      const sent = { kind, from, to, message, at, cause, turn: this.turns };
      this.wave.push(sent);
      this.historyBytes += OBJECT_BYTES;
      if (this.isOrdered(sent)) this.inOrder = [...this.inOrder, sent];
      if (this.said.at(-1) === message) continue;
      const bytes = this.remember(message);
      if (world.isOver) break;
      types |= 1 << mixString(0, message.type);
      this.publish(message);
      library.add(from, this.epochOf(from), message, bytes, dice);
      conflicts.learn(message, handled);
    }
    if (this.historyBytes > MOST_BYTES) world.abandon();
    return types;
  }

  private remember(message: AnyMessage): number {
    const bytes = this.read(message);
    this.historyBytes += bytes;
    if (bytes < Infinity) this.said.push(message);
    return bytes;
  }

  private publish(payload: object): void {
    const { signed } = this.world;
    if (signed === null || signed.size === this.published.size) return;
    for (const { signature } of slotsIn(payload)) {
      if (signed.has(signature.tag)) this.published.add(signature.tag);
    }
  }

  /** The light world knows only the signatures that its own steps have made. */
  private publishSignedElsewhere(payload: object): void {
    for (const { signature } of slotsIn(payload)) this.world.signed?.add(signature.tag);
    this.publish(payload);
  }

  private read(value: unknown): number {
    const bytes = VALUE_BYTES * weightOfValue(value, MOST_BYTES / VALUE_BYTES);
    this.knowledge.bytesRead += Math.min(bytes, MOST_BYTES);
    if (bytes === Infinity) this.world.abandon();
    return bytes;
  }
}
