/** The contract between the engine and a protocol. Types only. */
import type { LogView, RaftObservation } from './logs.ts';
import type { AnyMessage } from './message.ts';
import type { Connected, NetworkEffects } from './network/kernel.ts';
import type { NoteKinds, WriteNote } from './notes.ts';

export type { AnyMessage, StreamPart } from './message.ts';
export type { OpenStream } from './network/kernel.ts';

/** The name of a node, such as `n1`. */
export type NodeId = string;
/** The name of a client, such as `c1`. */
export type ClientId = string;

/** Data that can be cloned, hashed, compared and written to a file. */
export type Plain =
  | null
  | boolean
  | number
  | string
  | readonly Plain[]
  | { readonly [field: string]: Plain | undefined };

/**
 * A large value in a node's state that copies itself cheaply, such as a replicated log. The engine
 * never looks inside it. Every other object in a state must be plain data. A frozen object counts
 * as deeply immutable, and is shared instead of copied.
 */
export interface Forkable {
  /** An independent copy; O(1) or close to it. */
  fork(): Forkable;
  /** Changes with the content. A value and an earlier copy of it with this version are equal. */
  readonly version: number;
  /** `lane` (0 or 1) selects one of two independent 32-bit hashes of the content. */
  hash(lane: number): number;
  /** The content as plain data, for traces and display. */
  toPlain(): Plain;
  /**
   * How `toPlain()` differs from that of `earlier`, a fork of the previous value here. Without
   * this method, or if it returns null, a trace compares the whole content after each change.
   */
  plainChangesSince?(earlier: Forkable): readonly PlainChange[] | null;
  /** Damages the stored copy as a failing disk would; `choose(bound)` picks how. */
  damage?(choose: (bound: number) => number): void;
}

/**
 * A field or list item that may have changed: its new `value`, or the changes `inside` it. With
 * neither, the field was removed. Changes come in the order of their keys in the plain data. A list
 * can only grow in this way.
 */
export interface PlainChange {
  readonly key: string | number;
  readonly value?: Plain | undefined;
  readonly inside?: readonly PlainChange[];
}

/**
 * A client's command to the replicated state machine: `get key`, `put key value`, `delete key` or
 * `cas key from to` on a register or map, `append key value`, or `add key by` on a counter.
 */
export interface Command {
  readonly type: string;
  readonly [field: string]: Plain | undefined;
}

/** A disk has no space left, or its device reports errors. */
export type DiskRefusal = 'full' | 'failing';

/** Identifies a request. A retry carries the same id. */
export interface RequestId {
  readonly client: ClientId;
  readonly sequence: number;
}

/** One attempt of a client to have a command executed, as `onRequest` gets it. */
export interface Request extends RequestId {
  readonly command: Command;
  /** 1 for the first attempt. */
  readonly attempt: number;
  /** The client's signature over client, sequence and command, if the protocol signs requests. */
  readonly signature?: Signature | Authenticator;
  /** A scripted request that counts in the clients' history. */
  readonly isInHistory?: true;
}

/**
 * A node's answer to a client. `code` decides whether a client retries. It retries after
 * LEADER_NOT_FOUND, QUORUM_UNREACHABLE, TIMEOUT and NETWORK_PARTITION_HEALING. It gives up after
 * INVALID_TERM, DUPLICATE_REQUEST, PERMANENT_FAILURE and any other code. `hint` names the node to
 * contact next. `provisional` is set if the response may still be undone. Its value is the epoch in
 * which the request ran.
 */
export type Response = { readonly hint?: NodeId; readonly provisional?: number } & (
  | { readonly type: 'ok'; readonly value: Plain }
  | { readonly type: 'error'; readonly code: string }
);

/**
 * A symbolic signature: only the holder of the signer's secret can create a valid tag. It is a type
 * alias, so that it is assignable to `Plain`.
 */
export type Signature = {
  /** The name of a node or a client. */
  readonly signer: string;
  readonly tag: number;
};

/**
 * Message authentication codes, one per receiver. Each is modelled as a signature over the content
 * and the receiver's name.
 */
export type Authenticator = { readonly [receiver: NodeId]: Signature };

