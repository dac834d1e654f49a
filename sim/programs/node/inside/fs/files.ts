/** The system calls on open files. */
import { constants } from 'node:fs';
import { excerptOf, writeOf } from '../../../machine/call-order.ts';
import { readInto, withBytes, withSize, type Content } from '../../../machine/disk/content.ts';
import { inodeOf, record, updateInode, type Inode } from '../../../machine/disk/disk.ts';
import {
  cleanData,
  withContent,
  withFailedSync,
  writtenBack,
} from '../../../machine/disk/file-data.ts';
import { roomAt } from '../../../machine/disk/space.ts';
import { noteSought } from '../../../machine/disk/sought.ts';
import { running } from '../../runtime.ts';
import { SYNC_FLAGS, type Transfer } from './arguments.ts';
import { deviceInode, devices, type Device } from './devices.ts';
import { blockUntil, endOfSlowSync } from './blocking.ts';
import { fileError } from './errors.ts';
import { failsAt, noteFile, reach } from './failpoints.ts';
import { contentOf, diskFaultError, countOpen, create, expectSpace, locate, now } from './tree.ts';
import { ownMap, withUmask } from './tree.ts';
import { reportChange } from './watchers.ts';

interface OpenFile {
  readonly inode: number;
  readonly path: string;
  readonly flags: number;
  readonly device?: Device;
  position: number;
}

const { O_APPEND, O_CREAT, O_DIRECTORY, O_EXCL, O_NOFOLLOW, O_RDWR, O_TRUNC, O_WRONLY } = constants;

const openFiles = (): Map<number, OpenFile> => ownMap('open files');
const mayWrite = (flags: number) => (flags & (O_WRONLY | O_RDWR)) !== 0;
const isStandard = (descriptor: number) => descriptor <= 2;
const deviceBehind = (descriptor: number) =>
  isStandard(descriptor) ? devices.get(descriptor) : openFiles().get(descriptor)?.device;

function fileOf(descriptor: number, syscall: string): OpenFile {
  const file = openFiles().get(descriptor);
  if (file === undefined) throw fileError('EBADF', syscall);
  return file;
}

export function inodeBehind(descriptor: number, syscall: string): Inode {
  if (isStandard(descriptor) || deviceBehind(descriptor) !== undefined) return deviceInode();
  return inodeOf(running().disk, fileOf(descriptor, syscall).inode);
}

/** The path of a descriptor, for reports. */
export function pathBehind(descriptor: number): string {
  return openFiles().get(descriptor)?.path ?? `descriptor ${descriptor}`;
}

export function open(path: string, flags: number, mode: number): number {
  const device = devices.get(path);
  if (device !== undefined) return register({ inode: 0, path, flags, device, position: 0 });
  const has = (bits: number) => bits !== 0 && (flags & bits) === bits;
  const fail = (code: string) => fileError(code, 'open', path);
  const place = locate(path, 'open', !has(O_NOFOLLOW) && !has(O_CREAT | O_EXCL));
  const { inode } = place;
  if (!has(O_TRUNC)) noteSought(running(), place.path);
  if (inode === null) {
    if (!has(O_CREAT)) throw fail('ENOENT');
    if (path.endsWith('/')) throw fail('EISDIR');
    expectSpace('open', false, path);
    reach('create', place.path, 'open');
  } else if (has(O_CREAT | O_EXCL)) throw fail('EEXIST');
  else if (has(O_DIRECTORY) && inode.kind !== 'directory') throw fail('ENOTDIR');
  else if (inode.kind === 'link') throw fail('ELOOP');
  else if (inode.kind === 'directory' && (mayWrite(flags) || has(O_CREAT) || has(O_TRUNC))) {
    throw fail('EISDIR');
  } else if (has(O_TRUNC)) resize(inode, 0, place.path, 'open');
  const number = inode?.number ?? create(place, 'file', { mode: withUmask(mode) });
  countOpen(number, 1);
  return register({ inode: number, path: place.path, flags, position: 0 });
}

/** Returns the lowest free descriptor. */
function register(file: OpenFile): number {
  const files = openFiles();
  let descriptor = 3;
  while (files.has(descriptor)) descriptor++;
  files.set(descriptor, file);
  return descriptor;
}

export function close(descriptor: number): void {
  if (isStandard(descriptor)) return;
  const { inode, device } = fileOf(descriptor, 'close');
  if (device === undefined) countOpen(inode, -1);
  openFiles().delete(descriptor);
}

