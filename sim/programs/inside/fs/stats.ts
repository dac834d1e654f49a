/** What stat(), readdir() and opendir() answer. */
import type { Inode, Kind } from './inode.ts';

class Typed {
  private readonly kind: Kind;
  constructor(kind: Kind) {
    Object.defineProperty(this, 'kind', { value: kind, enumerable: false });
    this.kind = kind;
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

const types: Readonly<Record<Kind, number>> = {
  file: 0o100000,
  directory: 0o40000,
  link: 0o120000,
};

export class Stats extends Typed {
  readonly dev = 1;
  readonly nlink = 1;
  readonly uid = 0;
  readonly gid = 0;
  readonly rdev = 0;
  readonly blksize = 4096;
  readonly ino: number;
  readonly mode: number;
  readonly size: number;
  readonly blocks: number;
  readonly atimeMs: number;
  readonly mtimeMs: number;
  readonly ctimeMs: number;
  readonly birthtimeMs: number;

  constructor(inode: Inode) {
    super(inode.kind);
    this.ino = inode.number;
    this.mode = types[inode.kind] | inode.mode;
    this.size = inode.kind === 'link' ? inode.target.length : inode.size;
    this.blocks = Math.ceil(this.size / 512);
    this.atimeMs = this.mtimeMs = this.ctimeMs = inode.changed;
    this.birthtimeMs = inode.born;
  }
  get atime(): Date {
    return new Date(this.atimeMs);
  }
  get mtime(): Date {
    return new Date(this.mtimeMs);
  }
  get ctime(): Date {
    return new Date(this.ctimeMs);
  }
  get birthtime(): Date {
    return new Date(this.birthtimeMs);
  }
}

export class Dirent extends Typed {
  readonly name: string;
  readonly parentPath: string;
  readonly path: string;
  constructor(name: string, parent: string, kind: Kind) {
    super(kind);
    this.name = name;
    this.parentPath = parent;
    this.path = parent;
  }
}

type Callback<Value> = (error: null, value: Value) => void;

/** By a promise, and by a callback if there is one. */
function later<Value>(value: Value, callback?: Callback<Value>): Promise<Value> {
  if (callback !== undefined) process.nextTick(callback, null, value);
  return Promise.resolve(value);
}

export class Dir {
  readonly path: string;
  private readonly left: Dirent[];
  constructor(path: string, entries: Dirent[]) {
    this.path = path;
    this.left = entries;
  }
  readSync(): Dirent | null {
    return this.left.shift() ?? null;
  }
  read(callback?: Callback<Dirent | null>): Promise<Dirent | null> {
    return later(this.readSync(), callback);
  }
  closeSync(): void {}
  close(callback?: Callback<undefined>): Promise<void> {
    return later(undefined, callback);
  }
  async *[Symbol.asyncIterator](): AsyncGenerator<Dirent> {
    for (let one = await this.read(); one !== null; one = await this.read()) yield one;
  }
}
