/** The contract between the engine and a protocol that speaks over connections. Types only. */
import type { AnyMessage } from '../message.ts';

/** One end of a connection. */
export interface OpenStream {
  readonly key: string;
  /** Whether this end connected. */
  readonly up: boolean;
  /** The node at the other end. */
  readonly peer: string;
  /** The other end has not accepted it yet. */
  readonly isOpening?: boolean;
}

export interface Connected<State> {
  /** The connections that a node has open, for faults that break them. A pure projection. */
  streams?(state: State): readonly OpenStream[];
  /** What a kernel does without its process. Left out: it only resets, when that is down. */
  readonly kernel?: Kernel;
}

export interface NetworkEffects {
  /** While a part of a stream is handled: when the next one is due; Infinity: none is in flight. */
  readonly nextPartInMs?: number;
  /** Null: no fault has touched names or addresses. */
  dns?(): DnsView | null;
}

/** How a kernel sends a part again while it does not get through. Times in microseconds. */
export interface Retransmission {
  /** The first interval, which doubles each time; 0: the part leaves when the cut ends. */
  readonly firstUs: number;
  /** After this time the timer `retransmit` fires at the sender; null: never. */
  readonly giveUpUs: number | null;
  /** It has no content: it needs both directions, and is left out while data waits. */
  readonly isProbe: boolean;
}

/**
 * `options` are the protocol's. A protocol with a kernel needs the timer `retransmit`, whose key is
 * the stream's key followed by `>` at the end that connected and by `<` at the other.
 */
export interface Kernel {
  retransmission(message: AnyMessage, options: unknown, node: string): Retransmission;
  /** Whether the kernel takes this part while the process is paused. */
  takes(message: AnyMessage): boolean;
  /** Its reply to such a part, and what waits for the process in its place. */
  whilePaused(message: AnyMessage, state: object): { reply: AnyMessage; queued?: AnyMessage };
  /** The reply while the process is down and the machine runs; null: a reset. */
  whileDown(message: AnyMessage, options: unknown, node: string): AnyMessage | null;
}

/** What faults have done to the names that one node looks up. */
export type DnsView = {
  readonly fails: boolean;
  /** Pairs of a name and the node that it now stands for, the newest first. */
  readonly aliases: readonly (readonly [name: string, node: string])[];
  /** A node once for each time that it got a new address. */
  readonly moved: readonly string[];
};
