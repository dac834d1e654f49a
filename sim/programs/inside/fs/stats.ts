/** What stat() and readdir() return. */
import type { Inode, Kind } from '../../disk/disk.ts';
import { contentOf } from './tree.ts';

class Typed {
  declare private readonly kind: Kind | null;
  constructor(kind: Kind | null) {
    Object.defineProperty(this, 'kind', { value: kind, enumerable: false });
  }
  isFile(): boolean {
    return this.kind === 'file';
  }
  isDirectory(): boolean {
    return this.kind === 'directory';
  }
  isSymbolicLink(): boolean {
    return this.kind === 'link';
  }
  isFIFO(): boolean {
    return false;
  }
  isSocket(): boolean {
    return false;
  }
  isBlockDevice(): boolean {
    return false;
  }
  isCharacterDevice(): boolean {
    return false;
  }
}

export class Stats extends Typed {}

const types: Readonly<Record<Kind, number>> = {
  file: 0o100000,
  directory: 0o40000,
  link: 0o120000,
};

/** For a null inode, returns the zeros that `watchFile` reports for a missing file. */
export function statsOf(inode: Inode | null, isBigint: boolean): Stats {
  const stats = new Stats(inode?.kind ?? null) as Stats & Record<string, unknown>;
  const number = (value: number) => (isBigint ? BigInt(Math.floor(value)) : value);
  const size = inode === null ? 0 : sizeOf(inode);
  const fields = {
    dev: inode === null ? 0 : 1,
    mode: inode === null ? 0 : types[inode.kind] | inode.mode,
    nlink: inode?.links ?? 0,
    uid: inode?.uid ?? 0,
    gid: inode?.gid ?? 0,
    rdev: 0,
    blksize: inode === null ? 0 : 4096,
    ino: inode?.number ?? 0,
    size,
    blocks: Math.ceil(size / 4096) * 8,
  };
  for (const [name, value] of Object.entries(fields)) stats[name] = number(value);
  const { accessed = 0, modified = 0, changed = 0, born = 0 } = inode ?? {};
  const times = { atime: accessed, mtime: modified, ctime: changed, birthtime: born };
  for (const [name, ms] of Object.entries(times)) {
    stats[`${name}Ms`] = number(ms);
    if (isBigint) stats[`${name}Ns`] = BigInt(Math.round(ms * 1000)) * 1000n;
    stats[name] = new Date(Math.round(ms));
  }
  return stats;
}

function sizeOf(inode: Inode): number {
  if (inode.kind === 'file') return contentOf(inode).size;
  return inode.kind === 'link' ? Buffer.byteLength(inode.target) : 4096;
}

export class Dirent extends Typed {
  readonly name: string | Buffer;
  readonly parentPath: string;
  readonly path: string;
  constructor(name: string | Buffer, parent: string, kind: Kind) {
    super(kind);
    this.name = name;
    this.parentPath = parent;
    this.path = parent;
  }
}
