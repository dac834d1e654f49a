/** What stat() and readdir() return. */
import type { Inode, Kind } from '../../../machine/disk/disk.ts';
import { contentOf } from './tree.ts';

const TYPE_BITS = 0o170000;
const types: Readonly<Record<Kind, number>> = {
  file: 0o100000,
  directory: 0o40000,
  link: 0o120000,
};

/** Each method with its bits in a mode. The order is that of the `UV_DIRENT_` constants, from 1. */
const TESTS = Object.entries({
  isFile: types.file,
  isDirectory: types.directory,
  isSymbolicLink: types.link,
  isFIFO: 0o10000,
  isSocket: 0o140000,
  isCharacterDevice: 0o20000,
  isBlockDevice: 0o60000,
});

const FIELDS = ['dev', 'mode', 'nlink', 'uid', 'gid', 'rdev', 'blksize', 'ino', 'size', 'blocks'];
const TIMES = ['atime', 'mtime', 'ctime', 'birthtime'];
type Fields = Record<string, unknown>;

const nanosecondsOf = (ms: number): bigint => BigInt(Math.round(ms * 1000)) * 1000n;

function fill(stats: Fields, values: readonly number[], isBigint: boolean): Fields {
  const number = (value?: number) => (isBigint ? BigInt(Math.floor(value ?? 0)) : value);
  const times = values.slice(FIELDS.length);
  FIELDS.forEach((name, i) => (stats[name] = number(values[i])));
  TIMES.forEach((name, i) => (stats[`${name}Ms`] = number(times[i])));
  if (isBigint) {
    times.forEach((ms, i) => (stats[`${TIMES[i]}Ns`] = nanosecondsOf(ms)));
  }
  return stats;
}

/** A function, as in Node, because packages call it on objects of their own. */
export function Stats(this: Fields, ...values: number[]): void {
  // oxlint-disable-next-line oxc/no-this-in-exported-function -- it is a constructor.
  fill(this, values, false);
}
function BigIntStats(): void {}

/** As in Node, the time becomes a field when it is first read. */
function defineTime(prototype: object, name: string, make: (stats: Fields) => unknown): void {
  function set(this: Fields, value: unknown): void {
    const how = { value, writable: true, enumerable: true, configurable: true };
    Object.defineProperty(this, name, how);
  }
  function get(this: Fields): unknown {
    set.call(this, make(this));
    return this[name];
  }
  Object.defineProperty(prototype, name, { get, set, enumerable: true, configurable: true });
}

for (const name of TIMES) {
  const msOf = (stats: Fields) => Number(stats[`${name}Ms`]);
  const nsOf = (stats: Fields) => (stats[`${name}Ns`] ?? nanosecondsOf(msOf(stats))) as bigint;
  for (const { prototype } of [Stats, BigIntStats]) {
    defineTime(prototype as object, name, (stats) => new Date(Math.round(msOf(stats))));
    defineTime(prototype as object, `${name}Instant`, (stats) => new Temporal.Instant(nsOf(stats)));
  }
}

const TYPE = Symbol('type');

export class Dirent {
  readonly name: string | Buffer;
  readonly parentPath: string;
  readonly [TYPE]: number;
  constructor(name: string | Buffer, type: number, parent: string) {
    this.name = name;
    this.parentPath = parent;
    this[TYPE] = type;
  }
}

export const direntTypes: Readonly<Record<Kind, number>> = {
  file: 1,
  directory: 2,
  link: 3,
};

for (const [i, [name, bits]] of TESTS.entries()) {
  for (const { prototype } of [Stats, BigIntStats]) {
    (prototype as Fields)[name] = function (this: Fields) {
      return (Number(this['mode']) & TYPE_BITS) === bits;
    };
  }
  Object.defineProperty(Dirent.prototype, name, {
    configurable: true,
    writable: true,
    value(this: Dirent) {
      return this[TYPE] === i + 1;
    },
  });
}

/** For a null inode, returns the zeros that `watchFile` reports for a missing file. */
export function statsOf(inode: Inode | null, isBigint: boolean): object {
  const stats = Object.create((isBigint ? BigIntStats : Stats).prototype as object) as Fields;
  if (inode === null) return fill(stats, Array<number>(14).fill(0), isBigint);
  const { kind, links, uid, gid, number, accessed, modified, changed, born } = inode;
  const size = sizeOf(inode);
  // The mode of a device includes its type.
  const mode = (inode.mode & TYPE_BITS) === 0 ? types[kind] | inode.mode : inode.mode;
  const values = [1, mode, links, uid, gid, 0, 4096, number, size, Math.ceil(size / 4096) * 8];
  return fill(stats, [...values, accessed, modified, changed, born], isBigint);
}

function sizeOf(inode: Inode): number {
  if (inode.kind === 'file') return contentOf(inode).size;
  return inode.kind === 'link' ? Buffer.byteLength(inode.target) : 4096;
}