/** A structured log event; see docs/commands.md. */
export interface LogEvent {
  readonly level?: 'INFO' | 'WARN';
  readonly event:
    | 'election_started'
    | 'leader_elected'
    | 'log_replicated'
    | 'commit_applied'
    | `partition_${'detected' | 'healed'}`
    | 'message_forged'
    | 'conflict_resolved'
    | 'printed'
    | `sql${'' | '_wait' | '_result' | '_closed'}`
    | 'machine';
  readonly term?: number;
  readonly context?: { readonly [field: string]: Plain };
}

/** Identifies one persist() call within an incarnation of a node. Tokens increase. */
export type WriteToken = number;

/** A handler's only access to the outside world. Valid only during the call that receives it. */
export interface Effects<
  Message,
  Timer extends string,
  NoteKind extends string = string,
> extends NetworkEffects {
  readonly self: NodeId;
  /** All nodes that exist. The protocol itself decides which are members. */
  readonly nodes: readonly NodeId[];
  /** This node's own clock in milliseconds, a multiple of 0.001: it may be skewed or drift. */
  now(): number;
  /**
   * The same clock without jumps, for measuring durations. It may drift but never decreases. The
   * engine always provides it; effects that a test builds may omit it.
   */
  monotonic?(): number;
  /** The version of the program that this node runs: 0 at first, see `Protocol.versions`. */
  readonly version?: number;
  /** The incarnation of this node, which increases with every restart. */
  readonly incarnation?: number;
  /** The seed of the run. Draw with `choose`, which a search can steer and a trace records. */
  readonly runSeed?: string;
  readonly isStarting?: boolean;
  /** Why this node's disk currently refuses writes, or null if it accepts them. */
  diskRefusal?(): DiskRefusal | null;
  /** Ends the process after this event. Its machine then runs `onKill`. */
  exit?(): void;
  /** Sends a message. One that has a `stream` field belongs to a connection; see `AnyMessage`. */
  send(to: NodeId, message: Message): void;
  /**
   * Starts or restarts the timer with this name and key. It fires once, after a duration in
   * [atLeastMs, atMostMs] on this node's clock, at most two hours. The engine picks the duration at
   * random, so a protocol needs no randomness of its own.
   */
  setTimer(timer: Timer, atLeastMs: number, atMostMs: number, key?: string): void;
  cancelTimer(timer: Timer, key?: string): void;
  /**
   * Writes the durable fields to disk. During start(), it writes those that start() returns.
   * Later messages and responses of this node wait for the write. With `{ barrier: false }` they do
   * not wait, and the protocol must order them itself with `onPersisted`.
   */
  persist(options?: { readonly barrier: boolean }): WriteToken;
  /** Answers a client. */
  respond(request: RequestId, response: Response): void;
  /** A random integer in [0, bound), for example to pick a gossip peer. */
  choose(bound: number): number;
  sign(payload: Plain): Signature;
  verify(signature: Signature, payload: Plain): boolean;
  log(event: LogEvent): void;
  /**
   * Says what the node has decided, and why: `effects.note?.('stale', 'refuses n2: …')`. It is
   * undefined unless an observer listens, so a search does not build the text.
   */
  readonly note?: WriteNote<NoteKind> | undefined;
}

/** One handler per message type: a message without a handler does not compile. */
export type Handlers<State, Message extends { type: string }, Timer extends string> = {
  readonly [T in Message['type']]: (
    state: State,
    from: NodeId,
    message: Extract<Message, { type: T }>,
    effects: Effects<Message, Timer>,
  ) => void;
};

