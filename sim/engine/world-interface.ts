/** The interfaces of a world, its configuration and its directors. world.ts implements them. */
import type { LieDoubt } from './check-outcome.ts';
import type { Hit } from './hits.ts';
import type { DecisionsSoFar } from './nodes/decisions-so-far.ts';
import type { KnownEntry, KnownInRun } from './known.ts';
import type { ClientsConfig } from './nodes/clients.ts';
import type { DiskConfig } from './nodes/disk.ts';
import type { Inboxes } from './nodes/inboxes.ts';
import type { EventKind, FaultAction, HeldPart, Payload, PendingEvent, Struck } from './event.ts';
import type { Finding, Invariant, Violation, Watcher } from './monitor.ts';
import type { CheckNote } from './check-outcome.ts';
import type { Network, NetworkConfig } from './network/network.ts';
import type { AnyProtocol, LogEvent, NodeId, Plain, Signature } from './protocol.ts';
import type { Draws } from './choices/draws.ts';
import type { Strategy } from './choices/strategy.ts';
import type { ClientRuntime, NodeRuntime } from './nodes/node.ts';
import type { PendingEvents } from './pending-events.ts';
import type { Observer, WorldView } from './view.ts';
import type { BoundsUsage, StatedBounds } from './stated-bounds.ts';
import type { NotedFacts } from './nodes/noted-facts.ts';

export interface World extends WorldView {
  readonly config: WorldConfig;
  /** See network/link-order.ts. */
  readonly keepsOrder: boolean;
  readonly protocol: AnyProtocol;
  readonly options: unknown;
  readonly nodeIds: readonly NodeId[];
  /** The actor whose message the current event delivers; -1 for any other event. */
  readonly sender: number;
  /** The actor whose request or response the current event delivers; -1 for any other event. */
  readonly caller: number;
  readonly actorIndex: ReadonlyMap<string, number>;
  now: number;
  /** Time has passed since the previous event, and the current one was overdue by then. */
  readonly isEventLate?: boolean;
  /** True until `config.startup` says that all nodes are ready. No fault is scheduled before. */
  isStarting: boolean;
  /** When the nodes were ready. The times of faults and the length of the run count from here. */
  readyAt: number;
  eventIndex: number;
  nodes: NodeRuntime[];
  clients: ClientRuntime[];
  schedule: PendingEvents;
  /** Set if messages cost time. */
  readonly inboxes?: Inboxes | undefined;
  network: Network;
  clientsConfig: ClientsConfig | null;
  director: Director | null;
  readonly driver?: Driver | undefined;
  readonly shows?: Shows | undefined;
  /** A node that knew of a decision has crashed, so the states may no longer show any. */
  hasDeciderStopped?: boolean;
  /** Only of a class that shows its decisions. */
  decisionsSoFar?: DecisionsSoFar | undefined;
  /** Null if no node is Byzantine. */
  adversary: Adversary | null;
  lastFaultAt: number;
  /** The latest fault or scripted request, with placeholders such as {leader} unresolved. */
  lastFault: FaultAction | null;
  /** The sequence number of the latest scripted request, or -1. */
  lastScripted: number;
  /** When an event was last found withheld. `lastFaultAt` cannot tell, if a fault came with it. */
  withheldAt?: number | undefined;
  /** The checks whose failure `excusesStall` has excused. They are off until the next fault. */
  excused?: readonly string[] | undefined;
  /** Replaced, never mutated, because forks share it. */
  outcomes?: readonly CheckNote[] | undefined;
  /** See lookouts.ts. */
  lookouts?: readonly Watcher[] | undefined;
  /** While it is set, `faultsPending` leaves out `Director.lasting`. */
  looksForStall?: boolean;
  /** When the next check for withheld events is due; see withheld.ts. */
  nextLookAt: number;
  /** Stream parts that partitions hold back, oldest first; see streams.ts. */
  heldParts: readonly HeldPart[];
  observer: Observer | null;
  counters: Counters;
  /** What the run has used of `config.bounds`. */
  usage: BoundsUsage;
  /** The run has passed its last epoch or request. Only a lack of progress counts from here on. */
  isBeyondBounds: boolean;
  struck: Struck | null;
  hits?: Hit | undefined;
  /** Replaced, never mutated, because forks share it. */
  spans: readonly FaultSpan[];
  known?: KnownInRun | undefined;
  exits?: ExitLog | null | undefined;
  noted?: NotedFacts | null | undefined;
  draws: Draws;
  watchers: readonly Watcher[];
  /** A search has followed this run with a long outage, in which a program gave up. */
  excusedExit?: { readonly message: string; readonly fault: string; readonly afterUs: number };
  violation: Violation | null;
  /** The exception behind the run's violation, kept for its stack. It is not stored in traces. */
  thrown: unknown;
  /** Identifies this world as the owner of what it may change in place. */
  token: object;
  readonly nodeActions: NodeEndings;
  /** The number of actors: nodes, then clients. */
  readonly actors: number;
  /** Returns the node for writing. Copies it first if a fork still shares it. */
  own(index: number): NodeRuntime;
  ownClient(index: number): ClientRuntime;
  /** Whether a timer event stands for an armed timer of a node that is not paused. */
  isArmed(event: PendingEvent): boolean;
  /** The earliest event, in the order of virtual time, or null. Stale timers are cleared away. */
  next(): PendingEvent | null;
  /** When `next()` would happen, in microseconds; Infinity when nothing is pending. */
  nextTime(): number;
  /** Performs a pending event, now or when it is due, whichever is later. */
  perform(pending: PendingEvent): Violation | null;
  /**
   * Calls the monitors' `atStop`, and `atEnd` if the run has reached its end. For a world without
   * `lastsUs`, `isTimeUp` says whether it has.
   */
  finish(isTimeUp?: boolean): Violation | null;
  /** The ids of the invariants that this run has not exercised so far. */
  readonly unjudged: readonly string[];
  /** An independent copy. It draws from `strategy`, if one is given. */
  fork(strategy?: Strategy): World;
  /** Hands a message to the network. `from` and `to` are actors. */
  transmit(kind: EventKind, from: number, to: number, payload: Payload): void;
  scheduleFault(at: number, action: FaultAction): PendingEvent;
  log(node: number, event: LogEvent): void;
  /** Starts a node that is down. */
  start(index: number): void;
}

