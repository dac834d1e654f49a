/**
 * A world for planning: a protocol's handlers and its safety monitors, without an event queue
 * or tallies. Its caller picks each step. It gives no verdict; see `confirm.ts`.
 */
import { acrossBorder, dueAt, EventKind, forkWatchers, signAs } from '../../engine/index.ts';
import { signatureCheck, uncheckedOf } from '../../engine/index.ts';
import type { AnyProtocol, ClientsConfig, Draws, Network } from '../../engine/index.ts';
import type { Observation, PendingEvent, Request, Watcher, WorldView } from '../../engine/index.ts';
import { LightClients } from './clients.ts';
import { LightEffects } from './effects.ts';
import type { LightNode } from './node.ts';
import type { Budgets, Origin } from './origin.ts';
import { MOST_SYNCS } from './pending.ts';
import type { Envelope, Plan, PlanStep, ScriptedCommand, Timer } from './plan.ts';

/** Exponential backoff would soon exceed the time span that the engine's queue can hold. */
const LONGEST_US = 1_200_000_000;
/** A protocol that floods the network must not fill the memory. */
const MOST_MESSAGES = 20_000;

/** A step that is impossible, or that the budgets do not allow, does nothing. */
export class LightWorld implements WorldView {
  readonly origin: Origin;
  readonly protocol: AnyProtocol;
  readonly options: unknown;
  readonly nodeIds: readonly string[];
  readonly nodes: readonly LightNode[];
  readonly correctNodes: readonly LightNode[];
  readonly clients: LightClients | null;
  readonly clientsConfig: ClientsConfig | null;
  readonly isSigned: WorldView['isSigned'];
  readonly faultsPending = 1;
  readonly draws: Draws;
  readonly network: Network;
  now: number;
  lastFaultAt: number;
  /** As the engine counts: a sync is an event, and a step of a Byzantine node is none. */
  eventIndex: number;
  lastScripted: number;
  /** The node whose message is being delivered, or -1. */
  sender = -1;
  /** Handlers append to it. The caller takes out what it delivers or holds back. */
  readonly messages: Envelope[];
  readonly left: Budgets;
  /** With Byzantine nodes: the tags of the signatures that were made since the origin. */
  readonly signed: Set<number> | null;
  plan: Plan;
  /** The steps since the origin, those of Byzantine nodes included. */
  length: number;
  /** `suspect`: a monitor has reported, or code has thrown. `abandoned`: it has left its bounds. */
  status: 'running' | 'suspect' | 'abandoned';
  private readonly watchers: readonly Watcher[];
  private readonly effects: LightEffects;

  constructor(origin: Origin, parent: LightWorld | null = null) {
    const { world, liars } = origin;
    const { now, lastFaultAt, eventIndex, lastScripted, draws, network } = parent ?? world;
    const { nodes, messages } = parent ?? origin;
    this.origin = origin;
    this.protocol = uncheckedOf(world.protocol);
    this.options = world.options;
    this.nodeIds = world.nodeIds;
    this.isSigned = signatureCheck(world);
    this.nodes = nodes.map((node) => node.fork());
    this.correctNodes =
      liars.length === 0 ? this.nodes : this.nodes.filter(({ index }) => !liars.includes(index));
    this.draws = draws.fork(draws.strategy);
    this.network = network.isPlain ? network : network.fork();
    const clients = parent?.clients?.world ?? origin.clients;
    this.clients = clients && new LightClients(clients, this);
    this.clientsConfig = (this.clients?.world ?? world).clientsConfig;
    this.now = now;
    this.lastFaultAt = lastFaultAt;
    this.eventIndex = eventIndex;
    this.lastScripted = lastScripted;
    this.messages = messages.slice();
    this.left = parent === null ? origin.budgets() : { ...parent.left };
    this.signed = liars.length === 0 ? null : new Set(parent?.signed);
    this.plan = parent?.plan ?? null;
    this.length = parent?.length ?? 0;
    this.status = parent?.status ?? (world.violation === null ? 'running' : 'suspect');
    this.watchers = forkWatchers(parent?.watchers ?? origin.watchers);
    this.effects = new LightEffects(this, this.node(0));
  }