export function read(descriptor: number, { bytes, position }: Transfer): number {
  const file = fileOf(descriptor, 'read');
  const inode = inodeBehind(descriptor, 'read');
  if ((file.flags & O_WRONLY) !== 0) throw fileError('EBADF', 'read');
  if (file.device !== undefined) return file.device.read(bytes);
  if (inode.kind === 'directory') throw fileError('EISDIR', 'read');
  // Disk faults do not affect the files that ship with the program.
  if (running().diskError === 'EIO' && inode.shipped === null) throw diskFaultError('EIO', 'read');
  if (inode.shipped === null) reach('read', file.path);
  const content = contentOf(inode);
  const from = position ?? file.position;
  const count = Math.max(Math.min(bytes.length, content.size - from), 0);
  readInto(content, from, bytes.subarray(0, count));
  if (inode.shipped === null && count === content.size) {
    noteFile({ kind: 'read', path: file.path, data: excerptOf(bytes.subarray(0, count)) });
  }
  if (position === null) file.position += count;
  return count;
}

/** Reads from the current offset to the end of the file. */
export function readRest(descriptor: number): Buffer {
  const { size } = contentOf(inodeBehind(descriptor, 'fstat'));
  const bytes = Buffer.alloc(Math.max(size - fileOf(descriptor, 'fstat').position, 0));
  read(descriptor, { bytes, position: null });
  return bytes;
}

export function write(descriptor: number, { bytes, position }: Transfer): number {
  const it = running();
  const device = deviceBehind(descriptor);
  if (device !== undefined) {
    device.write(bytes);
    return bytes.length;
  }
  const file = fileOf(descriptor, 'write');
  if (!mayWrite(file.flags)) throw fileError('EBADF', 'write');
  if (bytes.length === 0) return 0;
  const inode = inodeBehind(descriptor, 'write');
  const content = contentOf(inode);
  const at = (file.flags & O_APPEND) === 0 ? (position ?? file.position) : content.size;
  expectSpace('write', roomAt(inode, content, at, bytes.length) < bytes.length);
  it.checkLimit('fileSize', at + bytes.length);
  reach('write', file.path);
  record(it.disk, `write ${file.path} ${at}`, bytes);
  replaceContent(inode, withBytes(content, at, bytes));
  noteFile(writeOf(file.path, bytes, at, content.size));
  reportChange('change', file.path);
  if (position === null) file.position = at + bytes.length;
  return bytes.length;
}

/** Whether it was opened with `O_SYNC` or `O_DSYNC`. */
export function syncsEachWrite(descriptor: number): boolean {
  return ((openFiles().get(descriptor)?.flags ?? 0) & SYNC_FLAGS) !== 0;
}

export function truncate(descriptor: number, size: number): void {
  const { flags, device } = fileOf(descriptor, 'ftruncate');
  if (!mayWrite(flags) || device !== undefined) throw fileError('EINVAL', 'ftruncate');
  resize(inodeBehind(descriptor, 'ftruncate'), size, pathBehind(descriptor), 'ftruncate');
}

function resize(inode: Inode, size: number, path: string, syscall: string): void {
  const it = running();
  reach('truncate', path, syscall);
  it.checkLimit('fileSize', size);
  const content = contentOf(inode);
  record(it.disk, `truncate ${size}`);
  noteFile({ kind: 'truncate', path, size });
  reportChange('change', path);
  if (size !== content.size) replaceContent(inode, withSize(content, size));
  else updateInode(it.disk, inode.number, { modified: now(), changed: now() });
}

function replaceContent(inode: Inode, content: Content): void {
  const { disk, steady } = running();
  const before = inode.shipped === null ? inode.data : cleanData(contentOf(inode));
  const data = withContent(before, content, steady);
  const time = now();
  updateInode(disk, inode.number, { data, shipped: null, modified: time, changed: time });
}

/** Without `done`, the program continues at once, but its messages are held until the sync ends. */
export function sync(descriptor: number, syscall: string, done: (() => void) | null): void {
  if (isStandard(descriptor) || deviceBehind(descriptor) !== undefined)
    throw fileError('EINVAL', syscall);
  const it = running();
  const { number, data } = inodeBehind(descriptor, syscall);
  const isStrict = it.harsh.isOn('strict_sync');
  const fails = failsAt('sync', pathBehind(descriptor)) || it.diskError === 'EIO';
  if (isStrict && fails) {
    updateInode(it.disk, number, { data: withFailedSync(writtenBack(data, it.steady)) });
    record(it.disk, 'failed sync');
  }
  if (it.diskError === 'EIO') throw diskFaultError('EIO', syscall);
  if (fails) throw fileError('EIO', syscall);
  const until = done === null ? endOfSlowSync() : undefined;
  if (until !== undefined) blockUntil(until);
  it.syncs.begin(number, { isStrict, isDataOnly: syscall === 'fdatasync' }, done, until);
  noteFile({ kind: 'sync', path: pathBehind(descriptor), isBlocking: done === null });
}
