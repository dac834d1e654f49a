/** Directories and the names in them. */
import { disks, type Inode } from '../../machine/index.ts';
import { AT, E, roundUp, words } from '../abi.ts';
import { inFolderOrder } from '../choices.ts';
import { expectModelled, fail } from '../errors.ts';
import { DiskFile } from '../files/disk-file.ts';
import { expectFlags, fileOf, fileOrPathOf, openFiles } from '../files/open-file.ts';
import { pathOnDisk, procEntry } from '../files/proc.ts';
import {
  changeNames,
  childOf,
  create,
  find,
  locate,
  namesIn,
  noteListed,
  serialOf,
} from '../files/tree.ts';
import { give, type Calls, type Thread } from '../kernel.ts';
import { encodeText } from '../text.ts';
import { fileBehind, labelOf, linkTarget, pathAt, pathFrom } from './paths.ts';

const ENTRY_TYPES = { directory: 4, file: 8, link: 10 };
/** Offsets in `struct linux_dirent64`. */
const ENTRY = { length: 16, type: 18, name: 19 };

const RENAME_NOREPLACE = 1;

const entryAt = (thread: Thread, folder: number, name: number) =>
  locate(thread.kernel, pathAt(thread, folder, name).replace(/(?<=[^/])\/+$/, ''), AT.NOFOLLOW);

const tmpfsOf = ({ kernel }: Thread, number: number) => disks.inodeOf(kernel.disk, number).tmpfs;

function makeDirectory(thread: Thread, folder: number, name: number, mode: number): number {
  create(thread.kernel, entryAt(thread, folder, name), 'directory', {
    mode: mode & 0o7777 & ~thread.process.umask,
  });
  return 0;
}