  fork(): LightWorld {
    return new LightWorld(this.origin, this);
  }

  get isOver(): boolean {
    return this.status !== 'running';
  }

  node(index: number): LightNode {
    return this.nodes[index] as LightNode;
  }

  isByzantine(node: number): boolean {
    return this.signed !== null && this.origin.liars.includes(node);
  }

  /** Null if the node is down. */
  observe(node: number): Observation | null {
    const { state } = this.node(node);
    return state === null ? null : this.protocol.observe(state);
  }

  /** On a FIFO link, the caller delivers or loses the earlier messages first. */
  deliver(envelope: Envelope): void {
    const node = this.node(envelope.to);
    const isLie = this.isByzantine(envelope.from);
    const at = isLie ? this.now : envelope.at;
    this.expireLeases(node, at);
    if (this.isOver || node.state === null) return;
    if (isLie && !this.isByzantine(node.index)) this.countFault();
    this.perform(node, envelope, at);
  }

  fire(timer: Timer): void {
    const node = this.node(timer.node);
    this.expireLeases(node, timer.at);
    if (this.isOver || !node.timers.includes(timer)) return;
    node.disarm(timer.name, timer.key);
    this.perform(node, timer, timer.at);
  }

  /** Sends one of the origin's commands. Returns the request, if the node has got it. */
  request(index: number, command: ScriptedCommand): Request | null {
    const node = this.node(index);
    this.expireLeases(node, this.now);
    if (node.state === null || !this.spend('requests')) return null;
    const step = { kind: 'request', node: index, command } as const;
    this.countFault();
    const request = this.requestOf(command);
    // The engine must sign it, even if only a Byzantine node sees it.
    if (this.isByzantine(index)) this.note(step);
    this.perform(node, step, this.now, request);
    return request;
  }

  /** Performs one of the clients' pending events. */
  serve(event: PendingEvent): void {
    const { clients } = this;
    const node = this.nodes[event.actor];
    this.expireLeases(node, event.at);
    if (clients === null || this.isOver) return;
    if (event.kind === EventKind.invoke && !this.spend('requests')) return;
    const step = { kind: 'client', event } as const;
    if (node !== undefined) {
      if (node.state === null) return;
      clients.world.schedule.remove(event);
      return this.perform(node, step, event.at, event.payload as Request);
    }
    this.length++;
    if (!this.advance(step, dueAt(clients.world, event))) return;
    if (clients.perform(event)) this.ask('afterClient');
    else this.status = 'suspect';
  }

  /** The crashes and restarts of Byzantine nodes are free. */
  crash(index: number): void {
    const node = this.node(index);
    if (node.state === null || !(this.isByzantine(index) || this.spend('crashes'))) return;
    this.perform(node, { kind: 'crash', node: index }, this.now);
  }

  restart(index: number): void {
    const node = this.node(index);
    if (node.state !== null || !(this.isByzantine(index) || this.spend('restarts'))) return;
    this.perform(node, { kind: 'restart', node: index }, this.now);
  }

  /** Makes the checks that monitors leave until a run stops. */
  finish(): void {
    if (!this.isOver) this.ask('atStop');
  }

  post(envelope: Envelope): void {
    if (this.messages.length < MOST_MESSAGES) this.messages.push(envelope);
    else this.abandon();
  }

  abandon(): void {
    if (!this.isOver) this.status = 'abandoned';
  }

  private ask(check: 'afterClient' | 'atStop'): void {
    try {
      if (this.watchers.some(({ monitor }) => monitor[check]?.(this))) this.status = 'suspect';
    } catch {
      this.status = 'suspect';
    }
  }

  /** Makes the step the next event, unless it is too late. */
  private advance(step: PlanStep, at: number): boolean {
    if (at > LONGEST_US) this.abandon();
    if (this.isOver) return false;
    this.note(step);
    this.eventIndex++;
    if (at > this.now) this.now = at;
    return true;
  }

  private spend(budget: keyof Budgets): boolean {
    if (this.isOver || this.left[budget] <= 0) return false;
    this.left[budget]--;
    return true;
  }

