/** Opening files, and the calls that need a file with a position. */
import { AT, E, HIGH, O, USER, words } from '../abi.ts';
import { fail } from '../errors.ts';
import { DiskFile } from '../files/disk-file.ts';
import { Device, openMadeUp, TextFile } from '../files/made-up.ts';
import { addDescriptor, fileOf } from '../files/open-file.ts';
import { create, find, locate, statusOf } from '../files/tree.ts';
import { give, type Calls, type OpenFile, type Status, type Thread } from '../kernel.ts';
import { fileFor, gather, lengthOf, readParts, scatter, type Parts } from './descriptors.ts';
import { pathAt } from './paths.ts';

const [STAT_SIZE, BLOCK, SECTOR, X_OK] = [144, 4096, 512, 1];
const EXT4 = 0xef53;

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

function statusAt(thread: Thread, folder: number, name: number, flags: number): Status {
  const { kernel, process } = thread;
  if ((flags & AT.EMPTY_PATH) !== 0 && (name === 0 || process.memory.readString(name) === '')) {
    if ((folder | 0) === AT.FDCWD) return statusOf(find(kernel, process.cwd).inode);
    return fileOf(thread, folder).status(kernel);
  }
  const path = pathAt(thread, folder, name);
  return openMadeUp(thread, path, 0)?.status(kernel) ?? statusOf(find(kernel, path, flags).inode);
}

function giveStatus(thread: Thread, to: number, status: Status): number {
  const { mode, inode = 0, links = 1, size = 0, modified = 0 } = status;
  const time = [Math.floor(modified / 1000), (modified % 1000) * 1e6];
  const sizes = [size, BLOCK, Math.ceil(size / SECTOR)];
  const fields = words(
    1,
    inode,
    links,
    mode + USER * HIGH,
    USER,
    0,
    ...sizes,
    ...time,
    ...time,
    ...time,
  );
  return give(thread, to, Buffer.concat([fields], STAT_SIZE));
}

function access(thread: Thread, folder: number, name: number, mode: number): number {
  const isExecutable = (statusAt(thread, folder, name, 0).mode & 0o111) !== 0;
  return (mode & X_OK) !== 0 && !isExecutable ? E.ACCES : 0;
}

function readAt(thread: Thread, descriptor: number, parts: Parts, position: number): number {
  const file = onDisk(fileFor(thread, descriptor, 'read'), E.SPIPE);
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
  onDisk(fileOf(thread, descriptor), E.INVAL).sync(thread.kernel, isDataOnly);
  return 0;
}

/** 64 GB, of which half is free. */
const describeDisk = (thread: Thread, _file: number, to: number) =>
  give(
    thread,
    to,
    words(EXT4, BLOCK, 1 << 24, 1 << 23, 1 << 23, 1 << 20, 1 << 19, 0, 255, BLOCK, 0, 0, 0, 0, 0),
  );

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
    const from = [0, file.position, file.status(thread.kernel).size ?? 0][whence | 0];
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
  fstat: (thread, descriptor, to) =>
    giveStatus(thread, to, fileOf(thread, descriptor).status(thread.kernel)),
  newfstatat: (thread, folder, name, to, flags) =>
    giveStatus(thread, to, statusAt(thread, folder, name, flags)),
  stat: (thread, name, to) => giveStatus(thread, to, statusAt(thread, AT.FDCWD, name, 0)),
  lstat: (thread, name, to) =>
    giveStatus(thread, to, statusAt(thread, AT.FDCWD, name, AT.NOFOLLOW)),
  access: (thread, name, mode) => access(thread, AT.FDCWD, name, mode),
  faccessat: access,
  faccessat2: access,
  statfs: describeDisk,
  fstatfs: describeDisk,
} satisfies Calls;
