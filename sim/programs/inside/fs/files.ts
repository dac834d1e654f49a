/** Open files: numbers that programs hold, and what can be done with them. */
import { constants } from 'node:fs';
import { running } from '../../turn.ts';
import { setImmediate } from '../timers.ts';
import { fileError } from './errors.ts';
import type { Inode } from './inode.ts';
import { Stats } from './stats.ts';
import { disk, plainPath, type PathLike } from './tree.ts';

interface Open {
  readonly inode: Inode;
  readonly path: string;
  readonly mayRead: boolean;
  readonly mayWrite: boolean;
  readonly appends: boolean;
  /** Every write is synced. */
  readonly syncs: boolean;
  place: number;
}

const table = (): Map<number, Open> => {
  const { modules } = running().own;
  const known = modules.get('open files') as Map<number, Open> | undefined;
  const files = known ?? new Map<number, Open>();
  modules.set('open files', files);
  return files;
};

const { O_APPEND, O_CREAT, O_EXCL, O_RDWR, O_TRUNC, O_WRONLY } = constants;
/** Either bit; Windows has neither, so the number of Linux stands in. */
const SYNCS = constants.O_SYNC | constants.O_DSYNC || 0o10000;
const wordFlags: Readonly<Record<string, number>> = {
  r: 0,
  'r+': O_RDWR,
  w: O_WRONLY | O_CREAT | O_TRUNC,
  'w+': O_RDWR | O_CREAT | O_TRUNC,
  a: O_WRONLY | O_CREAT | O_APPEND,
  'a+': O_RDWR | O_CREAT | O_APPEND,
};

/** Words as Node knows them: x for "it may not exist", s for "written at once". */
function flagsOf(given: string | number): number {
  if (typeof given === 'number') return given;
  const known = wordFlags[given.replace(/[xs]/g, '')];
  if (known !== undefined)
    return known | (given.includes('x') ? O_EXCL : 0) | (given.includes('s') ? SYNCS : 0);
  const error = new TypeError(`The argument 'flags' is invalid. Received '${given}'`);
  throw Object.assign(error, { code: 'ERR_INVALID_ARG_VALUE' });
}
const now = () => Math.floor(running().now());

/** Nothing can be written while the disk is full or fails. */
export function expectSpace(syscall: string, path?: string): void {
  const { diskError } = running();
  if (diskError !== null) throw fileError(diskError, syscall, path);
}

/** The bytes of a file that is open for reading. A program's code is not on the disk that fails. */
function readable({ mayRead, inode }: Open): Buffer {
  if (!mayRead) throw fileError('EBADF', 'read');
  if (inode.kind === 'directory') throw fileError('EISDIR', 'read');
  if (running().diskError === 'EIO' && !inode.isCode) throw fileError('EIO', 'read');
  return inode.content;
}

export function openSync(given: PathLike, flags: string | number = 'r', mode = 0o644): number {
  const path = plainPath(given);
  const bits = flagsOf(flags);
  const has = (flag: number) => (bits & flag) === flag;
  const mayWrite = (bits & (O_WRONLY | O_RDWR)) !== 0;
  const tree = disk();
  const { inode } = tree.place(path, 'open');
  if (inode === null && !has(O_CREAT)) throw fileError('ENOENT', 'open', path);
  if (inode !== null && has(O_CREAT | O_EXCL)) throw fileError('EEXIST', 'open', path);
  if (inode?.kind === 'directory' && (mayWrite || has(O_CREAT)))
    throw fileError('EISDIR', 'open', path);
  if (inode === null) expectSpace('open', path);
  const file = inode ?? tree.make(path, 'file', now(), mode);
  if (has(O_TRUNC)) file.truncate(0, now());
  const files = table();
  let number = 3;
  while (files.has(number)) number++;
  files.set(number, {
    inode: file,
    path,
    mayRead: !has(O_WRONLY),
    mayWrite,
    appends: has(O_APPEND),
    syncs: (bits & SYNCS) !== 0,
    place: 0,
  });
  return number;
}

/** Loggers write to standard output and error by their numbers. */
const isOutput = (descriptor: number) => descriptor === 1 || descriptor === 2;

