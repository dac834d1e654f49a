/** The table of descriptors, and the behaviour that kinds of open file share. */
import { ensure } from '../../../engine/index.ts';
import { E, O, POLL } from '../abi.ts';
import { fail } from '../errors.ts';
import type { FileLock, Kernel, OpenFile, Process, Status, Thread } from '../kernel.ts';

export const [MOST_DESCRIPTORS, RLIMIT_NOFILE] = [16_384, 7];

export const descriptorLimit = ({ limits }: Process): number => limits[RLIMIT_NOFILE]?.[0] ?? 0;

/** A watch of an epoll. `notify` puts it back among those that are awake. */
export interface Sleeper {
  readonly awake: Set<Sleeper>;
}

export class BaseFile implements OpenFile {
  flags: number;
  users = 0;
  edges = 0;
  permissions: number | undefined = undefined;
  readonly sleepers = new Set<Sleeper>();

  constructor(flags: number = O.RDWR) {
    this.flags = flags & ~(O.CLOEXEC | O.CREAT | O.EXCL | O.TRUNC | O.NOCTTY);
  }
  read(_thread: Thread, _length: number): Uint8Array | number {
    return E.INVAL;
  }
  write(_thread: Thread, _bytes: Buffer): number {
    return E.INVAL;
  }
  readiness(): number {
    return POLL.IN | POLL.OUT;
  }
  status(_kernel: Kernel): Status {
    return { mode: 0o600 };
  }
  close(_kernel: Kernel): void {}

  get lockTarget(): FileLock['inode'] {
    return this;
  }
  /** Whether it calls `notify` whenever it becomes ready. */
  get notifies(): boolean {
    return true;
  }
  /** Wakes the threads that wait for it. */
  notify(kernel: Kernel): void {
    this.edges++;
    kernel.hasChanged = true;
    if (this.sleepers.size === 0) return;
    for (const sleeper of this.sleepers) sleeper.awake.add(sleeper);
    this.sleepers.clear();
  }
}

/** Those of the `wanted` events that the file has. */
export function readyFor(file: OpenFile, wanted: number): number {
  const events = file.readiness();
  const normal = (events & POLL.IN && POLL.RDNORM) | (events & POLL.OUT && POLL.WRNORM);
  return (file.hasNoData ? events : events | normal) & wanted;
}

/** Fails with `EINVAL` for any other bit, so `known` must have all flags that Linux 6.1 has. */
export function expectFlags(flags: number, known: number): void {
  if ((flags & ~known) !== 0) fail(E.INVAL);
}

export function releaseLocks(kernel: Kernel, isReleased: (lock: FileLock) => boolean): void {
  if (!kernel.locks.some(isReleased)) return;
  kernel.locks = kernel.locks.filter((lock) => !isReleased(lock));
  kernel.hasChanged = true;
}

/** All that the node has open; a file may be listed more than once. */
export const openFiles = ({ processes }: Kernel): OpenFile[] =>
  processes.flatMap(({ descriptors }) => [...descriptors.values()].map(({ file }) => file));

/** For the few calls that accept a descriptor with `O_PATH`. */
export const fileOrPathOf = ({ process }: Thread, descriptor: number): OpenFile =>
  process.descriptors.get(descriptor | 0)?.file ?? fail(E.BADF);

export function fileOf(thread: Thread, descriptor: number): OpenFile {
  const file = fileOrPathOf(thread, descriptor);
  ensure(file.users > 0, 'a descriptor refers to a file that is open');
  return (file.flags & O.PATH) === 0 ? file : fail(E.BADF);
}

/** Returns the lowest free descriptor from `lowest` on. Of `flags`, only `O_CLOEXEC` counts. */
export function addDescriptor(process: Process, file: OpenFile, flags = 0, lowest = 0): number {
  const { descriptors } = process;
  let descriptor = lowest;
  while (descriptors.has(descriptor)) descriptor++;
  if (descriptor >= descriptorLimit(process)) fail(E.MFILE);
  file.users++;
  descriptors.set(descriptor, { file, closesOnExec: (flags & O.CLOEXEC) !== 0 });
  return descriptor;
}

export function closeDescriptor(kernel: Kernel, process: Process, descriptor: number): number {
  const { descriptors } = process;
  const file = descriptors.get(descriptor)?.file;
  if (file === undefined) return E.BADF;
  descriptors.delete(descriptor);
  releaseLocks(kernel, ({ owner, inode }) => owner === process.pid && inode === file.lockTarget);
  dropUser(kernel, file);
  return 0;
}

/** A descriptor or a message no longer refers to the file. */
export function dropUser(kernel: Kernel, file: OpenFile): void {
  ensure(file.users > 0, 'only an owner of a file releases it');
  if (--file.users > 0) return;
  releaseLocks(kernel, ({ owner }) => owner === file);
  file.close(kernel);
}
