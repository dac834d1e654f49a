/** Opening files, and the calls that need a file with a position. */
import { disks } from '../../machine/index.ts';
import { allOf, AT, E, O, POLL, S, SIG, words } from '../abi.ts';
import { expectModelled, fail, notModelled, refuse } from '../errors.ts';
import { DiskFile, syncDisk, syncFile } from '../files/disk-file.ts';
import { Device, openMadeUp, TextFile } from '../files/made-up.ts';
import { addDescriptor, expectFlags, fileOf } from '../files/open-file.ts';
import { pathOnDisk } from '../files/proc.ts';
import { create, createIn, expectDisk, find, locate, noteAbsent } from '../files/tree.ts';
import { give, wait, type Calls, type OpenFile, type Result, type Thread } from '../kernel.ts';
import { OPTION, Socket } from '../net/socket.ts';
import { fileFor, gather, lengthOf, read, readParts, scatter, write } from './descriptors.ts';
import { blocks, patienceOf, type Parts } from './descriptors.ts';
import { pathAt } from './paths.ts';
import { raiseInThread, sentBy } from './signals.ts';

const [LAST_ADVICE, MOST_SENT, SEEK_DATA, SEEK_HOLE] = [5, 0x10_0000, 3, 4];
const RWF = { DSYNC: 2, SYNC: 4, NOWAIT: 8 };
const FALLOC = { KEEP_SIZE: 1, PUNCH_HOLE: 3, ZERO_RANGE: 16 };
const [OPEN_FLAGS, PATH_FLAGS] = [allOf(O), O.PATH | O.DIRECTORY | O.NOFOLLOW | O.CLOEXEC];

function openUnnamed(
  { kernel, process }: Thread,
  folder: string,
  flags: number,
  mode: number,
): DiskFile {
  if ((flags & O.DIRECTORY) === 0 || (flags & O.ACCMODE) === O.RDONLY) fail(E.INVAL);
  const { inode, path } = find(kernel, `${folder}/`);
  const number = createIn(kernel, inode.number, 'file', { mode: mode & 0o7777 & ~process.umask });
  const file = new DiskFile(kernel, number, `${path}/#unnamed`, flags);
  file.isLinkable = (flags & O.EXCL) === 0;
  return file;
}

function openOnDisk(thread: Thread, path: string, flags: number, mode: number): DiskFile {
  const has = (bits: number) => (flags & bits) === bits;
  const { kernel, process } = thread;
  const stored = pathOnDisk(thread, path);
  const place = locate(kernel, stored, has(O.NOFOLLOW) || has(O.CREAT | O.EXCL) ? AT.NOFOLLOW : 0);
  const { inode } = place;
  if (!has(O.TRUNC)) disks.noteSought(kernel, place.path);
  if (inode === null) {
    if (!has(O.CREAT)) {
      noteAbsent(kernel, place.path);
      fail(E.NOENT);
    }
    if (path.endsWith('/')) fail(E.ISDIR);
    const number = create(kernel, place, 'file', { mode: mode & 0o7777 & ~process.umask });
    return new DiskFile(kernel, number, place.path, flags);
  }
  if (has(O.CREAT | O.EXCL)) fail(E.EXIST);
  if (has(O.DIRECTORY) && inode.kind !== 'directory') fail(E.NOTDIR);
  if ((inode.mode & S.SOCK) === S.SOCK && !has(O.PATH)) fail(E.NXIO);
  if (inode.kind === 'link' && !has(O.PATH)) fail(E.LOOP);
  if (inode.kind === 'directory' && (flags & (O.ACCMODE | O.CREAT | O.TRUNC)) !== 0) fail(E.ISDIR);
  const file = new DiskFile(kernel, inode.number, stored === path ? place.path : path, flags);
  if (has(O.TRUNC)) file.resize(kernel, 0);
  return file;
}

/** Applies the flags to what `openMadeUp` has found, which may be a file that is open already. */
function reopen({ kernel }: Thread, found: OpenFile, flags: number): OpenFile {
  const has = (bits: number) => (flags & bits) === bits;
  if (has(O.CREAT | O.EXCL)) fail(E.EXIST);
  const kind = found instanceof DiskFile && found.inode(kernel).kind;
  if (has(O.DIRECTORY) && kind !== 'directory') fail(E.NOTDIR);
  if (found instanceof TextFile && (flags & O.ACCMODE) !== O.RDONLY) fail(E.ACCES);
  if (!(found instanceof DiskFile)) return found;
  if (kind === 'directory' && (flags & (O.ACCMODE | O.TRUNC)) !== 0) fail(E.ISDIR);
  if (has(O.TRUNC)) found.resize(kernel, 0);
  return new DiskFile(kernel, found.number, found.path, flags);
}

function open(thread: Thread, folder: number, name: number, given: number, mode: number): number {
  expectModelled('open', given, OPEN_FLAGS);
  const flags = given & ((given & O.PATH) === 0 ? OPEN_FLAGS : PATH_FLAGS);
  if ((flags & O.ACCMODE) === O.ACCMODE) notModelled('open with both O_WRONLY and O_RDWR');
  if ((flags & O.CREAT) !== 0 && (flags & O.DIRECTORY) !== 0) return E.INVAL;
  const path = pathAt(thread, folder, name);
  const found = openMadeUp(thread, path, flags);
  const openReal = (flags & O.TMPFILE) === 0 ? openOnDisk : openUnnamed;
  const file = found ? reopen(thread, found, flags) : openReal(thread, path, flags, mode);
  return addDescriptor(thread.process, file, flags);
}

const onDisk = (file: OpenFile, otherwise: number): DiskFile =>
  file instanceof DiskFile ? file : fail(otherwise);

