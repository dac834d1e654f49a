/** The attributes of files. Each belongs to the node's user, who may read and write all of them. */
import { disks, type Inode } from '../../machine/index.ts';
import { AT, E, HIGH, S, USER, wordAt, words } from '../abi.ts';
import { fail, refuse } from '../errors.ts';
import { openMadeUp } from '../files/made-up.ts';
import { expectFlags, fileOf, fileOrPathOf } from '../files/open-file.ts';
import { pathOnDisk } from '../files/proc.ts';
import { find, statusOf, wallMs } from '../files/tree.ts';
import { give, type Calls, type Status, type Thread } from '../kernel.ts';
import { fileBehind, linkTarget, pathFrom } from './paths.ts';
import { changeIds } from './users.ts';

const [STAT_SIZE, BLOCK, SECTOR, X_OK, EXT4, TMPFS] = [144, 4096, 512, 1, 0xef53, 0x102_1994];
const [UTIME_NOW, UTIME_OMIT] = [0x3fff_ffff, 0x3fff_fffe];

const LOOKUP = AT.NOFOLLOW | AT.EMPTY_PATH;

const statusOfPath = (thread: Thread, path: string, flags = 0): Status =>
  statusOf(thread.kernel, find(thread.kernel, pathOnDisk(thread, path), flags).inode);

function statusAt(thread: Thread, folder: number, name: number, flags = 0): Status {
  const { kernel, process } = thread;
  expectFlags(flags, LOOKUP);
  if ((flags & AT.EMPTY_PATH) !== 0 && (name === 0 || process.memory.readString(name) === '')) {
    if ((folder | 0) === AT.FDCWD) return statusOfPath(thread, process.cwd);
    return statusOfOpen(thread, folder, fileOrPathOf);
  }
  const given = pathFrom(thread, folder, process.memory.readString(name));
  const target = linkTarget(thread, given);
  if ((flags & AT.NOFOLLOW) !== 0 && (target ?? fileBehind(thread, given)))
    return { mode: S.LNK | 0o777 };
  const path = target ?? given;
  return openMadeUp(thread, path, 0)?.status(kernel) ?? statusOfPath(thread, path, flags);
}

const statusOfOpen = (thread: Thread, descriptor: number, lookUp = fileOf): Status =>
  lookUp(thread, descriptor).status(thread.kernel);

function giveStatus(thread: Thread, to: number, status: Status): number {
  const { mode, inode = 0, links = 1, size = 0, occupied = 0, device = 0 } = status;
  const times = [status.accessed, status.modified, status.changed].flatMap((ms = 0) => {
    const seconds = Math.floor(ms / 1000);
    return [seconds, (ms - 1000 * seconds) * 1e6];
  });
  const first = [
    status.fileSystem ?? 1,
    status.serial ?? inode,
    links,
    mode + USER * HIGH,
    USER,
    device,
  ];
  const fields = words(...first, size, BLOCK, occupied / SECTOR, ...times);
  return give(thread, to || fail(E.FAULT), Buffer.concat([fields], STAT_SIZE));
}

function access(thread: Thread, folder: number, name: number, mode: number, flags: number): number {
  expectFlags(mode, 7);
  const isExecutable = (statusAt(thread, folder, name, flags & ~AT.EACCESS).mode & 0o111) !== 0;
  return (mode & X_OK) !== 0 && !isExecutable ? E.ACCES : 0;
}

/** Devices and the files of /proc are not the user's. */
function change({ kernel }: Thread, { inode }: Status, fields: Partial<Inode>): number {
  disks.updateInode(kernel.disk, inode ?? fail(E.PERM), { ...fields, changed: wallMs(kernel) });
  // The number of an inode depends on where the project lies.
  disks.record(kernel.disk, `attributes ${JSON.stringify(fields)}`);
  return 0;
}

const changeMode = (thread: Thread, status: Status, mode: number) =>
  change(thread, status, {
    mode: (mode & 0o7777) | ((status.mode & S.SOCK) === S.SOCK ? S.SOCK : 0),
  });

const changeOwner = (_status: Status, ...ids: number[]) => changeIds(...ids);

/** `times`: the address of two `timeval`, or null for the present. */
function changeTimes(thread: Thread, status: Status, times: number): number {
  const timeAt = (offset: number): number => {
    if (times === 0) return wallMs(thread.kernel);
    const time = thread.process.memory.read(times + offset, 16);
    const microseconds = wordAt(time, 8);
    if (microseconds < 0 || microseconds >= 1e6) fail(E.INVAL);
    return wordAt(time) * 1000 + Math.floor(microseconds / 1000);
  };
  return change(thread, status, { accessed: timeAt(0), modified: timeAt(16) });
}

