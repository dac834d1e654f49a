/** The part of a kernel's state that concerns its disk. */
import type { Covered, Disk, Moment } from '../../machine/index.ts';

interface Sync<Thread> {
  covered: Covered;
  caller?: { thread: Thread; result: number };
  /** For a request of `io_submit`, which has no thread that waits. */
  completion?: { post(kernel: DiskState<Thread>): void };
}

/** System V shared memory. */
interface Segment {
  key: number;
  readonly size: number;
  readonly mode: number;
  readonly inode: number;
  readonly creator: number;
  isRemoved: boolean;
}

export interface DiskState<Thread> {
  readonly disk: Disk;
  diskError: Moment['diskError'];
  failpoints?: Moment['failpoints'];
  /** Those in flight, oldest first. Null for one whose thread has gone on. */
  readonly syncs: (Sync<Thread> | null)[];
  /** The contexts of `io_setup`, each with the events that have not been fetched. */
  aio?: { id: number; pid: number; inFlight: number; events: Buffer[] }[];
  /** The program has not seen yet that its disk is full, so one write may get the last blocks. */
  isFilling: boolean;
  /** By the paths of the folders that it has listed. */
  readonly isUnsorted: Map<string, boolean>;
  /** How often each inode is open. */
  readonly openInodes: Map<number, number>;
  /** By their ids. */
  readonly segments: Segment[];
  bytesWritten: number;
}
