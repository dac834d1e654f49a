/** One random walk in a light world, with crashes, slow disks, duplicates and requests. */
import { EventKind, isSimulatorBug } from '../../engine/index.ts';
import type { Rng } from '../rng.ts';
import type { LightClients } from './clients.ts';
import { removeAt } from './node.ts';
import { MOST_SYNCS } from './pending.ts';
import type { Envelope, ScriptedCommand, Sync, Timer } from './plan.ts';
import { noticesWrites } from './slow-writes.ts';
import type { LightWorld } from './world.ts';

interface Style {
  /** Each pending event is equally likely. Otherwise each kind of event has a weight. */
  readonly isUniform: boolean;
  /** The range of the percentage of steps that deliver the newest message. */
  readonly newest: Range;
  /** The range of the percentage of steps that draw another quorum, the only nodes to act. */
  readonly newQuorum: Range;
}

type Range = readonly [least: number, most: number];
const NEVER: Range = [0, 0];

const STYLES: readonly Style[] = [
  // What a list of random choices does.
  { isUniform: true, newest: NEVER, newQuorum: NEVER },
  // Timeouts are rare, so that a protocol with many timers makes progress.
  { isUniform: false, newest: NEVER, newQuorum: NEVER },
  // One exchange runs to its end while older messages wait.
  { isUniform: false, newest: [0, 90], newQuorum: NEVER },
  // Quorums take turns, so safety rests on the nodes that they share.
  { isUniform: false, newest: [30, 90], newQuorum: [10, 50] },
];

/** A round has about ten messages for each timeout. The few faults should last a whole walk. */
const WEIGHTS = {
  delivery: 70,
  timer: 8,
  request: 10,
  client: 25,
  crash: 2,
  messageFault: 2,
  uniform: 10,
};

/** The percentage of draws at which a client may time out. More would leave few answers. */
const IMPATIENT = 15;

/**
 * A write with a barrier silences its node, so a walk that delayed them all would get nowhere. Only
 * this percentage stays pending, and more of those that follow the end of another write.
 */
const SLOW_BARRIERS = 5;
const SLOW_SEQUELS = 50;

/** A draw may pick an event that cannot happen, so a walk gets this many for each step. */
const DRAWS_PER_STEP = 4;

export class Walk {
  /** How often it has listed the clients' events. That costs a step, even if none can happen. */
  clientDraws = 0;
  private readonly world: LightWorld;
  private readonly rng: Rng;
  private readonly quorum: number;
  private readonly isUniform: boolean;
  private readonly newest: number;
  private readonly newQuorum: number;
  /** By node: whether it may act and be heard. */
  private readonly isActive: boolean[];
  /** The syncs that stay pending although their nodes wait for them. */
  private readonly delayed: Sync[] = [];

  constructor(world: LightWorld, rng: Rng, quorum: number) {
    const style = STYLES[rng.below(STYLES.length)] as Style;
    this.world = world;
    this.rng = rng;
    this.quorum = quorum;
    this.isUniform = style.isUniform;
    this.newest = this.within(style.newest);
    this.newQuorum = this.within(style.newQuorum);
    this.isActive = world.nodes.map(() => true);
  }

  /** Goes on to the horizon, or until the world is over or nothing is pending. */
  run(): void {
    try {
      this.takeSteps();
    } catch (error) {
      if (isSimulatorBug(error)) throw error;
      // `observe` or a client has thrown. It counts only if it does so in the engine.
      this.world.status = 'suspect';
    }
    this.world.finish();
  }

  private takeSteps(): void {
    const { world } = this;
    const { horizon } = world.origin.scope;
    if (noticesWrites(world.origin.world)) world.slowDownDisks();
    if (this.newQuorum > 0) this.drawQuorum();
    for (let draws = DRAWS_PER_STEP * horizon; draws > 0; draws--) {
      if (world.isOver || world.length >= horizon) break;
      if (this.percent(this.newQuorum)) this.drawQuorum();
      const { plan } = world;
      const isNewest = this.percent(this.newest) && this.deliverNewest();
      if (!isNewest && !this.drawStep()) break;
      if (world.syncs.length > 0 && world.plan !== plan) this.hurryBarriers();
    }
  }

  /** Mostly completes the writes for which the last step has made its node wait. */
  private hurryBarriers(): void {
    const { world, delayed } = this;
    const isBarrier = (sync: Sync): boolean =>
      world.node(sync.node).waitsForDisk && !delayed.includes(sync);
    const isSequel = world.plan?.step.kind === 'sync';
    for (let left = MOST_SYNCS; left > 0 && !world.isOver; left--) {
      const sync = world.syncs.find(isBarrier);
      if (sync === undefined) return;
      if (this.percent(isSequel ? SLOW_SEQUELS : SLOW_BARRIERS)) delayed.push(sync);
      else world.complete(sync);
    }
  }