/** The file system has no extended attributes. */
const noAttributes = (_status: Status) => E.OPNOTSUPP;
const attributeOf = (flags: number) => (thread: Thread, name: number) =>
  noAttributes(statusAt(thread, AT.FDCWD, name, flags));
const attributeOfOpen = (thread: Thread, descriptor: number) =>
  noAttributes(statusOfOpen(thread, descriptor));
const refuseAttribute = (): never => refuse('setting an extended attribute', E.OPNOTSUPP);

/** 64 GB, of which half is free unless the disk is full. */
function describeDisk(thread: Thread, { fileSystem }: Status, to: number): number {
  const free = thread.kernel.diskError === 'ENOSPC' && !fileSystem ? 0 : 1 << 23;
  if (free === 0) thread.kernel.isFilling = false;
  const fields = [fileSystem ? TMPFS : EXT4, BLOCK, 1 << 24, free, free, 1 << 20, 1 << 19];
  return give(thread, to, words(...fields, 0, 255, BLOCK, 0, 0, 0, 0, 0));
}

export const statusCalls = {
  fstat: (thread, descriptor, to) =>
    giveStatus(thread, to, statusOfOpen(thread, descriptor, fileOrPathOf)),
  newfstatat: (thread, folder, name, to, flags) =>
    giveStatus(
      thread,
      to,
      statusAt(thread, folder, name, flags & ~(AT.NO_AUTOMOUNT | AT.SYNC_TYPE)),
    ),
  stat: (thread, name, to) => giveStatus(thread, to, statusAt(thread, AT.FDCWD, name)),
  lstat: (thread, name, to) =>
    giveStatus(thread, to, statusAt(thread, AT.FDCWD, name, AT.NOFOLLOW)),
  access: (thread, name, mode) => access(thread, AT.FDCWD, name, mode, 0),
  faccessat: (thread, folder, name, mode) => access(thread, folder, name, mode, 0),
  faccessat2: access,
  statfs: (thread, name, to) => describeDisk(thread, statusAt(thread, AT.FDCWD, name), to),
  fstatfs: (thread, descriptor, to) =>
    describeDisk(thread, statusOfOpen(thread, descriptor, fileOrPathOf), to),
  chmod: (thread, name, mode) => changeMode(thread, statusAt(thread, AT.FDCWD, name), mode),
  fchmod(thread, descriptor, mode) {
    const file = fileOf(thread, descriptor);
    const status = file.status(thread.kernel);
    const kind = status.mode & ~0o7777;
    if (kind !== S.SOCK && kind !== S.FIFO) return changeMode(thread, status, mode);
    file.permissions = mode & 0o7777;
    return 0;
  },
  fchmodat: (thread, folder, name, mode) =>
    changeMode(thread, statusAt(thread, folder, name), mode),
  chown: (thread, name, user, group) => changeOwner(statusAt(thread, AT.FDCWD, name), user, group),
  lchown: (thread, name, user, group) =>
    changeOwner(statusAt(thread, AT.FDCWD, name, AT.NOFOLLOW), user, group),
  fchown: (thread, descriptor, user, group) =>
    changeOwner(statusOfOpen(thread, descriptor), user, group),
  fchownat: (thread, folder, name, user, group, flags) =>
    changeOwner(statusAt(thread, folder, name, flags), user, group),
  /** The times of a file are whole milliseconds. */
  utimensat(thread, folder, name, times, flags) {
    const status =
      name === 0 ? statusOfOpen(thread, folder) : statusAt(thread, folder, name, flags);
    const fields: { accessed?: number; modified?: number } = {};
    for (const [i, field] of (['accessed', 'modified'] as const).entries()) {
      const time =
        times === 0 ? words(0, UTIME_NOW) : thread.process.memory.read(times + 16 * i, 16);
      const part = wordAt(time, 8);
      if (part === UTIME_NOW) fields[field] = wallMs(thread.kernel);
      else if (part >= 0 && part < 1e9)
        fields[field] = wordAt(time) * 1000 + Math.floor(part / 1e6);
      else if (part !== UTIME_OMIT) return E.INVAL;
    }
    return Object.keys(fields).length === 0 ? 0 : change(thread, status, fields);
  },
  utimes: (thread, name, times) => changeTimes(thread, statusAt(thread, AT.FDCWD, name), times),
  futimesat(thread, folder, name, times) {
    const status = name === 0 ? statusOfOpen(thread, folder) : statusAt(thread, folder, name);
    return changeTimes(thread, status, times);
  },
  setxattr: refuseAttribute,
  lsetxattr: refuseAttribute,
  fsetxattr: refuseAttribute,
  getxattr: attributeOf(0),
  lgetxattr: attributeOf(AT.NOFOLLOW),
  fgetxattr: attributeOfOpen,
  listxattr: attributeOf(0),
  llistxattr: attributeOf(AT.NOFOLLOW),
  flistxattr: attributeOfOpen,
} satisfies Calls;