function readAt(thread: Thread, descriptor: number, parts: Parts, position: number): number {
  const given = fileFor(thread, descriptor, 'read');
  if (position < 0) return E.INVAL;
  if (given instanceof Device) return scatter(thread, parts, given.read(thread, lengthOf(parts)));
  const file = given instanceof TextFile ? given : onDisk(given, E.SPIPE);
  return scatter(thread, parts, file.readAt(thread.kernel, position, lengthOf(parts)));
}

function writeAt(thread: Thread, descriptor: number, parts: Parts, position: number): number {
  const file = fileFor(thread, descriptor, 'write');
  if (position < 0) return E.INVAL;
  if (file instanceof Device) return file.write(thread, gather(thread, parts));
  return onDisk(file, E.SPIPE).writeAt(thread.kernel, position, gather(thread, parts));
}

function sync(thread: Thread, descriptor: number, isDataOnly: boolean): number {
  syncFile(thread.kernel, onDisk(fileOf(thread, descriptor), E.INVAL), isDataOnly);
  return 0;
}

/** `preadv2` and `pwritev2`, for which the position -1 is the current one. */
function transfer(thread: Thread, descriptor: number, parts: Parts, isRead: boolean): Result {
  const [, , , , position = 0, , given = 0] = thread.call;
  const flags = given | 0;
  const syncs = flags & (RWF.DSYNC | RWF.SYNC);
  expectModelled('preadv2 or pwritev2', flags, allOf(RWF));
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
): Result {
  const { kernel, process } = thread;
  const [source, target] = [fileFor(thread, from, 'read'), fileFor(thread, to, 'write')];
  if (!(source instanceof DiskFile || source instanceof TextFile)) return E.INVAL;
  if (target instanceof DiskFile && (target.flags & O.APPEND) !== 0) return E.INVAL;
  const waitMore = () =>
    wait(thread, 'change', patienceOf(target, OPTION.SNDTIMEO), thread.progress || E.AGAIN);
  if (thread.waitsFor !== null && (target.readiness() & ~POLL.IN) === 0) return waitMore();
  for (;;) {
    const at = offset === 0 ? source.position : process.memory.readWord(offset);
    if (at < 0 || length < 0) return E.INVAL;
    const bytes = source.readAt(kernel, at, Math.min(length - thread.progress, MOST_SENT));
    const sent = bytes.length === 0 ? 0 : target.write(thread, bytes);
    if (sent === E.PIPE) raiseInThread(thread, sentBy(process.pid, SIG.PIPE));
    // A pipe takes what fits, and only a socket waits for the rest.
    const mayWait = blocks(target) && (target instanceof Socket || thread.progress === 0);
    if (sent <= 0) return sent === E.AGAIN && mayWait ? waitMore() : thread.progress || sent;
    if (offset === 0) source.position += sent;
    thread.progress += give(thread, offset, words(at + sent), sent);
    // The next write might fail, and hide what has been sent.
    if (target instanceof DiskFile && kernel.diskError !== null) return thread.progress;
  }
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
    expectModelled('fallocate', mode, allOf(FALLOC));
    const file = onDisk(fileFor(thread, descriptor, 'write'), E.SPIPE);
    if (offset < 0 || length <= 0) return E.INVAL;
    const [{ kernel }, how] = [thread, mode & ~FALLOC.KEEP_SIZE];
    if (how !== 0 && how !== FALLOC.ZERO_RANGE && (mode | 0) !== FALLOC.PUNCH_HOLE)
      return E.OPNOTSUPP;
    const reserves = (mode | 0) !== FALLOC.PUNCH_HOLE;
    expectDisk(kernel, file.number, reserves && file.roomAt(kernel, offset, length) < length);
    if (how !== 0) file.punchHole(kernel, offset, offset + length);
    if ((mode & FALLOC.KEEP_SIZE) === 0 && offset + length > file.content(kernel).size)
      file.resize(kernel, offset + length);
    if (reserves) disks.reserve(kernel.disk, file.number, offset, offset + length);
    return 0;
  },
  /** It flushes neither the drive's cache nor the size of the file, so nothing becomes durable. */
  sync_file_range(thread, descriptor, offset, length, flags) {
    onDisk(fileOf(thread, descriptor), E.SPIPE);
    expectFlags(flags, 7);
    return offset < 0 || length < 0 ? E.INVAL : 0;
  },
  sync({ kernel }) {
    if (kernel.diskError !== 'EIO') syncDisk(kernel);
    return 0;
  },
  syncfs(thread, descriptor) {
    const file = fileOf(thread, descriptor);
    if (file instanceof DiskFile && !file.inode(thread.kernel).tmpfs) syncDisk(thread.kernel);
    return 0;
  },
  readahead(thread, descriptor) {
    onDisk(fileFor(thread, descriptor, 'read'), E.INVAL);
    return 0;
  },
  fadvise64(thread, descriptor, _offset, _length, advice) {
    if ((fileOf(thread, descriptor).status(thread.kernel).mode & S.FIFO) !== 0) return E.SPIPE;
    return advice >>> 0 > LAST_ADVICE ? E.INVAL : 0;
  },
  preadv2: (thread, descriptor, vector, count) =>
    transfer(thread, descriptor, readParts(thread, vector, count | 0), true),
  pwritev2: (thread, descriptor, vector, count) =>
    transfer(thread, descriptor, readParts(thread, vector, count | 0), false),
  sendfile: sendFile,
  /** Go copies between sockets with it, and does without it only after this error. */
  splice: () => refuse('the system call splice', E.INVAL),
} satisfies Calls;
