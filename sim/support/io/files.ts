/** Reads files, and explains errors in reading and writing them. */
import { closeSync, existsSync, fstatSync, lstatSync, mkdirSync, openSync } from 'node:fs';
import { readdirSync, readFileSync, readSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';
import { nearest } from '../suggest/index.ts';
import { UsageError } from './exit.ts';

/** Node reads no file of 2 GiB or more. */
export const MOST_BYTES = 2_000_000_000;

/**
 * Reads a file that must exist. `-` is standard input. `ext` is used to suggest another file. A
 * file larger than `atMost` bytes is rejected without being read in full.
 */
export function readBytes(
  path: string,
  io: { readInput(atMost: number): Uint8Array },
  ext: string,
  atMost = MOST_BYTES,
): Uint8Array {
  const isInput = path === '-';
  const name = isInput ? 'the standard input' : path;
  let bytes: Uint8Array | null = null;
  try {
    if (isInput) bytes = io.readInput(atMost);
    // A pipe or a device has no size, and perhaps no end.
    else if (!isFile(path)) bytes = readStart(path, atMost);
    else if (statSync(path).size <= atMost) bytes = readFileSync(path);
  } catch (error) {
    throw new UsageError(readingProblem(name, ext, codeOf(error)));
  }
  if (bytes !== null && bytes.length <= atMost) return bytes;
  throw new UsageError(`${name} is too large: expected at most ${atMost / 1_000_000} MB`);
}

/**
 * Decodes a file and normalizes its line endings. It is UTF-8 unless a byte-order mark says
 * otherwise. Invalid bytes become U+FFFD, or throw if `fatal` is set.
 */
export function decodeText(bytes: Uint8Array, { fatal = false } = {}): string {
  const decoder = new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8', { fatal });
  return decoder.decode(bytes).replaceAll(/\r\n?/g, '\n');
}

/** The first bytes of a plain file; null for anything that cannot be read twice, or at all. */
export function peek(path: string): Uint8Array | null {
  try {
    return path !== '-' && isFile(path) ? readStart(path, 0) : null;
  } catch {
    // `readBytes` says why.
    return null;
  }
}

interface FileBytes {
  readonly length: number;
  subarray(from: number, to: number): Uint8Array;
}

/** Reads parts of an open file on demand. */
export function fileBytes(file: number): FileBytes {
  const length = fstatSync(file).size;
  return {
    length,
    subarray(from, to) {
      const bytes = new Uint8Array(Math.min(to, length) - from);
      for (let at = 0, count = 1; at < bytes.length && count > 0; at += count) {
        count = readSync(file, bytes, at, Math.min(bytes.length - at, MOST_BYTES), from + at);
      }
      return bytes;
    },
  };
}

/** Null unless the path is a readable plain file. */
export function withFileBytes<Result>(
  path: string,
  read: (bytes: FileBytes) => Result,
): Result | null {
  if (peek(path) === null) return null;
  const file = openSync(path, 'r');
  try {
    return read(fileBytes(file));
  } finally {
    closeSync(file);
  }
}

/** Reads a file, but stops shortly after `atMost` bytes. */
function readStart(path: string, atMost: number): Uint8Array {
  const file = openSync(path, 'r');
  try {
    return readOpen(file, atMost);
  } finally {
    closeSync(file);
  }
}

/** Reads the rest of an open file or pipe, but stops shortly after `atMost` bytes. */
export function readOpen(file: number, atMost: number): Uint8Array {
  const chunks: Uint8Array[] = [];
  for (let length = 0, isDone = false; !isDone && length <= atMost;) {
    const chunk = Buffer.allocUnsafe(65_536);
    const count = readSome(file, chunk);
    chunks.push(chunk.subarray(0, count));
    length += count;
    isDone = count === 0;
  }
  return Buffer.concat(chunks);
}

/** A non-blocking pipe returns EAGAIN until there is data. */
function readSome(file: number, chunk: Buffer): number {
  for (;;) {
    try {
      return readSync(file, chunk);
    } catch (error) {
      if (codeOf(error) !== 'EAGAIN') throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10);
    }
  }
}

