/** Wraps a call on the disk: a failpoint before it, and the wait for its syncs after it. */
import type { FileCallName } from '../../../engine/index.ts';
import { disks, FileCalls } from '../../machine/index.ts';
import { AT, E, MILLISECOND, O } from '../abi.ts';
import { CallError } from '../errors.ts';
import { DiskFile } from '../files/disk-file.ts';
import { mappingAt } from '../files/mappings.ts';
import { locate } from '../files/tree.ts';
import { wakeMonitors } from '../go-monitor.ts';
import { WAITS, type Handler, type Result, type Thread } from '../kernel.ts';
import { requestAt } from './aio.ts';
import { pathAt } from './paths.ts';

/** Null if the call does not reach the disk. */
type Place = readonly [call: FileCallName, path: string] | null;
type PlaceOf = (...call: Parameters<Handler>) => Place;

const MS_SYNC = 4;

const ofDescriptor =
  (call: FileCallName): PlaceOf =>
  ({ kernel, process }, descriptor) => {
    const file = process.descriptors.get(descriptor | 0)?.file;
    if (!(file instanceof DiskFile)) return null;
    const { tmpfs, shipped } = file.inode(kernel);
    return tmpfs || (call === 'read' && shipped !== null) ? null : [call, file.path];
  };

function ofName(call: FileCallName, thread: Thread, folder: number, name: number): Place {
  const { kernel } = thread;
  try {
    const given = pathAt(thread, folder, name);
    if (/^\/(?:dev|proc|sys)\//.test(given)) return null;
    const { inode, directory, path } = locate(kernel, given, call === 'truncate' ? 0 : AT.NOFOLLOW);
    const isInVain = (inode === null) !== (call === 'create');
    return isInVain || disks.inodeOf(kernel.disk, directory).tmpfs ? null : [call, path];
  } catch (error) {
    // The call itself reports it.
    if (error instanceof CallError) return null;
    throw error;
  }
}

const ofOpen = (thread: Thread, folder: number, name: number, flags: number): Place =>
  ((flags & O.CREAT) === 0 ? null : ofName('create', thread, folder, name)) ??
  ((flags & O.TRUNC) === 0 ? null : ofName('truncate', thread, folder, name));

const PLACES: Readonly<Record<string, PlaceOf>> = {
  'read readv pread64 preadv preadv2': ofDescriptor('read'),
  'write writev pwrite64 pwritev pwritev2 sendfile fallocate': ofDescriptor('write'),
  'fsync fdatasync syncfs': ofDescriptor('sync'),
  sync: () => ['sync', '/'],
  msync({ kernel, process }, address, _length, flags) {
    const mapping = (flags & MS_SYNC) === 0 ? undefined : mappingAt(process, address);
    if (mapping === undefined || disks.inodeOf(kernel.disk, mapping.inode).tmpfs) return null;
    return ['sync', mapping.path];
  },
  /** The first request stands for all. */
  io_submit(thread, _context, count, list) {
    const { process } = thread;
    const first = count > 0 ? requestAt(process, process.memory.readWord(list)) : null;
    return first?.kind ? ofDescriptor(first.kind)(thread, first.descriptor, 0, 0, 0, 0, 0) : null;
  },
  ftruncate: ofDescriptor('truncate'),
  truncate: (thread, name) => ofName('truncate', thread, AT.FDCWD, name),
  openat: ofOpen,
  open: (thread, name, flags) => ofOpen(thread, AT.FDCWD, name, flags),
  creat: (thread, name) => ofOpen(thread, AT.FDCWD, name, O.CREAT | O.TRUNC),
  mkdir: (thread, name) => ofName('create', thread, AT.FDCWD, name),
  mkdirat: (thread, folder, name) => ofName('create', thread, folder, name),
  'link symlink': (thread, _from, name) => ofName('create', thread, AT.FDCWD, name),
  symlinkat: (thread, _from, folder, name) => ofName('create', thread, folder, name),
  linkat: (thread, _in, _from, folder, name) => ofName('create', thread, folder, name),
  rename: (thread, name) => ofName('rename', thread, AT.FDCWD, name),
  'renameat renameat2': (thread, folder, name) => ofName('rename', thread, folder, name),
  'unlink rmdir': (thread, name) => ofName('remove', thread, AT.FDCWD, name),
  unlinkat: (thread, folder, name) => ofName('remove', thread, folder, name),
};

/** No signal interrupts it. */
function waitForDisk(thread: Thread, timeout = Infinity): Result {
  const { kernel } = thread;
  thread.waitsFor = 'disk';
  thread.deadline = kernel.now + timeout;
  kernel.deadline = Math.min(kernel.deadline, thread.deadline);
  wakeMonitors(kernel);
  return WAITS;
}

export function withDiskWaits(name: string, handler: Handler | undefined): Handler | undefined {
  const placeOf = Object.entries(PLACES).find(([names]) => names.split(' ').includes(name))?.[1];
  if (placeOf === undefined || handler === undefined) return handler;
  const wrapped: Handler = (thread, a, b, c, d, e, f) => {
    const { kernel } = thread;
    const { world, syncs, diskError } = kernel;
    const place = thread.waitsFor === null ? placeOf(thread, a, b, c, d, e, f) : null;
    // Its stall is over.
    if (thread.waitsFor === 'disk') thread.waitsFor = null;
    const hit = place && (world.fileCalls ??= new FileCalls(kernel.failpoints)).add(...place);
    if (hit?.effect === 'stall') return waitForDisk(thread, Math.round(hit.stallMs * MILLISECOND));
    // The node ends after this step. Until then the other threads go on, and may reply too early.
    if (hit && hit.effect !== 'fail') return waitForDisk(thread);
    if (hit) {
      world.hasDiskError = true;
      world.noteCall({ kind: 'failure' });
    }
    if (hit && hit.before !== 'sync' && name !== 'io_submit') return E.IO;
    // A sync that fails also drops its pages. A submitted request fails in its event.
    if (hit) kernel.diskError = 'EIO';
    try {
      const count = syncs.length;
      const result = handler(thread, a, b, c, d, e, f);
      const last = syncs.length > count && syncs.at(-1);
      if (!last || last.completion || typeof result !== 'number') return result;
      last.caller = { thread, result };
      return waitForDisk(thread);
    } finally {
      kernel.diskError = diskError;
    }
  };
  // The hash of a call covers the arguments that its handler declares.
  return Object.defineProperty(wrapped, 'length', { value: handler.length });
}
