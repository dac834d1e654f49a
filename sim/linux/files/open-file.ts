/** The table of descriptors, and the behaviour that kinds of open file share. */
import { E, O, POLL } from '../abi.ts';
import { fail } from '../errors.ts';
import type { Kernel, OpenFile, Process, Status, Thread } from '../kernel.ts';

export const MOST_DESCRIPTORS = 16_384;

export class BaseFile implements OpenFile {
  flags: number;
  users = 0;
  edges = 0;

  constructor(flags: number = O.RDWR) {
    this.flags = flags & ~(O.CLOEXEC | O.CREAT | O.EXCL | O.TRUNC);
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

  /** Wakes the threads that wait for it. */
  notify(kernel: Kernel): void {
    this.edges++;
    kernel.hasChanged = true;
  }
}

export const fileOf = ({ process }: Thread, descriptor: number): OpenFile =>
  process.descriptors.get(descriptor | 0)?.file ?? fail(E.BADF);

/** Returns the lowest free descriptor from `lowest` on. Of `flags`, only `O_CLOEXEC` counts. */
export function addDescriptor(
  { descriptors }: Process,
  file: OpenFile,
  flags = 0,
  lowest = 0,
): number {
  let descriptor = lowest;
  while (descriptors.has(descriptor)) descriptor++;
  if (descriptor >= MOST_DESCRIPTORS) fail(E.MFILE);
  file.users++;
  descriptors.set(descriptor, { file, closesOnExec: (flags & O.CLOEXEC) !== 0 });
  return descriptor;
}

export function closeDescriptor(
  kernel: Kernel,
  { descriptors }: Process,
  descriptor: number,
): number {
  const file = descriptors.get(descriptor)?.file;
  if (file === undefined) return E.BADF;
  descriptors.delete(descriptor);
  if (--file.users === 0) file.close(kernel);
  return 0;
}