/** The time for which one fault has an effect; see sim/faults/spans.ts. */
export interface FaultSpan {
  readonly name: string;
  /** The size of the effect, if it has one. */
  readonly amount: number;
  /** Infinity for a fault without a duration. */
  readonly untilUs: number;
  /** Something else has ended the effect before that time. */
  readonly isOver: boolean;
}

/** How a process is ended from outside. */
interface NodeEndings {
  kill(node: NodeRuntime): void;
  losePower(node: NodeRuntime): void;
  /** Returns false if the protocol has no `onStop`. */
  stop(node: NodeRuntime): boolean;
}

/** Watches a world and schedules faults: timelines with conditions, random fault plans. */
export interface Director {
  /** Before the first node starts. `begin` may come only when all are ready. */
  beforeStart?(world: World): void;
  begin(world: World): void;
  /** `actor` is the one that the event happened to; -1 for a fault. */
  afterEvent(world: World, actor: number): void;
  /** Faults that have begun and not ended, or are certain to come. */
  readonly pending: number;
  /** The part of `pending` that stands for faults which stay in force. Default: 0. */
  readonly lasting?: number;
  /** A 32-bit hash of its state. */
  hash(): number;
  fork(): Director;
}

/** All that a `World` is made from. `prepare` of a subject returns one for a seed. */
export interface WorldConfig {
  readonly seed: string;
  readonly protocol: AnyProtocol;
  readonly options: unknown;
  readonly nodes: number;
  /** The names of the nodes. Default: n1, n2, … */
  readonly hosts?: readonly NodeId[];
  readonly clients: ClientsConfig | null;
  readonly network: NetworkConfig;
  readonly disk: DiskConfig;
  /** The time that a node spends on each message or request that it receives. Default: none. */
  readonly messageCostUs?: number;
  /** When random faults end, if there are any. Availability is measured until then. */
  readonly randomFaultsUntilUs?: number;
  readonly invariants: readonly Invariant[];
  /** The ids of invariants that are turned off, although a monitor of others may report them. */
  readonly skipped?: readonly string[];
  /** The ids of the invariants that the scenario asks for by name. The others are defaults. */
  readonly named?: ReadonlySet<string>;
  readonly known?: readonly KnownEntry[];
  /** The id or the code of a warning that ends the run as a violation. */
  readonly stopsAtWarning?: string;
  readonly bounds?: StatedBounds;
  /**
   * The duration in microseconds. A run has ended when no event is due before then. Default: the
   * caller decides.
   */
  readonly lastsUs?: number;
  /** The run's budget. With it, a run whose events grow without bound ends early (`storm.ts`). */
  readonly maxEvents?: number | undefined;
  /** Throws an `EndlessError` if a timed run of the whole duration cannot fit the limits. */
  readonly checkSize?: () => void;
  /** Called at the start and after each event, until it returns true: all nodes are ready. */
  readonly startup?: (world: World) => boolean;
  /** The seed from which the network draws until then, so that runs can share their start. */
  readonly startSeed?: (seed: string) => string;
  /** Microseconds that the run continues after its duration, without load or new faults. */
  readonly quietUs?: number;
  readonly driver?: Driver;
  readonly shows?: Shows;
  /** How long programs get to make progress after the last fault, if the user has set it. */
  readonly recoveryUs?: number;
  /** A shrinker has shortened that time, and will confirm a failure with the whole of it. */
  readonly isWaitShort?: boolean;
  /** By invariant: it is checked only as long as a run of this duration would last. */
  readonly checkedUntil?: Readonly<Record<string, number>>;
  /**
   * Set under a fault model: by node, whether it may be paused. Only such a node may be late in
   * untimed order; see choices/in-time.ts. Default: any event may be late.
   */
  readonly pausable?: readonly boolean[];
  /** Maelstrom's services. Drawn faults spare their links, and so do link faults by default. */
  readonly services?: readonly string[];
  /** A heal leaves destroyed machines down. Default: it puts empty ones in their place. */
  readonly replacesNoMachine?: true;
  /** For programs: the nodes that do this node's work, itself included. Default: a quorum does. */
  readonly peersOf?: (node: NodeId) => readonly NodeId[];
  /**
   * Whether faults explain the failure that this check has just found. If it is given, the checks
   * of progress also watch while faults stay in force. Default: never.
   */
  readonly excusesStall?: ((world: World, invariant: string) => boolean) | undefined;
  /** Performs a fault on a world and returns what it did, with placeholders resolved. */
  readonly performFault: (world: World, action: FaultAction) => FaultAction;
  readonly director: Director | null;
  /** The adversary in its initial state. Default: none. */
  readonly adversary?: Adversary | null;
  /** The initial disk content of each node, or null for empty disks. */
  readonly initialDurable: readonly (object | null)[] | null;
  /** Freezes every message in flight, so that a handler that mutates one throws. */
  readonly careful: boolean;
  /** Messages, requests, replies and options enter and leave a node as copies. */
  readonly copiesMessages?: boolean;
}

