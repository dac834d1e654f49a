/** What a world offers, what it is made from, and who acts on it. Types only: see world.ts. */
import type { ClientsConfig } from './nodes/clients.ts';
import type { DiskConfig } from './nodes/disk.ts';
import type { EventKind, FaultAction, HeldPart, Payload, PendingEvent } from './event.ts';
import type { Invariant, Violation, Watcher } from './monitor.ts';
import type { Network, NetworkConfig } from './network/network.ts';
import type { AnyProtocol, LogEvent, NodeId, Plain, Signature } from './protocol.ts';
import type { Draws } from './choices/draws.ts';
import type { Strategy } from './choices/strategy.ts';
import type { ClientRuntime, NodeRuntime } from './nodes/node.ts';
import type { PendingEvents } from './pending-events.ts';
import type { Observer, WorldView } from './view.ts';

export interface World extends WorldView {
  readonly config: WorldConfig;
  /** See network/link-order.ts. */
  readonly keepsOrder: boolean;
  readonly protocol: AnyProtocol;
  readonly options: unknown;
  readonly nodeIds: readonly NodeId[];
  readonly actorIndex: ReadonlyMap<string, number>;
  now: number;
  /** True until `config.startup` says that all nodes are ready. No fault is scheduled before. */
  isStarting: boolean;
  /** When the nodes were ready. The times of faults and the length of the run count from here. */
  readyAt: number;
  eventIndex: number;
  nodes: NodeRuntime[];
  clients: ClientRuntime[];
  schedule: PendingEvents;
  network: Network;
  clientsConfig: ClientsConfig | null;
  director: Director | null;
  /** Null: nobody lies. */
  adversary: Adversary | null;
  lastFaultAt: number;
  /** The latest fault or scripted request, with placeholders such as {leader} unresolved. */
  lastFault: FaultAction | null;
  /** From this time on an event looks for what is withheld; see withheld.ts. */
  nextLookAt: number;
  /** Parts of streams that cuts hold up, the oldest first; see streams.ts. */
  heldParts: readonly HeldPart[];
  observer: Observer | null;
  counters: Counters;
  struck: Struck | null;
  draws: Draws;
  watchers: readonly Watcher[];
  violation: Violation | null;
  /** What the handler threw whose violation ended the run: for its stack, so it is in no trace. */
  thrown: unknown;
  /** Identifies this world as the owner of what it may change in place. */
  token: object;
  readonly nodeActions: NodeEndings;
  /** The number of actors: nodes, then clients. */
  readonly actors: number;
  /** The node, ready to be changed: copied first when a fork still shares it. */
  own(index: number): NodeRuntime;
  ownClient(index: number): ClientRuntime;
  /** Whether a timer event stands for an armed timer of a node that is not paused. */
  isArmed(event: PendingEvent): boolean;
  /** The earliest event, in the order of virtual time, or null. Stale timers are cleared away. */
  next(): PendingEvent | null;
  /** When `next()` would happen, in microseconds; Infinity when nothing is pending. */
  nextTime(): number;
  /** Lets a pending event happen, now or when it is due, whichever is later. */
  perform(pending: PendingEvent): Violation | null;
  /**
   * Asks the monitors that speak when a run stops; those about its end only if that has come.
   * `isTimeUp` says so of a world whose configuration does not say how long it lasts.
   */
  finish(isTimeUp?: boolean): Violation | null;
  /** The ids of the invariants that this run has not put to the test so far. */
  readonly unjudged: readonly string[];
  /** An independent copy; draws of the copy are asked of `strategy` when one is given. */
  fork(strategy?: Strategy): World;
  /** Hands a message to the network. `from` and `to` are actors. */
  transmit(kind: EventKind, from: number, to: number, payload: Payload): void;
  scheduleFault(at: number, action: FaultAction): PendingEvent;
  log(node: number, event: LogEvent): void;
  /** Starts a node that is down. */
  start(index: number): void;
}

/** How a process is ended from outside. */
interface NodeEndings {
  kill(node: NodeRuntime): void;
  losePower(node: NodeRuntime): void;
  /** False when it knows no such question. */
  stop(node: NodeRuntime): boolean;
}

/** Watches a world and schedules faults: timelines with conditions, random fault plans. */
export interface Director {
  begin(world: World): void;
  /** `actor` is the one that the event happened to; -1 for a fault. */
  afterEvent(world: World, actor: number): void;
  /** Faults that have begun and not ended, or are certain to come. */
  readonly pending: number;
  /** A 32-bit hash of what it remembers. */
  hash(): number;
  fork(): Director;
}

export interface WorldConfig {
  readonly seed: string;
  readonly protocol: AnyProtocol;
  readonly options: unknown;
  readonly nodes: number;
  /** What they are called; left out: n1, n2, … */
  readonly hosts?: readonly NodeId[];
  readonly clients: ClientsConfig | null;
  readonly network: NetworkConfig;
  readonly disk: DiskConfig;
  readonly invariants: readonly Invariant[];
  /**
   * Microseconds: a run has ended when nothing is left to happen up to then. Left out: when whoever
   * runs it says so.
   */
  readonly lastsUs?: number;
  /** Called at the start and after each event, until it returns true: all nodes are ready. */
  readonly startup?: (world: World) => boolean;
  /** Microseconds that the run goes on after its duration, without load or new faults. */
  readonly quietUs?: number;
  /**
   * Set under a fault model: by node, whether it may be paused. Only such a node may be late in
   * untimed order; see choices/in-time.ts. Left out: any event may be late.
   */
  readonly pausable?: readonly boolean[];
  /** Performs a fault on a world and returns what exactly it did (names resolved). */
  readonly performFault: (world: World, action: FaultAction) => FaultAction;
  readonly director: Director | null;
  /** Who may lie, as it is before the run begins; left out: nobody. */
  readonly adversary?: Adversary | null;
  /** What disks hold before the first start, per node; null: nothing. */
  readonly initialDurable: readonly (object | null)[] | null;
  /** Freezes every message on its way, so that a handler that changes one is found out. */
  readonly careful: boolean;
}

/** The faults that have happened, the latest first; forks share the earlier ones. */
interface Struck {
  readonly action: FaultAction;
  /** What it did, with placeholders resolved: it may have hit no node. */
  readonly done: FaultAction;
  readonly before: Struck | null;
}

export interface Counters {
  events: number;
  sent: number;
  dropped: number;
  byKind: Int32Array;
}

/**
 * Nodes that may lie: who they are, what they see. They run the protocol's own code; what they send
 * is altered on its way, by faults (`sim/faults/byzantine`). Each world has its own adversary.
 */
export interface Adversary {
  /** Draws who may lie. Called once, before any node starts. */
  begin(world: World): void;
  /** From the moment it is marked until the end of the run, lying or not. */
  isByzantine(node: number): boolean;
  /** A copy of a message is on its way: everybody's, for an adversary sees the network. */
  sent(world: World, event: PendingEvent): void;
  /** A node has signed something. */
  signed(signature: Signature, payload: Plain): void;
  /** A 32-bit hash of what may change what happens next. */
  hash(): number;
  fork(): Adversary;
}