  /** Returns false if nothing is pending. */
  private drawStep(): boolean {
    const { world, rng } = this;
    const { messages, nodes, left, clients } = world;
    const mayRequest = left.requests > 0 && world.origin.commands.length > 0;
    const deliveries = messages.length + world.syncs.length;
    let timers = 0;
    for (let node = 0; node < nodes.length; node++) timers += world.node(node).timers.length;
    if (deliveries + timers === 0 && !mayRequest && clients === null) return false;
    const messageFaults = world.origin.world.keepsOrder ? left.losses : left.repeats;
    const toDelivery = this.weightOf(deliveries, WEIGHTS.delivery);
    const toTimer = toDelivery + this.weightOf(timers, WEIGHTS.timer);
    const toRequest = toTimer + (mayRequest ? WEIGHTS.request : 0);
    const toClient = toRequest + (clients === null ? 0 : WEIGHTS.client);
    const toCrash = toClient + (left.crashes > 0 ? WEIGHTS.crash : 0);
    const total = toCrash + (messageFaults > 0 && messages.length > 0 ? WEIGHTS.messageFault : 0);
    const ticket = rng.below(total);
    if (ticket < toDelivery) this.deliver(rng.below(deliveries));
    else if (ticket < toTimer) this.fire(rng.below(timers));
    else if (ticket < toRequest) this.request(rng.below(nodes.length));
    else if (ticket < toClient) this.serve(clients as LightClients);
    else if (ticket < toCrash) this.crash(rng.below(nodes.length));
    else this.disturb(rng.below(messages.length));
    return true;
  }

  private weightOf(pending: number, ofKind: number): number {
    if (this.isUniform) return WEIGHTS.uniform * pending;
    return pending > 0 ? ofKind : 0;
  }

  private deliverNewest(): boolean {
    const { messages, syncs } = this.world;
    const sync = syncs.findLast(({ node }) => this.isActive[node]);
    for (let place = messages.length - 1; place >= 0; place--) {
      if (sync !== undefined && sync.cause > (messages[place] as Envelope).cause) break;
      if (this.deliver(place)) return true;
    }
    return sync !== undefined && this.complete(sync);
  }

  private complete(sync: Sync): boolean {
    if (this.isActive[sync.node] !== true) return false;
    this.world.complete(sync);
    return true;
  }

  /** `place` counts the messages, and then the syncs. */
  private deliver(place: number): boolean {
    const { world, isActive } = this;
    const { length } = world.messages;
    if (place >= length) return this.complete(world.syncs[place - length] as Sync);
    const { from, to } = world.messages[place] as Envelope;
    if (isActive[from] !== true || isActive[to] !== true) return false;
    world.deliver(this.take(place));
    return true;
  }

  /** On a FIFO link, it takes the oldest message of that link instead. */
  private take(place: number): Envelope {
    const { messages, origin } = this.world;
    return removeAt(messages, origin.world.keepsOrder ? oldestOnLink(messages, place) : place);
  }

  /** `place` counts the timers of all nodes. */
  private fire(place: number): void {
    const { world } = this;
    let node = 0;
    let rest = place;
    while (rest >= world.node(node).timers.length) rest -= world.node(node++).timers.length;
    if (this.isActive[node] !== true || this.hasLastEpoch(node)) return;
    world.fire(world.node(node).timers[rest] as Timer);
  }

  /** See `Scope.maxEpoch`. The world itself keeps a bound that the scenario states. */
  private hasLastEpoch(node: number): boolean {
    const { scope, lastEpoch } = this.world.origin;
    const seen = lastEpoch < Infinity ? null : this.world.observe(node);
    return seen !== null && !seen.leads && seen.epoch >= scope.maxEpoch;
  }

  private request(node: number): void {
    const { world, rng } = this;
    const { commands, isLeaderless } = world.origin;
    if (!isLeaderless && world.observe(node)?.leads !== true) return;
    world.request(node, commands[rng.below(commands.length)] as ScriptedCommand);
  }

  private serve(clients: LightClients): void {
    const { world, rng, isActive } = this;
    this.clientDraws++;
    const isImpatient = this.percent(IMPATIENT);
    const events = clients.pending().filter(({ kind, actor }) => {
      if (kind === EventKind.invoke) return world.left.requests > 0;
      return kind === EventKind.clientTimer ? isImpatient : isActive[actor] !== false;
    });
    const event = events[rng.below(events.length)];
    if (event === undefined) return;
    const isOrdered = clients.world.keepsOrder && event.from >= 0;
    const oldest = events.find(({ from, actor }) => from === event.from && actor === event.actor);
    world.serve(isOrdered ? (oldest ?? event) : event);
  }

  /** A node that is down looks like a slow one, so it restarts at once if the bounds allow that. */
  private crash(node: number): void {
    this.world.crash(node);
    this.world.restart(node);
  }

  /** A FIFO link can only lose a message. On any other, a loss is just a long delay. */
  private disturb(place: number): void {
    const { world } = this;
    if (world.origin.world.keepsOrder) world.lose(this.take(place));
    else world.repeat(world.messages[place] as Envelope);
  }

  /** Selection sampling (Knuth, TAOCP 2, §3.4.2). */
  private drawQuorum(): void {
    const { isActive, rng } = this;
    let wanted = this.quorum;
    for (let node = 0; node < isActive.length; node++) {
      const isChosen = rng.below(isActive.length - node) < wanted;
      isActive[node] = isChosen;
      if (isChosen) wanted--;
    }
  }

  private percent(share: number): boolean {
    return share > 0 && this.rng.below(100) < share;
  }

  private within(range: Range): number {
    return range[0] + this.rng.below(range[1] - range[0] + 1);
  }
}

function oldestOnLink(messages: readonly Envelope[], place: number): number {
  const { from, to } = messages[place] as Envelope;
  return messages.findIndex((other) => other.from === from && other.to === to);
}