export function fileOf(descriptor: number, syscall: string): Open {
  const file = table().get(descriptor);
  if (file === undefined) throw fileError('EBADF', syscall);
  return file;
}
/** From the present place of a file to its end. */
export function readRest(descriptor: number): Buffer {
  const file = fileOf(descriptor, 'fstat');
  const rest = readable(file).subarray(file.place);
  file.place += rest.length;
  return rest;
}
export function closeSync(descriptor: number): void {
  if (!isOutput(descriptor)) fileOf(descriptor, 'close');
  table().delete(descriptor);
}

type Bytes = NodeJS.ArrayBufferView;
const viewOf = (bytes: Bytes) => Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
export interface Range {
  readonly offset?: number;
  readonly length?: number;
  readonly position?: number | null;
}

/** (fd, buffer, offset, length, position) or (fd, buffer, { offset, length, position }) */
export function readSync(
  descriptor: number,
  into: Bytes,
  given: number | Range | null = 0,
  length?: number,
  position?: number | bigint | null,
): number {
  const file = fileOf(descriptor, 'read');
  const content = readable(file);
  const range = typeof given === 'object' ? (given ?? {}) : { offset: given, length, position };
  const target = viewOf(into);
  const offset = range.offset ?? 0;
  const wanted = range.length ?? target.length - offset;
  const isOwnPlace =
    range.position === undefined || range.position === null || range.position === -1;
  const from = isOwnPlace ? file.place : Number(range.position);
  const part = content.subarray(from, from + wanted);
  part.copy(target, offset);
  if (isOwnPlace) file.place = from + part.length;
  return part.length;
}

/** (fd, buffer, offset, length, position) or (fd, text, position, encoding) */
export function writeSync(descriptor: number, what: Bytes | string, ...given: unknown[]): number {
  const [first, second, third] = given;
  const isText = typeof what === 'string';
  const range = typeof first === 'object' && first !== null ? (first as Range) : null;
  const whole = isText
    ? Buffer.from(what, typeof second === 'string' ? (second as BufferEncoding) : 'utf8')
    : viewOf(what);
  const offset = isText ? 0 : (((range === null ? first : range.offset) ?? 0) as number);
  const length = isText
    ? whole.length
    : ((range?.length ?? second ?? whole.length - offset) as number);
  const bytes = whole.subarray(offset, offset + length);
  if (isOutput(descriptor)) {
    const { stdout, stderr } = running().own.process as unknown as NodeJS.Process;
    (descriptor === 1 ? stdout : stderr).write(bytes);
    return length;
  }
  const file = fileOf(descriptor, 'write');
  if (!file.mayWrite) throw fileError('EBADF', 'write');
  expectSpace('write');
  const position = isText ? first : (range?.position ?? third);
  const isOwnPlace = typeof position !== 'number' || position < 0;
  const at = file.appends ? file.inode.size : isOwnPlace ? file.place : position;
  file.inode.write(bytes, at, now());
  if (isOwnPlace) file.place = at + length;
  if (file.syncs) syncNow(descriptor);
  return length;
}

export function ftruncateSync(descriptor: number, size = 0): void {
  const { inode, mayWrite } = fileOf(descriptor, 'ftruncate');
  if (!mayWrite) throw fileError('EINVAL', 'ftruncate');
  inode.truncate(size, now());
}
export function fstatSync(descriptor: number): Stats {
  return new Stats(fileOf(descriptor, 'fstat').inode);
}

/** What has been written to this file, and all names so far, survive a machine without power. */
function persist(descriptor: number, waits: boolean, done: () => void): void {
  if (isOutput(descriptor)) throw fileError('EINVAL', 'fsync');
  const { inode } = fileOf(descriptor, 'fsync');
  expectSpace('fsync');
  running().persist(disk().image(inode), waits, done);
  inode.sync();
}
/** Whatever the program says afterwards waits for the disk, as it would have waited itself. */
export function syncNow(descriptor: number): void {
  persist(descriptor, true, () => {});
}
export function sync(descriptor: number, done: (error: Error | null) => void): void {
  try {
    persist(descriptor, false, () => done(null));
  } catch (error) {
    setImmediate(() => done(error as Error));
  }
}
