/**
 * A cluster at one moment: nodes, clients, network, disks, pending events and monitors. It lists
 * the possible next events, performs them, and can be forked. It makes no choices itself.
 */
import { stateCopyOf } from './copies.ts';
import { ensure, latestBug, throwBugSince } from './simulator-bug.ts';
import type { Adversary, WorldConfig } from './world-interface.ts';
import { assert, AssertionError, ModuleError } from './assert.ts';
import { merged } from './clone.ts';
import { ClientActions } from './nodes/client-effects.ts';
import { forkClients, type ClientsConfig } from './nodes/clients.ts';
import type { Counters, Director, World as WorldInterface } from './world-interface.ts';
import { dispatch, threwOn } from './nodes/dispatch.ts';
import { createStreams, Draws } from './choices/draws.ts';
import { NodeActions } from './nodes/effects.ts';
import { clientName, EventKind, nodeName } from './event.ts';
import type { FaultAction, HeldPart, Payload, PendingEvent } from './event.ts';
import { noteHit } from './hits.ts';
import { advanceStartup, startClients, startNode } from './nodes/start.ts';
import { waitsFor } from './choices/may-happen.ts';
import { createWatchers, forkWatchers, unjudgedBy } from './monitor.ts';
import type { Finding, Violation, Watcher } from './monitor.ts';
import { dropOvertaken } from './network/link-order.ts';
import { Network } from './network/network.ts';
import { Inboxes } from './nodes/inboxes.ts';
import { NodeRuntime, timerId, type ClientRuntime, type Timers } from './nodes/node.ts';
import type { AnyProtocol, LogEvent, NodeId } from './protocol.ts';
import { signatureCheck } from './nodes/signatures.ts';
import { isTimer, PendingEvents } from './pending-events.ts';
import { NotSimulatedError, takeSteps } from './steps.ts';
import type { Strategy } from './choices/strategy.ts';
import { isWorthWatching, StormWatch } from './network/storm.ts';
import { Transport } from './network/transport.ts';
import { checkAfterEvent, checkAtEnd, checkAtStart } from './check-invariants.ts';
import { changedNodeSince, statusCodesOf } from './check-invariants.ts';
import type { NodeView, Observer } from './view.ts';
import { endsWithSkip, isWithholding, LOOK_US } from './choices/withheld.ts';
import { nothingUsed } from './stated-bounds.ts';

export type World = WorldInterface;

class Cluster implements World {
  readonly config: WorldConfig;
  readonly protocol: AnyProtocol;
  readonly options: unknown;
  readonly keepsOrder: boolean;
  readonly nodeIds: readonly NodeId[];
  sender = -1;
  caller = -1;
  readonly actorIndex: ReadonlyMap<string, number>;
  now = 0;
  isStarting: boolean;
  readyAt = 0;
  eventIndex = -1;
  isEventLate = false;
  nodes: NodeRuntime[];
  clients: ClientRuntime[] = [];
  schedule: PendingEvents;
  readonly inboxes: Inboxes | undefined;
  network: Network;
  clientsConfig: ClientsConfig | null;
  director: Director | null;
  readonly driver: World['driver'];
  readonly shows: World['shows'];
  hasDeciderStopped = false;
  decisionsSoFar: World['decisionsSoFar'] = undefined;
  adversary: Adversary | null = null;
  lastFaultAt = 0;
  struck: World['struck'] = null;
  hits: World['hits'] = undefined;
  spans: World['spans'] = [];
  exits: World['exits'] = null;
  noted: World['noted'] = null;
  lastFault: FaultAction | null = null;
  lastScripted = -1;
  withheldAt: World['withheldAt'] = -1;
  excused: World['excused'] = undefined;
  outcomes: World['outcomes'] = undefined;
  lookouts: readonly Watcher[] | undefined;
  looksForStall = false;
  nextLookAt = LOOK_US;
  heldParts: readonly HeldPart[] = [];
  observer: Observer | null;
  counters: Counters = { events: 0, sent: 0, dropped: 0, byKind: new Int32Array(8) };
  usage = nothingUsed;
  isBeyondBounds = false;
  draws: Draws;
  watchers: readonly Watcher[] = [];
  violation: Violation | null = null;
  known: World['known'] = undefined;
  thrown: unknown = null;
  token: object = {};
  readonly isSigned = signatureCheck(this);
  readonly nodeActions: NodeActions;
  private readonly clientActions: ClientActions;
  private readonly transport: Transport;
  private latestEventAt = 0;
  private storm: StormWatch | null = null;