  private note(step: PlanStep): void {
    this.plan = { step, before: this.plan };
  }

  private countFault(): void {
    this.eventIndex++;
    this.lastFaultAt = this.now;
  }

  private requestOf(command: ScriptedCommand): Request {
    const client = 'script';
    const sequence = Math.max(this.eventIndex, this.lastScripted + 1);
    this.lastScripted = sequence;
    if (this.protocol.signsRequests !== true) return { client, sequence, command, attempt: 1 };
    const signature = signAs(this.origin.world, client, { client, sequence, command });
    this.signed?.add(signature.tag);
    return { client, sequence, command, attempt: 1, signature };
  }

  /** A lease ends before any event that is due later. A client's event has no `node`. */
  private expireLeases(node: LightNode | undefined, at: number): void {
    const { leaseTimers, hasLocalLeases } = this.protocol;
    if (leaseTimers === undefined) return;
    const holders = hasLocalLeases ? [node] : [node, ...this.correctNodes];
    for (let left = this.origin.scope.horizon; left > 0 && !this.isOver; left--) {
      const timers = holders.flatMap((holder) => holder?.timers ?? []);
      const lease = timers.find((one) => one.at < at && leaseTimers.includes(one.name));
      if (lease === undefined) return;
      this.fire(lease);
    }
    this.abandon();
  }

  /** What a Byzantine node's own code does is no part of the plan: only its messages are. */
  private perform(node: LightNode, step: PlanStep, at: number, request?: Request): void {
    const isCorrect = !this.isByzantine(node.index);
    this.length++;
    if (isCorrect && !this.advance(step, at)) return;
    try {
      this.handle(node, step, request);
      this.reportWrites(node);
      if (isCorrect) this.settle(node);
    } catch {
      // The engine decides whose error it is.
      if (isCorrect) this.status = 'suspect';
      this.effects.written.length = 0;
    }
  }

  private handle(node: LightNode, step: PlanStep, request?: Request): void {
    const { protocol } = this;
    const { config } = this.origin.world;
    const effects = this.effects.of(node);
    this.sender = -1;
    const { state } = node;
    if (state === null) return effects.start();
    if (step.kind === 'message') {
      const handler = protocol.onMessage[step.message.type];
      if (handler === undefined) throw new Error(`no handler for ${step.message.type}`);
      this.sender = step.from;
      const sender = this.nodeIds[step.from] as string;
      handler(state, sender, acrossBorder(config, step.message), effects);
    } else if (step.kind === 'timer') {
      const handler = protocol.onTimer[step.name];
      if (handler === undefined) throw new Error(`no handler for the timer ${step.name}`);
      handler(state, effects, step.key);
    } else if (request !== undefined) {
      if (step.kind === 'client' && this.clients?.admits(step.event) === false) return;
      protocol.onRequest(state, acrossBorder(config, request), effects);
    } else {
      node.state = null;
      node.timers = [];
    }
  }

  private reportWrites(node: LightNode): void {
    const { effects } = this;
    const { written } = effects;
    if (written.length === 0) return;
    for (const token of written) this.protocol.onPersisted?.(node.state as object, token, effects);
    written.length = 0;
  }

  /** Checks the node, and completes its writes. */
  private settle(node: LightNode): void {
    const { disk } = this.effects;
    this.check(node);
    if (disk === null || disk.syncing === 0) return;
    for (let syncs = 0; disk.syncing > 0 && !this.isOver; syncs++) {
      if (syncs === MOST_SYNCS) return this.abandon();
      this.now += this.origin.world.config.disk.syncUs;
      this.eventIndex++;
      this.sender = -1;
      this.effects.sync(disk);
      this.reportWrites(node);
      this.check(node);
    }
  }

  private check({ index }: LightNode): void {
    const { watchers } = this;
    const { lastEpoch } = this.origin;
    if (lastEpoch < Infinity && (this.observe(index)?.epoch ?? 0) > lastEpoch) this.abandon();
    for (let i = 0; i < watchers.length && !this.isOver; i++) {
      if ((watchers[i] as Watcher).monitor.afterEvent(this, index) !== null)
        this.status = 'suspect';
    }
  }
}
