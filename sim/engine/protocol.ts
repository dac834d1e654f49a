/** The contract between the engine and a protocol. Types only: nothing here runs. */
import type { LogView, RaftObservation } from './logs.ts';
import type { AnyMessage } from './message.ts';
import type { Connected, NetworkEffects } from './network/kernel.ts';

export type { AnyMessage, StreamPart } from './message.ts';
export type { OpenStream } from './network/kernel.ts';

export type NodeId = string;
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
 * A large value inside a node's state that knows how to copy itself cheaply (a replicated log, a
 * key-value table). The engine never looks inside. Every other object in a state is plain, and a
 * frozen object counts as immutable all the way down: it is shared, never copied.
 */
export interface Forkable {
  /** An independent copy; O(1) or close to it. */
  fork(): Forkable;
  /** Changes whenever the content changes; equal versions of one lineage mean equal contents. */
  readonly version: number;
  /** A 32-bit hash of the content; the two lanes are independent. */
  hash(lane: number): number;
  /** The content as plain data, for traces and people. */
  toPlain(): Plain;
  /** Damages the stored copy as a failing disk would; `choose(bound)` picks how. */
  damage?(choose: (bound: number) => number): void;
}

/**
 * What a client asks of the replicated state machine: `get key`, `put key value`, `delete key`,
 * `cas key from to` of a register or map, `append key value`, `add key by` of a counter.
 */
export interface Command {
  readonly type: string;
  readonly [field: string]: Plain | undefined;
}

/** A disk has no space left, or its device reports errors. */
export type DiskRefusal = 'full' | 'failing';

/** Names one request for ever: a retry carries the same id. */
export interface RequestId {
  readonly client: ClientId;
  readonly sequence: number;
}

export interface Request extends RequestId {
  readonly command: Command;
  /** 1 for the first try. */
  readonly attempt: number;
  /** The client's, where its protocol signs requests: over client, sequence and command. */
  readonly signature?: Signature | Authenticator;
}

/**
 * `code` says whether a client tries again. It does after LEADER_NOT_FOUND, QUORUM_UNREACHABLE,
 * TIMEOUT and NETWORK_PARTITION_HEALING, and gives up after INVALID_TERM, DUPLICATE_REQUEST,
 * PERMANENT_FAILURE and any other word. `hint` names a node to try next, or whom to ask the next
 * time. `provisional` is the epoch in which the answer was given before it was decided: it may
 * still be undone.
 */
export type Response = { readonly hint?: NodeId; readonly provisional?: number } & (
  { readonly type: 'ok'; readonly value: Plain } | { readonly type: 'error'; readonly code: string }
);

/**
 * Symbolic: only the holder of `signer`'s secret can make a tag that verifies. An alias, so that it
 * counts as plain data.
 */
export type Signature = {
  /** The name of a node or a client. */
  readonly signer: string;
  readonly tag: number;
};

/**
 * Message authentication codes in place of a signature: one for each receiver, which only that one
 * can check. Symbolic: a signature over the content and the receiver's name.
 */
export type Authenticator = { readonly [receiver: NodeId]: Signature };

/** A structured log event (specification, "Log Format"). */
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

/** Names one persist() of one node's life; tokens grow. */
export type WriteToken = number;