/** How far a run has got through what its scenario says that it shows. Each world has its own. */
export interface Shows {
  /** The number of items that have occurred, in their order. */
  readonly reached: number;
  readonly needsNotes: boolean;
  /** A correct node has written a note of this kind. */
  onNote(kind: string): void;
  /** Also called for the initial state. `actor` is -1 if any node may have changed. */
  afterEvent(world: World, actor: number): void;
  fork(): Shows;
}

export interface Counters {
  events: number;
  sent: number;
  dropped: number;
  byKind: Int32Array;
  /** See `work.ts`. */
  programWork?: number;
}

/**
 * Controls the Byzantine nodes. They run the protocol's own code, and faults alter their messages
 * in flight (`sim/faults/byzantine`). Each world has its own adversary.
 */
export interface Adversary {
  /** A lie that a real node may never get, with the warning that replaces a later violation. */
  readonly doubtfulLie?: {
    readonly code: LieDoubt;
    readonly text: string;
  } | null;
  /** A `Warning` about what a lie has done. */
  readonly warning?: (Pick<Finding, 'message' | 'facts'> & { readonly id: string }) | null;
  /** Called when a message has been handled, before the invariants. */
  arrived?(world: World, event: PendingEvent): void;
  /** Called after an exception, before `doubtfulLie` is read. True if a lie may be its cause. */
  threw?(world: World, actor: number): boolean;
  /** Chooses the Byzantine nodes. Called once, before any node starts. */
  begin(world: World): void;
  /** True from the moment a node is marked until the end of the run. */
  isByzantine(node: number): boolean;
  /** Called for every copy of every message, because the adversary sees the whole network. */
  sent(world: World, event: PendingEvent): void;
  /**
   * Whether a signature whose content a lie has left open covers the content with `trueTag`. With
   * `settles`, it covers no other from now on.
   */
  covers?(signature: Signature, trueTag: number, settles: boolean): boolean;
  /** A node has signed something. */
  signed(signature: Signature, payload: Plain): void;
  /** A 32-bit hash of the state that can affect later events. */
  hash(): number;
  fork(): Adversary;
}

/** The exits that processes have made by themselves, latest first. No trace has them. */
export interface ExitLog<Exit = unknown> {
  readonly node: number;
  readonly event: number;
  readonly exit: Exit;
  /** The faults before it. */
  readonly struck: Struck | null;
  readonly before: ExitLog<Exit> | null;
}

/** Lets a node ask about a failure before it takes effect, so that a process can survive it. */
export interface KnownEffects {
  /** Whether any entry of `known` for this invariant says `continue`. */
  mayGoOnAfter?(invariant: string): boolean;
  /** Whether such an entry accepts this failure. If so, the failure is counted. */
  goesOnAfter?(invariant: string, finding: Finding): boolean;
}

export interface ExitEffects {
  noteExit?(exit: unknown): void;
}

/** Makes the requests of clients that run on nodes. Unlike a node, it sees the whole world. */
interface Driver {
  /** After an event at a node, it is called before the monitors. */
  afterEvent(world: World, event: PendingEvent): void;
  /** While this is true, a timed run continues after its duration. */
  isBusy(world: World): boolean;
  fork(): Driver;
}
