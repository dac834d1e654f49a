/** Paths on one disk: finding, making, moving and removing what they name. */
import path from 'node:path';
import type { DiskImage } from '../../disk-image.ts';
import { running } from '../../turn.ts';
import { fileError } from './errors.ts';
import { imageOf, Inode, REMOVED, type Kind } from './inode.ts';
import { packagedEntry, packagedNames } from './packaged.ts';

export type PathLike = string | URL | Buffer;

/** An absolute path without dots. */
export function plainPath(given: PathLike, syscall = 'open'): string {
  const text =
    given instanceof URL
      ? decodeURIComponent(given.pathname)
      : typeof given === 'string'
        ? given
        : Buffer.isBuffer(given)
          ? given.toString()
          : null;
  if (text === null) {
    const error = new TypeError('The "path" argument must be of type string, Buffer or URL.');
    throw Object.assign(error, { code: 'ERR_INVALID_ARG_TYPE' });
  }
  if (text === '') throw fileError('ENOENT', syscall, text);
  return path.posix.resolve('/app', text).replace(/(?<=.)\/$/, '');
}

/** Where a path leads: the directory, the name in it, and what is there. */
interface Place {
  readonly directory: Inode;
  readonly name: string;
  readonly inode: Inode | null;
}

export class Tree {
  private numbers = 1;
  readonly root = new Inode('directory', 1, 0, 0o755);

  constructor(image: DiskImage) {
    for (const name of ['app', 'tmp', 'root', 'data']) this.make(`/${name}`, 'directory', 0);
    for (const [place, entry] of image) {
      const { directory, name } = this.place(place, 'open');
      if (directory.entries?.has(name) !== true) {
        directory.entries?.set(name, Inode.of(entry, ++this.numbers));
      }
    }
  }

  /** `follow`: a symbolic link at the end leads on. */
  place(given: string, syscall: string, follow = true, hops = 0): Place {
    if (hops > 40) throw fileError('ELOOP', syscall, given);
    if (given === '/') return { directory: this.root, name: '', inode: this.root };
    const parts = given.slice(1).split('/');
    const name = parts.pop() ?? '';
    let directory = this.root;
    let path_ = '';
    for (const part of parts) {
      path_ += `/${part}`;
      const next = this.child(directory, part, path_);
      if (next === null) throw fileError('ENOENT', syscall, given);
      if (next.kind === 'link') {
        const rest = given.slice(path_.length);
        const target = path.posix.resolve(path.posix.dirname(path_), next.target);
        return this.place(target + rest, syscall, follow, hops + 1);
      }
      if (next.entries === null) throw fileError('ENOTDIR', syscall, given);
      directory = next;
    }
    const inode = this.child(directory, name, given);
    if (follow && inode?.kind === 'link') {
      const target = path.posix.resolve(path.posix.dirname(given), inode.target);
      return this.place(target, syscall, true, hops + 1);
    }
    return { directory, name, inode };
  }
  /** Files of the program's code lie beneath what it has written itself. */
  private child(directory: Inode, name: string, whole: string): Inode | null {
    const known = directory.entries?.get(name);
    if (known !== undefined) return known === REMOVED ? null : known;
    const packaged = packagedEntry(whole);
    if (packaged === null) return null;
    const made = Inode.of(packaged, ++this.numbers);
    made.isCode = true;
    directory.entries?.set(name, made);
    return made;
  }

  find(given: string, syscall: string, follow = true): Inode {
    const { inode } = this.place(given, syscall, follow);
    if (inode === null) throw fileError('ENOENT', syscall, given);
    return inode;
  }
  exists(given: string): boolean {
    try {
      return this.place(given, 'access').inode !== null;
    } catch {
      return false;
    }
  }
  make(given: string, kind: Kind, now: number, mode = kind === 'directory' ? 0o755 : 0o644): Inode {
    const { directory, name, inode } = this.place(given, kind === 'directory' ? 'mkdir' : 'open');
    if (inode !== null) throw fileError('EEXIST', kind === 'directory' ? 'mkdir' : 'open', given);
    const made = new Inode(kind, ++this.numbers, now, mode);
    directory.entries?.set(name, made);
    directory.changed = now;
    return made;
  }
  put(given: string, inode: Inode, syscall: string): void {
    const { directory, name } = this.place(given, syscall, false);
    directory.entries?.set(name, inode);
  }
  remove(given: string, syscall: string): void {
    const { directory, name } = this.place(given, syscall, false);
    // A file of the code is not deleted on this machine: it is only hidden.
    if (packagedEntry(given) === null) directory.entries?.delete(name);
    else directory.entries?.set(name, REMOVED);
  }
  names(given: string): string[] {
    const directory = this.find(given, 'scandir');
    if (directory.entries === null) throw fileError('ENOTDIR', 'scandir', given);
    const own = [...directory.entries]
      .filter(([, inode]) => inode !== REMOVED)
      .map(([name]) => name);
    const packaged = packagedNames(given).filter((name) => directory.entries?.has(name) !== true);
    return [...own, ...packaged].toSorted((a, b) => (a < b ? -1 : 1));
  }

  image(only?: Inode): DiskImage {
    return imageOf(this.root, only);
  }
}

/** The disk of the program that asks. */
export function disk(): Tree {
  const it = running();
  const known = it.own.modules.get('disk') as Tree | undefined;
  const tree = known ?? new Tree(it.birth.disk);
  it.own.modules.set('disk', tree);
  return tree;
}

/** All that the program has written, synced or not; null: it has not touched its disk. */
export function writtenImage(): DiskImage | null {
  const tree = running().own.modules.get('disk') as Tree | undefined;
  return tree === undefined ? null : tree.image();
}
