/** The plain data that programs exchange with each other and with the simulator. */
import type { LogEvent, NodeId, Plain } from '../../engine/index.ts';
import type { Disk } from '../disk/disk.ts';
import type { Note, Report } from '../operations.ts';

/** The SYN of a connection, with its destination and source ports. */
export type Opening = {
  readonly port: number | string;
  readonly from: number;
  /** The loopback address of the destination. If absent, it is the receiving node's address. */
  readonly to?: string;
  /** The kernel has completed the handshake while the process was paused. */
  readonly isAccepted?: boolean;
};

/** Bytes as latin1 text, `null` for FIN, an `Opening` for SYN, or `true` for SYN-ACK. */
export type Item = string | null | Opening | true;

/** Everything that one end of a connection sends in one tick, comparable to a TCP segment. */
export type Part = {
  /** Identifies the connection. `up` is true if the sender is the end that opened it. */
  readonly key: string;
  readonly up: boolean;
  /** The connection is reset, and the rest of this part is ignored. */
  readonly reset?: boolean;
  /** With `reset`: the receiver's own kernel has timed out. */
  readonly hasTimedOut?: boolean;
  /** The time until the sender's next part arrives. Absent or Infinity if none is in flight. */
  readonly nextInMs?: number;
  readonly items: readonly Item[];
  /** How many bytes the sender of this part has read so far. */
  readonly got: number;
};

/** A value of `got` that marks a keep-alive probe. */
export const PROBE = -1;

/** Whether a kernel that does not know the connection responds to this part with a reset. */
export const needsReset = ({ items, got }: Pick<Part, 'items' | 'got'>): boolean =>
  got === PROBE || items.some((item) => item !== null);

/** A datagram, which may be lost, duplicated or reordered. */
export type Datagram = {
  readonly port: number;
  readonly from: number;
  /** As in an `Opening`. */
  readonly to?: string;
  readonly data: string;
};

/** How a process ended: its exit code, and the error that caused the exit, if any. */
export interface End {
  readonly code: number;
  /** The stack of the uncaught error. */
  readonly error?: string;
  /** Set if the error reports a feature that is not simulated, and not a bug in the program. */
  readonly refused?: string;
  /** The process exited because its event loop was empty. */
  readonly isDone?: true;
}

/** One occasion on which the machine behaved harshly; see `harsh.ts`. */
export type HarshReport = {
  readonly behaviour: string;
  readonly nth: number;
  readonly text: string;
};

/** The interface from a program to the simulator. */
export interface World {
  send(to: NodeId, part: Part): void;
  sendDatagram(to: NodeId, datagram: Datagram): void;
  /** Sets the monotonic time at which the program must run next. */
  wake(at: number): void;
  print(stream: 'stdout' | 'stderr', text: string): void;
  /** Receives standard output byte for byte, if `StartOptions.isPiped` is set. */
  pipe?(text: string): void;
  ended(end: End): void;
  observe(view: Readonly<Record<string, Plain>>): void;
  /** Records a client operation in the history. */
  note(note: Note): void;
  report?(report: Report): void;
  reportHarsh(report: HarshReport): void;
  /** A stand-in adds a structured event to the trace. */
  log(event: LogEvent): void;
  /**
   * Starts a sync, after which the disk is `synced`. If the program has to wait for the sync,
   * `waiting` is the disk until then, and the program's later messages are held until the sync
   * ends.
   */
  persist(synced: Disk, waiting: Disk | null): void;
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