  /** `parent`: see `fork`. */
  constructor(
    config: WorldConfig,
    strategy: Strategy,
    observer: Observer | null = null,
    parent: World | null = null,
  ) {
    this.config = config;
    this.observer = observer;
    this.protocol = config.protocol;
    this.options = config.options;
    this.isStarting = parent?.isStarting ?? config.startup !== undefined;
    this.driver = (parent ?? config).driver?.fork();
    this.shows = (parent ?? config).shows?.fork();
    const { messageCostUs: costUs = 0 } = config;
    this.inboxes = parent?.inboxes?.fork() ?? (costUs > 0 ? new Inboxes(costUs) : undefined);
    this.keepsOrder = config.network.fifo;
    this.nodeActions = new NodeActions(this);
    this.clientActions = new ClientActions(this);
    this.transport = new Transport(this);
    if (parent === null) {
      const clients = config.clients?.count ?? 0;
      // Frozen, so that states share it instead of copying it.
      const nameOf = (_: unknown, i: number) => config.hosts?.[i] ?? nodeName(i);
      this.nodeIds = Object.freeze(Array.from({ length: config.nodes }, nameOf));
      const names = [...this.nodeIds, ...Array.from({ length: clients }, (_, i) => clientName(i))];
      this.actorIndex = new Map(names.map((name, i) => [name, i]));
      const linkSeed = this.isStarting ? config.startSeed?.(config.seed) : undefined;
      this.draws = new Draws(createStreams(config.seed, names.length, linkSeed), strategy);
      this.nodes = this.nodeIds.map((id, i) => new NodeRuntime(id, i, this.token));
      this.schedule = new PendingEvents();
      this.network = new Network(config.network);
      this.clientsConfig = config.clients;
      this.director = config.director?.fork() ?? null;
      this.begin();
    } else {
      this.nodeIds = parent.nodeIds;
      this.actorIndex = parent.actorIndex;
      this.now = parent.now;
      this.latestEventAt = (parent as Cluster).latestEventAt;
      this.isEventLate = parent.isEventLate === true;
      this.readyAt = parent.readyAt;
      this.eventIndex = parent.eventIndex;
      this.nodes = parent.nodes.slice();
      this.clients = parent.clients.slice();
      this.schedule = parent.schedule.fork();
      this.network = parent.network.fork();
      this.clientsConfig = forkClients(parent.clientsConfig);
      this.director = parent.director?.fork() ?? null;
      this.adversary = parent.adversary?.fork() ?? null;
      this.lastFaultAt = parent.lastFaultAt;
      this.lastScripted = parent.lastScripted;
      ({ lastFault: this.lastFault, struck: this.struck, exits: this.exits } = parent);
      this.hits = parent.hits;
      this.spans = parent.spans;
      this.withheldAt = parent.withheldAt;
      this.excused = parent.excused;
      this.outcomes = parent.outcomes;
      this.noted = parent.noted;
      this.lookouts = parent.lookouts && forkWatchers(parent.lookouts);
      this.looksForStall = parent.looksForStall === true;
      this.nextLookAt = parent.nextLookAt;
      this.heldParts = parent.heldParts;
      this.usage = parent.usage;
      this.isBeyondBounds = parent.isBeyondBounds;
      this.hasDeciderStopped = parent.hasDeciderStopped === true;
      this.decisionsSoFar = parent.decisionsSoFar;
      this.counters = merged(parent.counters, { byKind: parent.counters.byKind.slice() });
      this.draws = parent.draws.fork(strategy);
      this.watchers = forkWatchers(parent.watchers);
      this.violation = parent.violation;
      this.known = parent.known;
      this.storm = (parent as Cluster).storm?.fork() ?? null;
    }
  }

  get faultsPending(): number {
    if (this.isStarting) return 1;
    const isExcused = this.usage.isStranded || this.network.held.length > 0;
    const ignored = this.looksForStall ? (this.director?.lasting ?? 0) : 0;
    return (this.director?.pending ?? 0) - ignored + (isExcused ? 1 : 0);
  }

  isByzantine(node: number): boolean {
    return this.adversary !== null && this.adversary.isByzantine(node);
  }