function remove(thread: Thread, folder: number, name: number, flags: number): number {
  expectFlags(flags, AT.REMOVEDIR);
  if (flags !== 0 && /(?:^|\/)\.\/*$/.test(thread.process.memory.readString(name))) return E.INVAL;
  const place = entryAt(thread, folder, name);
  const { kind, number } = place.inode ?? fail(E.NOENT);
  if ((flags & AT.REMOVEDIR) === 0) {
    if (kind === 'directory') return E.ISDIR;
  } else if (kind !== 'directory') return E.NOTDIR;
  else if (place.path === '/') return E.BUSY;
  else if (namesIn(thread.kernel.disk, number).length > 0) return E.NOTEMPTY;
  changeNames(thread.kernel, `deletion of ${place.path}`, [place, 0]);
  return 0;
}

function rename(
  thread: Thread,
  folder: number,
  name: number,
  newFolder: number,
  newName: number,
): number {
  const [from, to] = [entryAt(thread, folder, name), entryAt(thread, newFolder, newName)];
  if (tmpfsOf(thread, from.directory) !== tmpfsOf(thread, to.directory)) return E.XDEV;
  const { kind, number } = from.inode ?? fail(E.NOENT);
  if (to.inode?.number === number) return 0;
  if (to.path.startsWith(`${from.path}/`)) return E.INVAL;
  if (to.inode?.kind === 'directory') {
    if (kind !== 'directory') return E.ISDIR;
    if (namesIn(thread.kernel.disk, to.inode.number).length > 0) return E.NOTEMPTY;
  } else if (to.inode !== null && kind === 'directory') return E.NOTDIR;
  changeNames(thread.kernel, `rename of ${from.path} to ${to.path}`, [to, number], [from, 0]);
  // Open directories and working directories are known by their paths.
  const moved = (path: string) =>
    `${path}/`.startsWith(`${from.path}/`) ? to.path + path.slice(from.path.length) : path;
  for (const file of new Set(openFiles(thread.kernel)))
    if (file instanceof DiskFile) file.path = moved(file.path);
  for (const process of thread.kernel.processes) process.cwd = moved(process.cwd);
  return 0;
}

/** What `linkat` gives another name. It may be an open file. */
function sourceOfLink(
  thread: Thread,
  folder: number,
  address: number,
  flags: number,
): Inode | DiskFile {
  const [name, follows] = [thread.process.memory.readString(address), (flags & AT.FOLLOW) !== 0];
  const file =
    name === '' && (flags & AT.EMPTY_PATH) !== 0
      ? fileOrPathOf(thread, folder)
      : follows && fileBehind(thread, pathFrom(thread, folder, name));
  if (file) return file instanceof DiskFile ? file : fail(E.XDEV);
  return find(thread.kernel, pathAt(thread, folder, address), follows ? 0 : AT.NOFOLLOW).inode;
}

function link(
  thread: Thread,
  folder: number,
  name: number,
  newFolder: number,
  newName: number,
  flags: number,
): number {
  expectFlags(flags, AT.FOLLOW | AT.EMPTY_PATH);
  const source = sourceOfLink(thread, folder, name, flags);
  const to = entryAt(thread, newFolder, newName);
  const { kind, number, links, tmpfs } = disks.inodeOf(thread.kernel.disk, source.number);
  if (to.inode !== null) return E.EXIST;
  if (tmpfs !== tmpfsOf(thread, to.directory)) return E.XDEV;
  if (kind === 'directory') return E.PERM;
  if (links === 0 && source instanceof DiskFile) {
    if (!source.isLinkable) return E.NOENT;
    [source.path, source.isLinkable] = [to.path, false];
  }
  changeNames(thread.kernel, `creation of ${to.path}`, [to, number]);
  return 0;
}

function makeLink(thread: Thread, target: number, folder: number, name: number): number {
  const fields = { target: thread.process.memory.readString(target) || fail(E.NOENT) };
  create(thread.kernel, entryAt(thread, folder, name), 'link', fields);
  return 0;
}

function readLink(thread: Thread, folder: number, name: number, to: number, size: number): number {
  const { kernel, process } = thread;
  const path = pathFrom(thread, folder, process.memory.readString(name));
  const file = fileBehind(thread, path);
  const target =
    linkTarget(thread, path) ??
    (file && labelOf(thread, file)) ??
    (procEntry(thread, path) === null ? find(kernel, path, AT.NOFOLLOW).inode.target : '');
  if ((size | 0) <= 0) return E.INVAL;
  const bytes = encodeText(target).subarray(0, size | 0);
  return target === '' ? E.INVAL : give(thread, to, bytes, bytes.length);
}

function changeDirectory(thread: Thread, to: string): number {
  const stored = pathOnDisk(thread, to);
  const { inode, path } = find(thread.kernel, stored);
  if (inode.kind !== 'directory') return E.NOTDIR;
  thread.process.cwd = stored === to ? path : to;
  return 0;
}

function list(thread: Thread, descriptor: number, to: number, size: number): number {
  const { kernel } = thread;
  const file = fileOf(thread, descriptor);
  if (!(file instanceof DiskFile) || file.inode(kernel).kind !== 'directory') return E.NOTDIR;
  const inProc = procEntry(thread, file.path);
  const isMadeUp = inProc?.kind === 'directory';
  if (file.position === 0 || file.listing === null) {
    const names = isMadeUp
      ? inProc.names
      : inFolderOrder(kernel, file.path, namesIn(kernel.disk, file.number));
    file.listing = ['.', '..', ...names];
    file.noteAccess(kernel);
    noteListed(kernel, file.inode(kernel));
  }
  let used = 0;
  for (const name of file.listing.slice(file.position)) {
    const bytes = encodeText(name);
    const entry = Buffer.alloc(roundUp(ENTRY.name + bytes.length + 1, 8));
    if (used + entry.length > size >>> 0) return used || E.INVAL;
    const isDots = name === '.' || name === '..';
    const inode =
      isDots || isMadeUp
        ? disks.inodeOf(kernel.disk, file.number)
        : childOf(kernel.disk, file.number, name);
    file.position++;
    if (inode === null) continue;
    entry.set(words(serialOf(inode), file.position));
    entry.writeUInt16LE(entry.length, ENTRY.length);
    const { kind } = procEntry(thread, `${file.path}/${name}`) ?? inode;
    entry[ENTRY.type] = ENTRY_TYPES[kind];
    entry.set(bytes, ENTRY.name);
    used += give(thread, to + used, entry, entry.length);
  }
  return used;
}

export const nameCalls = {
  mkdirat: makeDirectory,
  mkdir: (thread, name, mode) => makeDirectory(thread, AT.FDCWD, name, mode),
  unlinkat: remove,
  unlink: (thread, name) => remove(thread, AT.FDCWD, name, 0),
  rmdir: (thread, name) => remove(thread, AT.FDCWD, name, AT.REMOVEDIR),
  renameat: rename,
  rename: (thread, from, to) => rename(thread, AT.FDCWD, from, AT.FDCWD, to),
  renameat2(thread, folder, name, newFolder, newName, flags) {
    expectModelled('renameat2', flags, RENAME_NOREPLACE);
    if ((flags | 0) !== 0 && entryAt(thread, newFolder, newName).inode !== null) return E.EXIST;
    return rename(thread, folder, name, newFolder, newName);
  },
  linkat: link,
  link: (thread, from, to) => link(thread, AT.FDCWD, from, AT.FDCWD, to, 0),
  symlinkat: makeLink,
  symlink: (thread, target, name) => makeLink(thread, target, AT.FDCWD, name),
  readlinkat: readLink,
  readlink: (thread, name, to, size) => readLink(thread, AT.FDCWD, name, to, size),
  getdents64: list,
  chdir: (thread, name) => changeDirectory(thread, pathAt(thread, AT.FDCWD, name)),
  fchdir: (thread, descriptor) => changeDirectory(thread, pathFrom(thread, descriptor, '.')),
  getcwd(thread, to, size) {
    const bytes = encodeText(`${thread.process.cwd}\0`);
    return bytes.length > size ? E.RANGE : give(thread, to, bytes, bytes.length);
  },
  umask({ process }, mask) {
    const before = process.umask;
    process.umask = mask & 0o777;
    return before;
  },
} satisfies Calls;
