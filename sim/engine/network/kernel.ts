/** The contract between the engine and a protocol that uses connections. Types only. */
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
  /** The program has closed it, and only its kernel still knows it. */
  readonly isClosed?: boolean;
}

export interface Connected<State> {
  /** A node's open connections, for faults that break them. Must be a pure function. */
  streams?(state: State): readonly OpenStream[];
  /**
   * What the kernel does without its process. Default: it sends resets while the process is down.
   */
  readonly kernel?: Kernel;
}

export interface NetworkEffects {
  /**
   * While a stream part is handled: the time until the next one, or Infinity if none is in flight.
   */
  readonly nextPartInMs?: number;
  /** Null if no fault has affected names or addresses. */
  dns?(): DnsView | null;
  /** Adds to the cost of this event, in events of a protocol. Budgets count it. */
  addWork?(work: number): void;
  /** Keeps texts for a check at the end of the run. No fault erases them. */
  archive?(texts: readonly string[]): void;
}

/** How a kernel retransmits a part that does not get through. Times are in microseconds. */
export interface Retransmission {
  /**
   * The first interval, which doubles each time. With 0, the part leaves when the partition heals.
   */
  readonly firstUs: number;
  /** After this time the timer `retransmit` fires at the sender; null: never. */
  readonly giveUpUs: number | null;
  /** A probe has no content. It needs both directions, and is skipped while data is waiting. */
  readonly isProbe: boolean;
}

/**
 * `options` are the protocol's. A protocol with a kernel needs the timer `retransmit`, whose key is
 * the stream's key followed by `>` at the end that connected and by `<` at the other.
 */
export interface Kernel {
  retransmission(message: AnyMessage, options: unknown, node: string): Retransmission;
  /** Whether the kernel handles this part while the process is paused. */
  takes(message: AnyMessage): boolean;
  /** The kernel's reply to such a part, and the message that it queues for the process. */
  whilePaused(message: AnyMessage, state: object): { reply: AnyMessage; queued?: AnyMessage };
  /**
   * The reply while the process is down and the machine is up. Null means a reset. `report` logs
   * a reply that Linux itself would not give.
   */
  whileDown(
    message: AnyMessage,
    options: unknown,
    node: string,
    report?: (code: string) => void,
  ): AnyMessage | null;
  /** Splits a part that is on its way when a fault severs its link. Null: it arrives whole. */
  cut?(message: AnyMessage, options: unknown, write: WriteInFlight): CutWrite | null;
  /** All that a node has written so far, as an immutable value for `PowerLoss.syncedAtStart`. */
  pageCache?(state: object): object;
}

export interface WriteInFlight {
  readonly sender: string;
  readonly receiver: string;
  readonly receiverState: object;
  readonly runSeed: string;
}

export interface CutWrite {
  readonly head: AnyMessage;
  readonly tail: AnyMessage;
  /** What the run logs about it. */
  readonly report: Readonly<Record<string, string | number>>;
}

/** The DNS faults that one node sees. */
export type DnsView = {
  readonly fails: boolean;
  /** Pairs of a name and the node that it now resolves to, newest first. */
  readonly aliases: readonly (readonly [name: string, node: string])[];
  /** Lists a node once for each new address that it got. */
  readonly moved: readonly string[];
};