  get correctNodes(): readonly NodeView[] {
    return this.adversary === null
      ? this.nodes
      : this.nodes.filter(({ index }) => !this.isByzantine(index));
  }

  get actors(): number {
    return this.actorIndex.size;
  }

  own(index: number): NodeRuntime {
    let node = this.nodes[index] as NodeRuntime;
    if (node.owner !== this.token) {
      node = node.fork(this.token, stateCopyOf(this.protocol));
      this.nodes[index] = node;
    }
    return node;
  }

  ownClient(index: number): ClientRuntime {
    let client = this.clients[index] as ClientRuntime;
    if (client.owner !== this.token) {
      client = client.fork(this.token, stateCopyOf(this.protocol));
      this.clients[index] = client;
    }
    return client;
  }

  isArmed(event: PendingEvent): boolean {
    const node = this.nodes[event.actor];
    if (node?.status === 'paused') return false;
    const timers = node?.timers ?? this.clients[event.actor - this.nodes.length]?.timers;
    const timer = timers?.get(timerId(event.name, event.key));
    return timer !== undefined && timer.armed && timer.slot === event.slot;
  }

  next(): PendingEvent | null {
    const { schedule, nodes } = this;
    for (;;) {
      const event = schedule.peek();
      if (event === null) return null;
      if (isTimer(event)) {
        const timer = this.timersOf(event).get(timerId(event.name, event.key));
        if (!schedule.revisit(event, timer)) continue;
      } else {
        // The queue drops fractions of a microsecond.
        ensure(event.at < schedule.nextTime + 1, 'no event is due before its time');
      }
      const node = event.actor < 0 ? undefined : nodes[event.actor];
      if (this.inboxes?.enqueue(schedule, event, node) === true) continue;
      if (node === undefined || !waitsFor(node, event, this.protocol.kernel)) return event;
      if (node.status === 'paused') noteHit(this, 'wait', node.id);
      this.own(event.actor).held.push(schedule.setAside());
    }
  }

  nextTime(): number {
    return this.next() === null ? Infinity : Math.max(this.now, this.schedule.nextTime);
  }

  perform(pending: PendingEvent): Violation | null {
    assert(this.violation === null, 'a run ends at its first violation');
    if (this.storm !== null) this.storm.before(this, pending);
    else if (isWorthWatching(this)) this.storm = new StormWatch();
    const event = this.take(pending);
    this.advanceTo(event);
    this.eventIndex++;
    this.sender = event.kind === EventKind.message ? event.from : -1;
    const isCall = event.kind === EventKind.request || event.kind === EventKind.response;
    this.caller = isCall ? event.from : -1;
    this.counters.events++;
    (this.counters.byKind[event.kind] as number)++;
    this.observer?.beforeEvent?.(event);
    // Only now, because a recorder has to see which of several equal messages this one is.
    if (this.keepsOrder && !isTimer(event)) dropOvertaken(this.schedule, event);
    if (this.now >= this.nextLookAt) {
      this.nextLookAt = this.now + LOOK_US;
      this.schedule.noteTime(this.now);
      if (isWithholding(this, event)) this.lastFaultAt = this.withheldAt = this.now;
    }
    if (event.kind === EventKind.fault) this.strike(event);
    else {
      const threw = this.handle(event);
      if (event.kind === EventKind.message) this.adversary?.arrived?.(this, event);
      this.driver?.afterEvent(this, event);
      checkAfterEvent(this, event, event.actor, threw);
    }
    if (this.isStarting) advanceStartup(this);
    else if (this.violation === null) this.director?.afterEvent(this, event.actor);
    // Only now has the director counted this fault.
    if (event.kind === EventKind.fault) this.driver?.afterEvent(this, event);
    this.shows?.afterEvent(this, event.actor);
    this.observer?.afterEvent(this, { index: this.eventIndex, at: this.now, event });
    return this.violation;
  }

  finish(isTimeUp = false): Violation | null {
    if (endsWithSkip(this, this.latestEventAt)) this.lastFaultAt = this.now;
    return checkAtEnd(this, isTimeUp);
  }

  get unjudged(): readonly string[] {
    const open = this.watchers.flatMap(unjudgedBy);
    const all = this.excused === undefined ? open : [...new Set([...open, ...this.excused])];
    // A search may have decided a check on a copy of this world.
    const decided = this.outcomes?.filter(({ outcome }) => outcome === 'decided');
    return decided ? all.filter((id) => !decided.some((one) => one.invariant === id)) : all;
  }