/** A node's state in terms that all protocols share. */
export interface Observation {
  /** The protocol's name for the role: leader, follower, candidate, primary, acceptor, … */
  readonly role: string;
  /** The term, ballot or view: the number that increases when leadership may change. */
  readonly epoch: number;
  /** True when this node believes that it leads `epoch`. */
  readonly leads: boolean;
  /** The node that this node believes to be leader, if any. */
  readonly leader: NodeId | null;
  /** Every position up to here is decided, as far as this node knows. */
  readonly decided: number;
  /** Every position up to here has been applied to the state machine. */
  readonly applied: number;
  readonly log: LogView | null;
  /** The node is a class that is still loading, so the other fields say nothing. */
  readonly isBlank?: boolean;
  /** Groups of voters. A decision needs a quorum of each. Default: one group of all nodes. */
  readonly electorates?: readonly (readonly NodeId[])[];
  /** How many members of a group can elect and decide on their own. Default: a majority. */
  readonly quorum?: number;
  /** It takes no part until it has its state from its peers, and so counts as down. */
  readonly recovering?: boolean;
  /** The nodes that may lead; default: all voters. Progress needs one that reaches its quorums. */
  readonly eligible?: readonly NodeId[];
  /** For `consensus/voting`, this and the next five are as a class observes them. */
  readonly decisions?: unknown;
  readonly promised?: unknown;
  readonly accepted?: unknown;
  readonly compacted?: unknown;
  readonly prepareQuorum?: unknown;
  readonly acceptQuorum?: unknown;
  /** For `consensus/locks`, this and the next two are as a class observes them. */
  readonly lock?: unknown;
  readonly votes?: unknown;
  readonly parents?: unknown;
}

/** A distributed algorithm, as handlers that change one node's state and use `Effects`. */
export interface Protocol<
  State,
  Message extends { type: string },
  Timer extends string,
  Options,
  Seen extends Observation | RaftObservation = Observation,
> extends Connected<State> {
  readonly name: string;
  readonly paper: string;
  /** The kinds that it passes to `effects.note`. A scenario's `shows` can name them. */
  readonly notes?: NoteKinds;
  /** Fields that survive a crash, as of the last completed persist(). */
  readonly durable: readonly (keyof State & string)[];
  /**
   * `durable` is what the disk holds: null on the first start, after a wipe, and for a node that
   * has never called persist(). The state must be plain data.
   */
  start(durable: Partial<State> | null, options: Options, effects: Effects<Message, Timer>): State;
  readonly onMessage: Handlers<State, Message, Timer>;
  readonly onTimer: {
    readonly [T in Timer]: (state: State, effects: Effects<Message, Timer>, key: string) => void;
  };
  onRequest(state: State, request: Request, effects: Effects<Message, Timer>): void;
  onPersisted?(state: State, token: WriteToken, effects: Effects<Message, Timer>): void;
  /**
   * Called when the process is killed and its machine stays up, to do what the kernel would: reset
   * open connections and flush its cache. Only persist() and sends on connections take effect. The
   * state is discarded afterwards.
   */
  onKill?(state: State, effects: Effects<Message, Timer>): void;
  /** Of programs: the kinds of faults that a search draws if the test states none. */
  readonly usualFaults?: readonly string[];
  /** Called on SIGTERM. It may `exit` in the grace period, or is killed. Default: ends at once. */
  onStop?(state: State, effects: Effects<Message, Timer>): void;
  /**
   * Returns the durable fields after a crash that tears unsynced writes. `syncing` is the oldest
   * pending write. Default: each field of the last write is either old or new.
   */
  tear?(
    state: State,
    syncing: Partial<State> | null,
    choose: (bound: number) => number,
  ): Partial<State> | undefined;
  /** The number of program versions, for rolling upgrades. Default: 1. */
  readonly versions?: number;
  /**
   * Calls `step` until it returns false. Throws an `EndlessError` if a step never returns. A step
   * of many events needs `giveUp`, which is called before an event once its time runs short.
   */
  takeSteps?(step: () => boolean, giveUp?: () => never): void;
  /** Whether the current `takeSteps` has kept the process from its signals for long. */
  isPauseDue?(): boolean;
  /** Facts about the nodes' code, which are counted when a run has ended. */
  tallied?(): readonly string[];
  /** For programs: the build of Node that runs them. A trace records it. */
  readonly nodeBuild?: string;
  /** What a node has read from the host, such as hashes of files. A trace records it. */
  hostFacts?(state: object): Readonly<Record<string, string>> | undefined;
  /** How many times the usual a node's events and restarts cost. A search then spends fewer. */
  costs?(state: object): { readonly event: number; readonly restart: number } | undefined;
  /** A copy of the state is rebuilt from the node's inputs, so a search tries no handler on one. */
  readonly isCostlyToCopy?: true;
  /**
   * The nodes are objects of a class. Their states show only what `observe` returns, their messages
   * have no declared form, and their handlers run within `takeSteps`.
   */
  readonly isClass?: true;
  /** A client's attempt reaches `onRequest` at most once, and never after a later one. */
  readonly takesRequestsOnce?: true;
  /** The engine signs scripted requests, which have no client to sign them. */
  readonly signsRequests?: true;
  /** How a client of this protocol behaves; default in protocols/common/client.ts. */
  readonly client?: ClientProtocol;
  /** A pure function of the state alone, so the state must record whether the node leads. */
  observe(state: State): Seen;
  /** The word for an epoch in reports, such as `term`. Default: `epoch`, or a built-in's word. */
  readonly epochName?: string;
  /**
   * For eventual consistency: the milliseconds after the last update and the last fault within
   * which all replicas must agree. Earlier reads are not checked. Default: 0.
   */
  settlesMs?(options: Options): number;
  /**
   * If keys are partitioned: a group of replicas that this node leads, or null. Without leaders,
   * any group of which it is a member. `{nodes:3}` hits the group with the highest `load`.
   */
  ledGroup?(state: State): { readonly members: readonly NodeId[]; readonly load: number } | null;
  /** Whether this node knows that all members have left. No client can then be served. */
  seesNoMembers?(state: State): boolean;
  /**
   * If safety depends on clocks (leases): the drift that the protocol tolerates, in parts per
   * million. A search stays within it, and injects clock jumps only if its fault model names them.
   * Default or null: any clock.
   */
  driftBoundPpm?(options: Options): number | null;
  /**
   * The protocol treats silence as a crash, so its safety assumes no loss, delay or partition. A
   * search then injects only crashes.
   */
  readonly assumesSynchrony?: true;
  /** On a `fifo` network, messages between nodes are never duplicated, despite `duplicate`. */
  readonly strictFifo?: true;
  /**
   * Whether a search without clients sends `put` requests. Default: if there is a log or leader.
   */
  readonly takesPuts?: boolean;
  /**
   * With `driftBoundPpm`: the timers that end a lease. Even when a search reorders events, each
   * fires before any event that is due after it. All other timers may be arbitrarily late.
   */
  readonly leaseTimers?: readonly Timer[];
  /**
   * No monitor compares the leases of two nodes. A search may then let a holder fall behind the
   * others: a lease timer fires only before the later events of its own node.
   */
  readonly hasLocalLeases?: true;
  /** Describes a message for display: `term=3 prev=4 +2`. Default: its scalar fields. */
  describe?(message: Message): string;
  /** Describes a node's state beyond its role and log, for the story of a run: `x=5 y=2`. */
  summary?(state: State): string;
}

