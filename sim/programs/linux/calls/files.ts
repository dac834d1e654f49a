/** Opening files, and the calls that need a file with a position. */
import { AT, E, O, words } from '../abi.ts';
import { fail, notModelled } from '../errors.ts';
import { DiskFile, syncDisk, syncFile } from '../files/disk-file.ts';
import { Device, openMadeUp, TextFile } from '../files/made-up.ts';
import { addDescriptor, expectFlags, fileOf } from '../files/open-file.ts';
import { create, expectSpace, locate } from '../files/tree.ts';
import { give, type Calls, type OpenFile, type Result, type Thread } from '../kernel.ts';
import { fileFor, gather, lengthOf, read, readParts, scatter, write } from './descriptors.ts';
import type { Parts } from './descriptors.ts';
import { pathAt } from './paths.ts';

const [LAST_ADVICE, MOST_SENT, SEEK_DATA, SEEK_HOLE] = [5, 0x10_0000, 3, 4];
const RWF = { DSYNC: 2, SYNC: 4, NOWAIT: 8 };
const FALLOC = { KEEP_SIZE: 1, PUNCH_HOLE: 3, ZERO_RANGE: 16 };

function openOnDisk(
  { kernel, process }: Thread,
  path: string,
  flags: number,
  mode: number,
): DiskFile {
  const has = (bits: number) => (flags & bits) === bits;
  if (has(O.TMPFILE)) fail(E.OPNOTSUPP);
  const place = locate(kernel, path, has(O.NOFOLLOW) || has(O.CREAT | O.EXCL) ? AT.NOFOLLOW : 0);
  const { inode } = place;
  if (inode === null) {
    if (!has(O.CREAT)) fail(E.NOENT);
    if (path.endsWith('/')) fail(E.ISDIR);
    const number = create(kernel, place, 'file', { mode: mode & 0o7777 & ~process.umask });
    return new DiskFile(kernel, number, place.path, flags);
  }
  if (has(O.CREAT | O.EXCL)) fail(E.EXIST);
  if (has(O.DIRECTORY) && inode.kind !== 'directory') fail(E.NOTDIR);
  if (inode.kind === 'link' && !has(O.PATH)) fail(E.LOOP);
  if (inode.kind === 'directory' && (flags & (O.ACCMODE | O.CREAT | O.TRUNC)) !== 0) fail(E.ISDIR);
  const file = new DiskFile(kernel, inode.number, place.path, flags);
  if (has(O.TRUNC)) file.resize(kernel, 0);
  return file;
}

function open(thread: Thread, folder: number, name: number, flags: number, mode: number): number {
  const path = pathAt(thread, folder, name);
  const file = openMadeUp(thread, path, flags | 0) ?? openOnDisk(thread, path, flags | 0, mode);
  return addDescriptor(thread.process, file, flags);
}

const onDisk = (file: OpenFile, otherwise: number): DiskFile =>
  file instanceof DiskFile ? file : fail(otherwise);

function readAt(thread: Thread, descriptor: number, parts: Parts, position: number): number {
  const given = fileFor(thread, descriptor, 'read');
  if (given instanceof TextFile)
    return scatter(thread, parts, given.bytes.subarray(position, position + lengthOf(parts)));
  const file = onDisk(given, E.SPIPE);
  return position < 0
    ? E.INVAL
    : scatter(thread, parts, file.readAt(thread.kernel, position, lengthOf(parts)));
}

function writeAt(thread: Thread, descriptor: number, parts: Parts, position: number): number {
  const file = onDisk(fileFor(thread, descriptor, 'write'), E.SPIPE);
  if (position < 0) return E.INVAL;
  file.writeAt(thread.kernel, position, gather(thread, parts));
  return lengthOf(parts);
}

function sync(thread: Thread, descriptor: number, isDataOnly: boolean): number {
  syncFile(thread.kernel, onDisk(fileOf(thread, descriptor), E.INVAL).number, isDataOnly);
  return 0;
}

/** `preadv2` and `pwritev2`, for which the position -1 is the current one. */
function transfer(thread: Thread, descriptor: number, parts: Parts, isRead: boolean): Result {
  const [, , , , position = 0, , given = 0] = thread.call;
  const flags = given | 0;
  const syncs = flags & (RWF.DSYNC | RWF.SYNC);
  if ((flags & ~RWF.NOWAIT) !== syncs) notModelled(`the flags ${flags} of preadv2 or pwritev2`);
  const result =
    position === -1
      ? (isRead ? read : write)(thread, descriptor, parts, flags === syncs)
      : (isRead ? readAt : writeAt)(thread, descriptor, parts, position);
  if (syncs !== 0 && !isRead && fileOf(thread, descriptor) instanceof DiskFile)
    sync(thread, descriptor, syncs === RWF.DSYNC);
  return result;
}