  fork(strategy: Strategy = this.draws.strategy): World {
    const copy = new Cluster(this.config, strategy, null, this);
    // Neither world owns the shared parts any more: both copy before they change.
    this.token = {};
    return copy;
  }

  transmit(kind: EventKind, from: number, to: number, payload: Payload): void {
    this.transport.transmit(kind, from, to, payload);
  }

  scheduleFault(at: number, action: FaultAction): PendingEvent {
    return this.schedule.add(EventKind.fault, at, -1, -1, action, '', '', this.eventIndex);
  }

  log(node: number, event: LogEvent): void {
    this.observer?.onLog?.(node, event);
  }

  start(index: number): void {
    startNode(this, index, this.nodeActions);
  }

  private begin(): void {
    this.adversary = this.config.adversary?.fork() ?? null;
    this.adversary?.begin(this);
    if (!this.isStarting) this.director?.begin(this);
    let next = 0;
    takeSteps(this.protocol, () => {
      if (next < this.nodes.length) this.start(next);
      else this.afterStarts();
      return next++ < this.nodes.length;
    });
    if (this.isStarting) advanceStartup(this);
  }

  /** It is a step, or each call of a user's function would start a time limit of its own. */
  private afterStarts(): void {
    startClients(this, this.clientActions);
    this.watchers = createWatchers(this.config.invariants, this);
    checkAtStart(this);
    this.shows?.afterEvent(this, -1);
  }

  /** Removes an event from the schedule. A timer event gets its current deadline and cause. */
  private take(pending: PendingEvent): PendingEvent {
    const { schedule } = this;
    assert(schedule.has(pending), 'only a pending event can happen');
    if (!isTimer(pending)) {
      schedule.remove(pending);
      return pending;
    }
    const owner = pending.actor < this.nodes.length ? this.own(pending.actor) : null;
    const timers = (owner ?? this.ownClient(pending.actor - this.nodes.length)).timers;
    const timer = timers.get(timerId(pending.name, pending.key));
    assert(timer !== undefined && timer.armed, 'only an armed timer can fire');
    const event = schedule.timerEvent(timer);
    schedule.remove(event);
    timer.slot = -1;
    timer.armed = false;
    return event;
  }

  /** Sets the time at which the event's handler runs. */
  private advanceTo(event: PendingEvent): void {
    const before = this.now;
    if (event.at > before) this.now = event.at;
    if (this.inboxes) this.now = this.inboxes.finish(event, this.nodes[event.actor], this.now);
    this.isEventLate = before > this.latestEventAt && before > event.at && before === this.now;
    this.latestEventAt = this.now;
  }

  private timersOf(event: PendingEvent): Timers {
    const { length } = this.nodes;
    if (event.actor < length) return this.own(event.actor).timers;
    return this.ownClient(event.actor - length).timers;
  }

  private strike(fault: PendingEvent): void {
    const incarnations = statusCodesOf(this.nodes);
    const threw = this.handle(fault);
    this.transport.retry();
    checkAfterEvent(this, fault, changedNodeSince(incarnations, this.nodes), threw);
  }

  /** Calls the handler; returns what it threw, if it threw. */
  private handle(event: PendingEvent): Finding | null {
    const mark = latestBug();
    try {
      dispatch(this, event, this.nodeActions, this.clientActions);
      return null;
    } catch (error) {
      // Byzantine nodes can invalidate a protocol's own assertions.
      if (error instanceof AssertionError && this.adversary === null) throw error;
      // An error outside the handlers is not the node's behaviour. `start` counts as a handler.
      const isMistake = error instanceof ModuleError && error.what !== 'start';
      // After a lie, an error in the user's function counts like one in the class.
      const isAfterLie = this.adversary?.threw?.(this, event.actor) === true;
      if (isMistake && !isAfterLie) throw error;
      if (error instanceof NotSimulatedError) throw StormWatch.explained(this, error, event);
      // An exception at a Byzantine node is not a violation.
      if (this.isByzantine(event.actor)) return null;
      this.thrown = error;
      return threwOn(this, event, error);
    } finally {
      throwBugSince(mark);
    }
  }
}

/** Creates a simulated cluster in its initial state. `run` executes its events. */
export const World: new (
  config: WorldConfig,
  strategy: Strategy,
  observer?: Observer | null,
  parent?: World | null,
) => World = Cluster;