/** How an operation ended, as its client sees it. */
export type Completion =
  | { readonly type: 'ok'; readonly value: Plain }
  | { readonly type: 'fail' | 'info'; readonly error: string };

/** A client handler's only access to the outside world. */
export interface ClientEffects {
  readonly self: ClientId;
  readonly nodes: readonly NodeId[];
  /** The options that the nodes get in `start`. */
  readonly nodeOptions?: unknown;
  now(): number;
  send(to: NodeId, request: Request): void;
  setTimer(timer: string, atLeastMs: number, atMostMs: number): void;
  cancelTimer(timer: string): void;
  choose(bound: number): number;
  sign(payload: Plain): Signature;
  /** Ends the open operation; the workload then decides when the next one begins. */
  complete(completion: Completion): void;
}

/** A client's behaviour: handlers over plain data, like a node's. */
export interface ClientProtocol<State = Plain> {
  start(options: Plain, effects: ClientEffects): State;
  onOperation(state: State, request: Request, effects: ClientEffects): void;
  onResponse(
    state: State,
    from: NodeId,
    sequence: number,
    response: Response,
    effects: ClientEffects,
  ): void;
  onTimer(state: State, timer: string, effects: ClientEffects): void;
  /** True in Schism's common client, and so in a client that spreads it. */
  readonly isCommon?: true;
}

/** A protocol without its type parameters, as the engine runs it. */
export type AnyProtocol = Protocol<object, AnyMessage, string, unknown>;
