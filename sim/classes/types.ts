/** What a user writes to make a node of a class; see docs/class-reference.md. Types only. */
// oxlint-disable typescript/no-explicit-any -- the user's library has the types of these values
import type { Command, RequestId, Signature } from '../engine/index.ts';

/** One stored value, which survives a crash. */
export interface HostDisk<Stored = any> {
  /** A copy of the value that was last written, or null. */
  readonly read: () => Stored | null;
  /**
   * Copies the value at once, and resolves when it is durable. Other events can come between.
   * It rejects while a `disk` fault makes the disk fail.
   */
  readonly write: (value: Stored) => Promise<void>;
  /** For synchronous storage. All that the node sends afterwards waits for this write. */
  readonly writeSync: (value: Stored) => void;
}

/** A node's network and disk. */
export interface Host<Message = any, Stored = any> {
  /** `n1`, `n2` and so on. */
  readonly id: string;
  /** The other nodes. */
  readonly peers: string[];
  /** All nodes, in the same order at each of them. */
  readonly nodes: string[];
  /** The node has run before, even if its disk is empty. Schism always sets it. */
  readonly isRestart?: boolean;
  /** The module's `defaultOptions`, with the scenario's `options`. */
  readonly options: Record<string, any>;
  readonly send: (to: string, message: Message) => void;
  /** Resolves to what `receive` returns there, or rejects after `timeoutMs` (default 1000). */
  readonly call: <Reply = any>(to: string, message: Message, timeoutMs?: number) => Promise<Reply>;
  readonly disk: HostDisk<Stored>;
  /** A Byzantine node cannot forge the signature of a correct node. */
  readonly sign: (payload: unknown) => Signature;
  /** It accepts any signer, so compare `signature.signer` too. */
  readonly verify: (signature: Signature, payload: unknown) => boolean;
}

/** The host that Schism passes. A `Host` of your own, as in a unit test, needs no `readAsync`. */
export interface SimulatedHost<Message = any, Stored = any> extends Host<Message, Stored> {
  readonly disk: HostDisk<Stored> & {
    /** Like `read`, for asynchronous storage. Other events can come before it resolves. */
    readonly readAsync: () => Promise<Stored | null>;
  };
}

/** How Schism reaches a node. Each function may be `async`. */
export interface HostedNode<Message = any> {
  /** Its result is the reply to `host.call`. */
  receive(from: string, message: Message): unknown;
  /** Its result is the answer to the client. */
  submit?(command: Command, request: RequestId): unknown;
  /**
   * `{ role, term, commitIndex, log }`, `{ role, term }`, `{ decisions }`, or your own fields.
   * `consensus/locks` reads `{ votes, lock, quorum }`, and in a chain of blocks `parents`.
   */
  observe(): object;
  /** The node recognizes a repeated `request`, so clients may retry after a timeout. */
  readonly deduplicates?: boolean;
}

/** The default export of a module that a scenario names as its `protocol`. */
export type CreateNode<Message = any, Stored = any> = (
  host: Host<Message, Stored>,
) => HostedNode<Message> | Promise<HostedNode<Message>>;
