/** Resolves paths on the running program's disk, and creates, moves and removes entries. */
import { ensure } from '../../../../engine/simulator-bug.ts';
import type { Content } from '../../../machine/disk/content.ts';
import {
  addInode,
  dropInode,
  entriesIn,
  entryOf,
  inodeOf,
  ROOT,
} from '../../../machine/disk/disk.ts';
import {
  setEntry,
  updateInode,
  type Edit,
  type Inode,
  type Kind,
} from '../../../machine/disk/disk.ts';
import { namingOf } from '../../../machine/call-order.ts';
import { changeNames } from '../../../machine/disk/names.ts';
import { noteSought } from '../../../machine/disk/sought.ts';
import { running } from '../../runtime.ts';
import { fileError } from './errors.ts';
import { noteFile } from './failpoints.ts';
import { packagedContent, packagedKind, packagedNames } from './packaged.ts';
import { reportChange } from './watchers.ts';

const [MOST_LINKS, LONGEST_NAME, LONGEST_PATH] = [40, 255, 4095];

/** A resolved path: its parent directory, its name there, and its inode if it exists. */
export interface Place {
  readonly directory: number;
  readonly name: string;
  readonly inode: Inode | null;
  /** Absolute, without dots and symbolic links. */
  readonly path: string;
}

export const now = (): number => Math.floor(running().now());

/** `follow`: also follow a symbolic link at the end of the path. */
export function locate(given: string, syscall: string, follow = true): Place {
  const fail = (code: string) => fileError(code, syscall, given);
  if (given === '') throw fail('ENOENT');
  if (given.length > LONGEST_PATH) throw fail('ENAMETOOLONG');
  const root = { directory: ROOT, name: '', inode: inodeOf(running().disk, ROOT), path: '/' };
  const trail: Place[] = [root];
  const left = partsOf(given.startsWith('/') ? given : `${process.cwd()}/${given}`);
  const wantsDirectory = given.endsWith('/');
  let links = 0;
  for (let name = left.pop(); name !== undefined; name = left.pop()) {
    const { inode: parent, path } = trail.at(-1) as Place;
    if (parent?.kind !== 'directory') throw fail(parent === null ? 'ENOENT' : 'ENOTDIR');
    if (name === '..' && trail.length > 1) trail.pop();
    if (name === '.' || name === '..') continue;
    if (Buffer.byteLength(name) > LONGEST_NAME) throw fail('ENAMETOOLONG');
    const inode = childOf(parent.number, name);
    if (inode?.kind === 'link' && (follow || wantsDirectory || left.length > 0)) {
      if (++links > MOST_LINKS) throw fail('ELOOP');
      if (inode.target.startsWith('/')) trail.length = 1;
      left.push(...partsOf(inode.target));
    } else {
      const whole = `${path === '/' ? '' : path}/${name}`;
      trail.push({ directory: parent.number, name, inode, path: whole });
    }
  }
  const place = trail.at(-1) as Place;
  if (wantsDirectory && place.inode?.kind === 'file') throw fail('ENOTDIR');
  return place;
}

/** The components of a path, in reverse order. */
const partsOf = (path: string): string[] => path.split('/').filter(Boolean).reverse();

/** A project file gets its inode when a program first looks it up. */
export function childOf(directory: number, name: string): Inode | null {
  const { disk } = running();
  const parent = inodeOf(disk, directory);
  const entry = entryOf(parent, name);
  if (entry !== undefined) return entry.inode === 0 ? null : inodeOf(disk, entry.inode);
  const shipped = `${parent.shipped}/${name}`;
  const kind = parent.shipped === null ? null : packagedKind(shipped);
  if (kind === null) return null;
  // Timestamps are 0, because the real ones differ from host to host.
  const inode = addInode(disk, kind, 0, { shipped, links: 1 });
  setEntry(disk, directory, name, { name, inode: inode.number, change: 0, isShipped: true });
  return inode;
}