/**
 * Creates a folder and its parents. Node's `recursive` option loops forever on a file system that
 * allows no folders (/proc).
 */
export function makeFolder(path: string): void {
  if (isFolder(path)) return;
  const parent = dirname(path);
  if (parent !== path) makeFolder(parent);
  try {
    mkdirSync(path);
  } catch (error) {
    // Another process may have created it in the meantime.
    if (!isFolder(path)) throw error;
  }
}

export function isFile(path: string): boolean {
  try {
    return statSync(path).isFile();
  } catch {
    return false;
  }
}

export function isFolder(path: string): boolean {
  try {
    return statSync(path).isDirectory();
  } catch {
    return false;
  }
}

export function writingProblem(path: string, code: string): string {
  const why: Readonly<Record<string, string>> = {
    EACCES: 'permission denied',
    EPERM: 'permission denied',
    ENOENT: 'the folder cannot be created',
    EROFS: 'the file system is read-only',
    ENOSPC: 'no space is left on the device',
    EDQUOT: 'the disk quota is used up',
    EFBIG: 'it is larger than the limit on the size of a file (ulimit -f)',
    EISDIR: 'it is a folder',
    ENOTDIR: 'a part of the path is a file, not a folder',
    EEXIST: 'a part of the path is a file, not a folder',
    ELOOP: 'its symbolic links form a loop',
    ENAMETOOLONG: 'the name is too long',
  };
  return `cannot write ${path}: ${why[code] ?? code}`;
}

/** The code of a system error, else its text. */
export function codeOf(error: unknown): string {
  const { code } = error as { code?: unknown };
  return typeof code === 'string' ? code : String(error);
}

function readingProblem(path: string, ext: string, code: string): string {
  switch (code) {
    case 'ENOENT': {
      if (lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() === true) {
        return `cannot read ${path}: it is a broken symbolic link`;
      }
      const near = nearestFile(path);
      return `there is no file ${path}${near === null ? '' : `; did you mean ${near}?`}`;
    }
    case 'EISDIR': {
      const inside = filesOf(path).find((name) => name.endsWith(ext));
      const hint = inside === undefined ? '' : `, such as ${join(path, inside)}`;
      return `${path} is a folder: name a file in it${hint}`;
    }
    case 'EACCES':
      return `cannot read ${path}: permission denied`;
    case 'ENOTDIR':
      return `cannot read ${path}: a part of the path is a file, not a folder`;
    case 'ELOOP':
      return `cannot read ${path}: its symbolic links form a loop`;
    default:
      return `cannot read ${path}: ${code}`;
  }
}

/** Whether two paths lead to the same regular file. A device may be both input and output. */
export function isSameFile(one: string, other: string): boolean {
  try {
    const [a, b] = [statSync(one, { bigint: true }), statSync(other, { bigint: true })];
    return a.isFile() && a.dev === b.dev && a.ino === b.ino;
  } catch {
    // One of them does not exist.
    return false;
  }
}

/** The file that was most likely meant: one of that name in a subfolder, or a similar name. */
function nearestFile(path: string): string | null {
  const folder = dirname(path);
  const names = filesOf(folder);
  const stemOf = (file: string): string => file.replace(/\.\w+$/, '');
  const name = basename(path);
  const below = names.map((inner) => join(folder, inner, name)).find(existsSync);
  if (below !== undefined) return below;
  const stem = nearest(stemOf(name), names.map(stemOf));
  const alike = names.filter((other) => stemOf(other) === stem);
  const near = nearest(name, alike) ?? alike[0];
  if (near === undefined || isFolder(join(folder, near))) return null;
  return join(folder, near);
}

export function filesOf(folder: string): string[] {
  try {
    return readdirSync(folder).toSorted();
  } catch {
    // A folder that cannot be read has no files to suggest.
    return [];
  }
}