function sendFile(
  thread: Thread,
  to: number,
  from: number,
  offset: number,
  length: number,
): number {
  const [source, target] = [
    onDisk(fileFor(thread, from, 'read'), E.INVAL),
    fileFor(thread, to, 'write'),
  ];
  // Callers expect this of some targets, and then read and write.
  if (!(target instanceof DiskFile) || (target.flags & O.APPEND) !== 0) return E.INVAL;
  const at = offset === 0 ? source.position : thread.process.memory.readWord(offset);
  if (at < 0 || length < 0) return E.INVAL;
  const sent = target.write(thread, source.readAt(thread.kernel, at, Math.min(length, MOST_SENT)));
  if (offset === 0) source.position += sent;
  return give(thread, offset, words(at + sent), sent);
}

export const fileCalls = {
  openat: open,
  open: (thread, name, flags, mode) => open(thread, AT.FDCWD, name, flags, mode),
  creat: (thread, name, mode) => open(thread, AT.FDCWD, name, O.CREAT | O.WRONLY | O.TRUNC, mode),
  pread64: (thread, descriptor, address, length, at) =>
    readAt(thread, descriptor, [[address, length]], at),
  pwrite64: (thread, descriptor, address, length, at) =>
    writeAt(thread, descriptor, [[address, length]], at),
  preadv: (thread, descriptor, vector, count, at) =>
    readAt(thread, descriptor, readParts(thread, vector, count), at),
  pwritev: (thread, descriptor, vector, count, at) =>
    writeAt(thread, descriptor, readParts(thread, vector, count), at),
  lseek(thread, descriptor, offset, whence) {
    const file = fileOf(thread, descriptor);
    if (!(file instanceof DiskFile || file instanceof TextFile))
      return file instanceof Device ? 0 : E.SPIPE;
    const { size = 0 } = file.status(thread.kernel);
    // A file system may report all of a file as data.
    const from = [0, file.position, size, 0, size - offset][whence | 0];
    if ([SEEK_DATA, SEEK_HOLE].includes(whence | 0) && (offset < 0 || offset >= size))
      return E.NXIO;
    if (from === undefined || from + offset < 0) return E.INVAL;
    file.position = from + offset;
    return file.position;
  },
  ftruncate(thread, descriptor, size) {
    const file = onDisk(fileOf(thread, descriptor), E.INVAL);
    if (size < 0 || (file.flags & O.ACCMODE) === O.RDONLY) return E.INVAL;
    file.resize(thread.kernel, size);
    return 0;
  },
  fsync: (thread, descriptor) => sync(thread, descriptor, false),
  fdatasync: (thread, descriptor) => sync(thread, descriptor, true),
  truncate(thread, name, size) {
    if (size < 0) return E.INVAL;
    const file = openOnDisk(thread, pathAt(thread, AT.FDCWD, name), O.WRONLY, 0);
    file.resize(thread.kernel, size);
    file.close(thread.kernel);
    return 0;
  },
  fallocate(thread, descriptor, mode, offset, length) {
    const file = onDisk(fileFor(thread, descriptor, 'write'), E.SPIPE);
    if (offset < 0 || length <= 0) return E.INVAL;
    const [{ kernel }, how] = [thread, mode & ~FALLOC.KEEP_SIZE];
    if (how !== 0 && how !== FALLOC.ZERO_RANGE && (mode | 0) !== FALLOC.PUNCH_HOLE)
      return E.OPNOTSUPP;
    expectSpace(kernel);
    if (how !== 0) file.punchHole(kernel, offset, offset + length);
    if ((mode & FALLOC.KEEP_SIZE) === 0)
      file.resize(kernel, Math.max(file.status(kernel).size ?? 0, offset + length));
    return 0;
  },
  /** It flushes neither the drive's cache nor the size of the file, so nothing becomes durable. */
  sync_file_range(thread, descriptor, offset, length, flags) {
    onDisk(fileOf(thread, descriptor), E.SPIPE);
    expectFlags(flags, 7);
    return offset < 0 || length < 0 ? E.INVAL : 0;
  },
  sync({ kernel }) {
    if (kernel.diskError === null) syncDisk(kernel);
    return 0;
  },
  syncfs(thread, descriptor) {
    if (fileOf(thread, descriptor) instanceof DiskFile) syncDisk(thread.kernel);
    return 0;
  },
  readahead(thread, descriptor) {
    onDisk(fileFor(thread, descriptor, 'read'), E.INVAL);
    return 0;
  },
  fadvise64(thread, descriptor, _offset, _length, advice) {
    onDisk(fileOf(thread, descriptor), E.SPIPE);
    return advice >>> 0 > LAST_ADVICE ? E.INVAL : 0;
  },
  preadv2: (thread, descriptor, vector, count) =>
    transfer(thread, descriptor, readParts(thread, vector, count | 0), true),
  pwritev2: (thread, descriptor, vector, count) =>
    transfer(thread, descriptor, readParts(thread, vector, count | 0), false),
  sendfile: sendFile,
} satisfies Calls;