/** All a handler may ask of the outside world. Valid only during the call it was passed to. */
export interface Effects<Message, Timer extends string> extends NetworkEffects {
  readonly self: NodeId;
  /** Every node that exists; who is a member is the protocol's own business. */
  readonly nodes: readonly NodeId[];
  /** This node's own clock in milliseconds, a multiple of 0.001: it may be skewed or drift. */
  now(): number;
  /**
   * The same clock without its jumps, for durations: it may drift, but never goes back. Every run
   * has it; effects that a test makes may do without.
   */
  monotonic?(): number;
  /** The version of the program that this node runs: 0 at first, see `Protocol.versions`. */
  readonly version?: number;
  /** The number of this start of the node. */
  readonly incarnation?: number;
  /** Why this node's disk takes no writes at the moment; null: it does. */
  diskRefusal?(): DiskRefusal | null;
  /** The process ends itself when this event is over; its machine does what `onKill` says. */
  exit?(): void;
  /** Sends a message; with `stream` it is part of a connection, see `AnyMessage`. */
  send(to: NodeId, message: Message): void;
  /**
   * (Re)starts the timer of that name and key; it fires once, after a duration of this node's clock
   * in [atLeastMs, atMostMs], two hours at most. The engine draws it, so a protocol never touches
   * randomness.
   */
  setTimer(timer: Timer, atLeastMs: number, atMostMs: number, key?: string): void;
  cancelTimer(timer: Timer, key?: string): void;
  /**
   * Writes the durable fields as they are now; within start(), as start() returns them. Whatever
   * this node sends or answers later waits for it (a FIFO barrier per node), unless
   * `{ barrier: false }`: then `onPersisted` tells the protocol, which answers for the order.
   */
  persist(options?: { readonly barrier: boolean }): WriteToken;
  /** Answers a client. */
  respond(request: RequestId, response: Response): void;
  /** An integer in [0, bound), for protocols that choose (a gossip peer). */
  choose(bound: number): number;
  sign(payload: Plain): Signature;
  verify(signature: Signature, payload: Plain): boolean;
  log(event: LogEvent): void;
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

/** A node's state in the words that all protocols share. */
export interface Observation {
  /** The protocol's own word: leader, follower, candidate, primary, acceptor, … */
  readonly role: string;
  /** Term, ballot or view: whatever grows when leadership may change. */
  readonly epoch: number;
  /** True when this node believes that it leads `epoch`. */
  readonly leads: boolean;
  /** Whom this node believes to lead, if anyone. */
  readonly leader: NodeId | null;
  /** Every position up to here is decided, as far as this node knows. */
  readonly decided: number;
  /** Every position up to here has been applied to the state machine. */
  readonly applied: number;
  readonly log: LogView | null;
  /** Groups of voters: it takes a quorum of each. Absent: all nodes are one group. */
  readonly electorates?: readonly (readonly NodeId[])[];
  /** How many of a group can elect and decide by themselves. Absent: a majority. */
  readonly quorum?: number;
  /** Who may lead: it takes one of them beside the quorums. Absent: every voter may. */
  readonly eligible?: readonly NodeId[];
}

export interface Protocol<
  State,
  Message extends { type: string },
  Timer extends string,
  Options,
  Seen extends Observation | RaftObservation = Observation,
> extends Connected<State> {
  readonly name: string;
  readonly paper: string;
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
   * The process is killed and its machine lives on: this is what the machine does for it, such as
   * a reset of each open connection. Sends parts of streams at once, writes what is in its cache;
   * anything else has no effect, and the state is gone afterwards.
   */
  onKill?(state: State, effects: Effects<Message, Timer>): void;
  /**
   * The process is asked to end, and may `exit` until its time is up; then it is killed. Left out:
   * it ends at once.
   */
  onStop?(state: State, effects: Effects<Message, Timer>): void;
  /**
   * The durable fields after a crash that tears what was not synced; `syncing` is the oldest write
   * under way. Left out: each field of the last write is old or new.
   */
  tear?(
    state: State,
    syncing: Partial<State> | null,
    choose: (bound: number) => number,
  ): Partial<State> | undefined;
  /** How many versions of its program there are, for updates while it runs. Left out: one. */
  readonly versions?: number;
  /**
   * Takes steps of a run until one answers false; throws an `EndlessError` when one never ends.
   * Left out: steps are taken as they come, for handlers of the engine's own kind return.
   */
  takeSteps?(step: () => boolean): void;
  /** Requests that no client of a run sends, out of a script, are signed in its place. */
  readonly signsRequests?: true;
  /** How a client of this protocol behaves; default in protocols/common/client.ts. */
  readonly client?: ClientProtocol;
  /** A pure projection of the state, and of nothing else: the state has to say if it leads. */
  observe(state: State): Seen;
  /** What stories call an epoch. Left out: `epoch`, or the word of a shipped protocol. */
  readonly epochName?: string;
  /**
   * A promise beside eventual consistency: so long after the last update and the last fault, in
   * milliseconds, all replicas answer alike. What clients read before is not judged. Left out: 0.
   */
  settlesMs?(options: Options): number;
  /**
   * Where safety leans on clocks (leases): by how many millionths each may run fast or slow. A
   * search lets them run so, but neither further nor jump. Null, or left out: any will do.
   */
  driftBoundPpm?(options: Options): number | null;
  /**
   * Where silence is taken for a crash: safety presupposes that messages are neither lost nor late,
   * and that no link is cut. A search keeps to that; its only faults are crashes.
   */
  readonly assumesSynchrony?: true;
  /** With `fifo`, no message between nodes comes twice, even if the scenario sets `duplicate`. */
  readonly strictFifo?: true;
  /** Whether a search without clients asks for `put`. Left out: if there is a log or leader. */
  readonly takesPuts?: boolean;
  /**
   * With `driftBoundPpm`: timers that end a lease. In any order of events each fires before what is
   * due later at its node; all other timers may be late by any time.
   */
  readonly leaseTimers?: readonly Timer[];
  /** Types of messages whose fields have changed: a schedule may name them by an earlier hash. */
  readonly revised?: readonly string[];
  /** A message for people: `term=3 prev=4 +2`. Default: its scalar fields. */
  describe?(message: Message): string;
  /** What matters about a node beside role and log, for the story of a run: `x=5 y=2`. */
  summary?(state: State): string;
}

/** How an operation ended, as its client sees it. */
export type Completion =
  | { readonly type: 'ok'; readonly value: Plain }
  | { readonly type: 'fail' | 'info'; readonly error: string };

/** All a client's handler may ask of the outside world. */
export interface ClientEffects {
  readonly self: ClientId;
  readonly nodes: readonly NodeId[];
  now(): number;
  send(to: NodeId, request: Request): void;
  setTimer(timer: string, atLeastMs: number, atMostMs: number): void;
  cancelTimer(timer: string): void;
  choose(bound: number): number;
  sign(payload: Plain): Signature;
  /** Ends the open operation; the workload then decides when the next one begins. */
  complete(completion: Completion): void;
}

/** A client is an actor, too: a table of handlers over plain data. */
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
}

/** A protocol whose own types are forgotten: what the engine handles. */
export type AnyProtocol = Protocol<object, AnyMessage, string, unknown>;
