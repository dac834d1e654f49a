/** What travels between two programs: parts of connections, as plain data. */
import type { LogEvent, NodeId, Plain } from '../../engine/index.ts';
import type { Disk } from '../disk/disk.ts';
import type { Note, Report } from '../operations.ts';

/** The first thing that a connection says: to which port, and from which. */
export type Opening = {
  readonly port: number | string;
  readonly from: number;
  /** The loopback address that it goes to; absent: the address of the receiving node. */
  readonly to?: string;
  /** The kernel has completed the handshake while the process was paused. */
  readonly isAccepted?: boolean;
};

/** Bytes as latin1 text; `null`: no more will come; an opening; `true`: it is accepted. */
export type Item = string | null | Opening | true;

/** All that one end of a connection says in one turn. */
export type Part = {
  /** Names the connection; `up` is true from the end that opened it. */
  readonly key: string;
  readonly up: boolean;
  /** The connection is torn down: nothing else in this part counts. */
  readonly reset?: boolean;
  /** With `reset`: the receiver's own kernel has given up. */
  readonly hasTimedOut?: boolean;
  /** When the sender's next part is due; absent or Infinity: none is in flight. */
  readonly nextInMs?: number;
  readonly items: readonly Item[];
  /** How many bytes of the other direction have been read so far. */
  readonly got: number;
};

/** In the place of `got`: keep-alive asks whether the other end is still there. */
export const PROBE = -1;

/** Whether a kernel that does not know the connection answers this part with a reset. */
export const needsReset = ({ items, got }: Pick<Part, 'items' | 'got'>): boolean =>
  got === PROBE || items.some((item) => item !== null);

/** A datagram: may be lost, doubled and overtaken. */
export type Datagram = {
  readonly port: number;
  readonly from: number;
  /** As in an `Opening`. */
  readonly to?: string;
  readonly data: string;
};

/** How a program ended: its exit code, and the error if it was one. */
export interface End {
  readonly code: number;
  /** The stack of the error that nobody caught. */
  readonly error?: string;
  /** The error is this refusal of the simulation's, and no bug of the program. */
  readonly refused?: string;
  /** It had nothing left to do. */
  readonly isDone?: true;
}

/** One occasion on which the machine behaved harshly; see `harsh.ts`. */
export type HarshReport = {
  readonly behaviour: string;
  readonly nth: number;
  readonly text: string;
};

/** What the world offers to one program. */
export interface World {
  send(to: NodeId, part: Part): void;
  sendDatagram(to: NodeId, datagram: Datagram): void;
  /** The earliest moment of the steady clock at which the program wants to run again. */
  wake(at: number): void;
  print(stream: 'stdout' | 'stderr', text: string): void;
  /** Its standard output, byte for byte, where `StartOptions.isPiped`. */
  pipe?(text: string): void;
  ended(end: End): void;
  observe(view: Readonly<Record<string, Plain>>): void;
  /** The program did something as a client of others. */
  note(note: Note): void;
  report?(report: Report): void;
  reportHarsh(report: HarshReport): void;
  /** A stand-in adds a structured event to the trace. */
  log(event: LogEvent): void;
  /**
   * A sync begins, and leaves the disk as `synced`. If the program has to wait for it, `waiting` is
   * the disk until then, and nothing that the program sends later may leave before.
   */
  persist(synced: Disk, waiting: Disk | null): void;
}

/** A world in which nothing happens: for packages that are evaluated, and for inputs told again. */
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