export function find(given: string, syscall: string, follow = true): Place & { inode: Inode } {
  const place = locate(given, syscall, follow);
  if (place.inode !== null) return place as Place & { inode: Inode };
  noteSought(running(), place.path);
  throw fileError('ENOENT', syscall, given);
}

/** Returns null if the path cannot be resolved. */
export function lookUp(given: string, follow = true): Inode | null {
  try {
    const { inode, path } = locate(given, 'access', follow);
    if (inode === null) noteSought(running(), path);
    return inode;
  } catch (error) {
    if ('syscall' in Object(error)) return null;
    throw error;
  }
}

export function namesIn(directory: Inode): string[] {
  const own = entriesIn(directory).filter(({ inode }) => inode !== 0);
  const shipped = directory.shipped === null ? [] : packagedNames(directory.shipped);
  const unread = shipped.filter((name) => entryOf(directory, name) === undefined);
  return [...own.map(({ name }) => name), ...unread].toSorted((a, b) => (a < b ? -1 : 1));
}

export function contentOf({ kind, shipped, data }: Inode): Content {
  return kind === 'file' && shipped !== null ? packagedContent(shipped) : data.cached.content;
}

/** Throws while the disk is failing, or is full and the call needs a new block. */
export function expectSpace(syscall: string, needsBlock: boolean, path?: string): void {
  const { diskError } = running();
  if (diskError === 'EIO' || (diskError !== null && needsBlock))
    throw diskFaultError(diskError, syscall, path);
}

/** The error of a call that a full or failing disk refuses. */
export function diskFaultError(code: 'EIO' | 'ENOSPC', syscall: string, path?: string): Error {
  running().world.noteHit?.(code === 'EIO' ? 'failing' : 'full');
  return fileError(code, syscall, path);
}

export function create(place: Place, kind: Kind, fields: Partial<Inode>): number {
  const it = running();
  it.checkLimit('files', it.disk.inodeCount + 1);
  const { number } = addInode(it.disk, kind, now(), fields);
  rename(`creation of ${place.path}`, [place, number]);
  return number;
}

export function remove(place: Place): void {
  rename(`deletion of ${place.path}`, [place, 0]);
}

/** Atomically points each entry at an inode. Inode 0 removes the entry. */
export function rename(text: string, ...changes: (readonly [Place, number])[]): void {
  const { disk, steady } = running();
  const edits = changes.map(([{ directory, name }, inode]): Edit => ({ directory, name, inode }));
  const freed = changeNames(disk, text, edits, steady);
  noteFile(namingOf(changes));
  const time = now();
  for (const { directory } of edits) {
    updateInode(disk, directory, { modified: time, changed: time });
  }
  for (const [{ path }] of changes.toReversed()) reportChange('rename', path);
  if (freed !== null && !openCounts().has(freed.number)) dropInode(disk, freed.number);
}

/** Counts open descriptors, because an unlinked file exists until the last one is closed. */
export function countOpen(number: number, by: 1 | -1): void {
  const { disk } = running();
  const counts = openCounts();
  const count = (counts.get(number) ?? 0) + by;
  ensure(count >= 0, 'a file on the disk is closed only once');
  if (count > 0) counts.set(number, count);
  else counts.delete(number);
  if (count === 0 && inodeOf(disk, number).links === 0) dropInode(disk, number);
}

const openCounts = (): Map<number, number> => ownMap('open inodes');

/** A map that belongs to the running process. */
export function ownMap<Key, Value>(name: string): Map<Key, Value> {
  const { modules } = running().own;
  if (!modules.has(name)) modules.set(name, new Map());
  return modules.get(name) as Map<Key, Value>;
}

/** Applies the process's umask to the mode of a new file or directory. */
export function withUmask(mode: number): number {
  const { umask } = running().own.process as { umask?(): number };
  return mode & ~(umask?.() ?? 0o022);
}
