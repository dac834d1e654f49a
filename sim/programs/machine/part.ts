/** The plain data that programs exchange with each other and with the simulator. */
import type { LogEvent, Mark, NodeId, Plain } from '../../engine/index.ts';
import type { RareBehaviour } from '../../scenario/index.ts';
import type { OrderedCall } from './call-order.ts';
import type { Answer } from './answers.ts';
import type { Disk } from './disk/disk.ts';
import type { FailedRequests } from './failed-requests.ts';
import type { Note, Report } from './operations.ts';

/** The SYN that opens a connection. */
export type Syn = {
  /** The destination port, or the path of a Unix socket. */
  readonly port: number | string;
  /** The source port. */
  readonly from: number;
  /** The loopback address of the destination. If absent, it is the receiving node's address. */
  readonly to?: string;
  /** The kernel has completed the handshake while the process was paused. */
  readonly isAccepted?: boolean;
};

/**
 * One element of a segment: bytes as latin1 text, a `Syn`, `true` for SYN-ACK, or `null` for FIN.
 */
export type Item = string | null | Syn | true;

/** A simulated TCP segment: everything that one end of a connection sends in one tick. */
export type Segment = {
  /** Identifies the connection. */
  readonly key: string;
  /** The direction: true from the end that opened the connection, false towards it. */
  readonly up: boolean;
  /** The connection is reset (RST), and the rest of this segment is ignored. */
  readonly reset?: boolean;
  /** With `reset`: the receiver's own kernel has timed out. */
  readonly hasTimedOut?: boolean;
  /** The time until the sender's next segment arrives. Absent or Infinity if none is in flight. */
  readonly nextInMs?: number;
  readonly items: readonly Item[];
  /**
   * The acknowledgement for flow control: how many bytes the sender of this segment has read from
   * the connection so far. `PROBE` marks a keep-alive probe instead.
   */
  readonly got: number;
  /** How long the sender's kernel tries to deliver it, if a socket option has changed that. */
  readonly givesUpMs?: number;
};

/** A value of `got` that marks a keep-alive probe. */
export const PROBE = -1;

/** Whether a kernel that does not know the connection responds to this segment with a reset. */
export const needsReset = ({ items, got }: Pick<Segment, 'items' | 'got'>): boolean =>
  got === PROBE || items.some((item) => item !== null);

/** A datagram, which may be lost, duplicated or reordered. */
export type Datagram = {
  /** The destination port. */
  readonly port: number;
  /** The source port. */
  readonly from: number;
  /** The loopback address of the destination. If absent, it is the receiving node's address. */
  readonly to?: string;
  readonly data: string;
};

/** The timing of the health check of `ready: { url }`. */
export const HEALTH = {
  firstPauseMs: 20,
  nextPauseMs: (pauseMs: number): number => Math.min(pauseMs * 1.25, 1000),
  timeoutMs: 30_000,
};

/** What Node prints if its event loop is empty while the main file still waits. */
export const UNSETTLED_WARNING = 'Warning: Detected unsettled top-level await';

/** How a process ended: its exit code, and the error that caused the exit, if any. */
export interface End {
  readonly code: number;
  /** The stack of the uncaught error. */
  readonly error?: string;
  /** How a Linux executable has failed, as the words after its name: `was killed by SIGSEGV`. */
  readonly summary?: string;
  /**
   * Set if the program used an unsupported feature, so that `error` is no bug of the program. The
   * text names the feature.
   */
  readonly refused?: string;
  /** The process exited because its event loop was empty. */
  readonly isDone?: true;
}

/** An error for which a simulated Node.js process has no handler. */
export interface Uncaught {
  readonly stack: string;
  /** `event`: an `error` event without a listener. `rejection`: a promise without a handler. */
  readonly origin: 'event' | 'rejection' | 'throw';
  /** Of an assertion without a message: its source text. */
  readonly assertion: string | null;
  /** Of an assertion of equality: the kinds of its differences. */
  readonly differences: readonly string[];
  /** The process has gone on; see `Moment.survives`. */
  readonly isSurvived: boolean;
}

/** Reports one injected behaviour that is legal but rare, such as a split write; see `harsh.ts`. */
export type HarshReport = {
  readonly behaviour: string;
  /** Which opportunity for this behaviour it was in the process, counted from 1. */
  readonly nth: number;
  /** A description of what happened. */
  readonly text: string;
  /** The length of an interruption. */
  readonly forUs?: number;
  /** Set if Linux would not have done it in this form. */
  readonly rare?: RareBehaviour;
};

/** The interface from a program to the simulator. */
export interface World {
  send(to: NodeId, segment: Segment): void;
  sendDatagram(to: NodeId, datagram: Datagram): void;
  /** Sets the monotonic time at which the program must run next. */
  wake(at: number): void;
  print(stream: 'stdout' | 'stderr', text: string, end?: string): void;
  /** Receives standard output byte for byte, if `ProcessOptions.isPiped` is set. */
  pipe?(text: string): void;
  ended(end: End): void;
  /** Publishes the values that the program exposes to invariants, by name. */
  observe(view: Readonly<Record<string, Plain>>): void;
  /** Records the start or the end of a client operation in the history. */
  note(note: Note): void;
  /** Passes a result to the test, such as a client's HTTP status or a health check's outcome. */
  report?(report: Report): void;
  /** A lookup has failed, because the cluster has no such host. */
  lacksHost?(hostname: string): void;
  /** A fault of the disk or of DNS has changed the result of a call. */
  noteHit?(effect: Mark['effect'], place?: string): void;
  /** A handler of the process has received an uncaught error, which has this stack. */
  swallow?(stack: string): void;
  noteUncaught?(uncaught: Uncaught): void;
  /** See `Outputs.order`. */
  noteCall?(call: OrderedCall): void;
  /** See `Outputs.received`. */
  noteReceived?(json: string): void;
  /** See `Outputs.answers`. */
  noteAnswer?(answer: Answer): void;
  /** Set while a stand-in handles requests under the fault `error-reply`. */
  readonly failedRequests?: FailedRequests | undefined;
  reportHarsh(report: HarshReport): void;
  /** Adds a structured event to the trace. Stand-ins use it, for example for SQL statements. */
  log(event: LogEvent): void;
  /**
   * Starts an fsync. `afterSync` is the content of the disk once it has completed. For a
   * synchronous call, `beforeSync` is the content until then, and the program's later messages are
   * held until the fsync completes. For an asynchronous call, `beforeSync` is null. On a slow
   * disk, a synchronous call returns at `until` on the steady clock.
   */
  persist(afterSync: Disk, beforeSync: Disk | null, until?: number): void;
  /** A failpoint holds a synchronous call until that time. `disk` is the content before it. */
  stall?(disk: Disk, until: number): void;
}

/** A world that ignores all outputs, for evaluating shared packages and for replaying inputs. */
export const silentWorld: World = {
  send() {},
  sendDatagram() {},
  wake() {},
  print() {},
  ended() {},
  observe() {},
  note() {},
  reportHarsh() {},
  log() {},
  persist() {},
};
