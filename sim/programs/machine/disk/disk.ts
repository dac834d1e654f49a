/**
 * The disk of one machine together with its page cache. Everything below the top-level object is
 * immutable and shared, so a snapshot (`{ ...disk }`) costs the same for a disk of any size.
 */
import type { Content } from './content.ts';
import { cleanData, type FileData, type Version } from './file-data.ts';
import { EMPTY, entriesOf, get, put, type Table } from './table.ts';

export type Kind = 'file' | 'directory' | 'link';

export interface Inode {
  readonly number: number;
  /** The number that an executable sees. Listing a folder of the host does not shift it. */
  readonly serial?: number;
  readonly kind: Kind;
  readonly mode: number;
  readonly uid: number;
  readonly gid: number;
  /** How many directory entries name it. */
  readonly links: number;
  /** In milliseconds since 1970. */
  readonly accessed: number;
  readonly modified: number;
  readonly changed: number;
  readonly born: number;
  /**
   * Its path in the project, if it came with the project. Such a file is read from there until a
   * program writes to it, and such a directory has the project's entries beneath its own.
   */
  readonly shipped: string | null;
  /** The last change that gave it a name or removed one; 0: none. */
  readonly namedBy: number;
  /** The target of a symbolic link. */
  readonly target: string;
  /** The content of a file. */
  readonly data: FileData;
  /** Of a file: the blocks that `fallocate` has set aside, as ranges that do not overlap. */
  readonly reserved?: readonly (readonly [first: number, end: number])[];
  /** Of a file: what the fault `corrupt` has done to it, from byte `at` on. */
  readonly damage?:
    | { readonly at: number; readonly before: Content; readonly after: Content }
    | undefined;
  /** Set in a file system that is only in memory, such as /dev/shm: the inode of its root. */
  readonly tmpfs?: number | undefined;
  /** Of a file: the last rename by which it replaced another, and its content at that time. */
  readonly replacing: { readonly change: number; readonly version: Version } | null;
  /** Of a directory: its entries by a hash of their names, and its changes that are not durable. */
  readonly entries: Table<readonly Entry[]>;
  readonly unsynced: Table<true>;
}

export interface Entry {
  readonly name: string;
  /** 0: the name has been removed. */
  readonly inode: number;
  /** The last change of this entry; 0: none. */
  readonly change: number;
  /** The project has a file of this name, which must stay hidden once it is removed. */
  readonly isShipped: boolean;
}

/** One atomic change of directories that is not durable yet. */
export interface NameChange {
  /** `rename of /data/a.tmp to /data/a` */
  readonly text: string;
  /** On the machine's steady clock. */
  readonly at: number;
  /** The entries that it changed, each with the inode that it named before. */
  readonly edits: readonly Edit[];
  /** Changes that reach the disk no later than this one. */
  readonly after: readonly number[];
  /** The inode that lost its last name. It comes back if the change is lost. */
  readonly freed: Inode | null;
}

export interface Edit {
  readonly directory: number;
  readonly name: string;
  readonly inode: number;
}

export interface Disk {
  inodes: Table<Inode>;
  inodeCount: number;
  lastInode: number;
  lastSerial?: number;
  changes: Table<NameChange>;
  /** No change before this one is pending. */
  oldestChange: number;
  lastChange: number;
  /** A sync would have made ext4 commit the changes up to this one. */
  journaled: number;
  /** The size of the files that only pending changes keep in memory. */
  freedBytes: number;
  /** When its machine last lost power, on the steady clock. */
  lostPowerAt?: number;
  /** The paths that lost data or their file at that time. Only reports use them. */
  lostPaths?: Readonly<Record<string, true>>;
  /** A hash of all operations so far. Reading changes inode numbers, so they are no part of it. */
  digest: number;
}

export const ROOT = 1;

const NO_DATA = cleanData();

/** A new machine: the root, the project at /app, and a few empty directories. */
export function newDisk(): Disk {
  const disk: Disk = {
    inodes: EMPTY,
    inodeCount: 0,
    lastInode: 0,
    lastSerial: 0,
    changes: EMPTY,
    oldestChange: 1,
    lastChange: 0,
    journaled: 0,
    freedBytes: 0,
    digest: 0,
  };
  addInode(disk, 'directory', 0, { links: 1 });
  for (const name of ['app', 'tmp', 'root', 'data']) {
    const shipped = name === 'app' ? '/app' : null;
    const { number } = addInode(disk, 'directory', 0, { links: 1, shipped });
    setEntry(disk, ROOT, name, { name, inode: number, change: 0, isShipped: false });
  }
  return disk;
}

function nextSerial(disk: Disk): number {
  disk.lastSerial = (disk.lastSerial ?? 0) + 1;
  return disk.lastSerial;
}

export function addInode(disk: Disk, kind: Kind, now: number, more: Partial<Inode>): Inode {
  const inode: Inode = {
    number: ++disk.lastInode,
    serial: more.serial ?? nextSerial(disk),
    kind,
    mode: { file: 0o644, directory: 0o755, link: 0o777 }[kind],
    uid: 0,
    gid: 0,
    links: 0,
    accessed: now,
    modified: now,
    changed: now,
    born: now,
    shipped: null,
    namedBy: 0,
    target: '',
    data: NO_DATA,
    replacing: null,
    entries: EMPTY,
    unsynced: EMPTY,
  };
  disk.inodes = put(disk.inodes, inode.number, Object.assign(inode, more));
  disk.inodeCount++;
  return inode;
}

export function inodeOf(disk: Disk, number: number): Inode {
  return get(disk.inodes, number) as Inode;
}

export function updateInode(disk: Disk, number: number, fields: Partial<Inode>): void {
  disk.inodes = put(disk.inodes, number, Object.assign({}, inodeOf(disk, number), fields));
}

export function dropInode(disk: Disk, number: number): void {
  disk.inodes = put(disk.inodes, number, undefined);
  disk.inodeCount--;
}

export function entryOf({ entries }: Inode, name: string): Entry | undefined {
  return get(entries, bucketOf(name))?.find((entry) => entry.name === name);
}

/** Includes the entries of removed names. */
export function entriesIn({ entries }: Inode): Entry[] {
  return entriesOf(entries).flatMap(([, bucket]) => bucket);
}

export function setEntry(disk: Disk, directory: number, name: string, entry: Entry | null): void {
  const { entries } = inodeOf(disk, directory);
  const key = bucketOf(name);
  const bucket = get(entries, key)?.filter((one) => one.name !== name) ?? [];
  if (entry !== null) bucket.push(entry);
  const kept = bucket.length === 0 ? undefined : bucket;
  updateInode(disk, directory, { entries: put(entries, key, kept) });
}

/** Every path with its inode, a directory before its entries. Unread project files are absent. */
export function pathsOf(disk: Disk): [path: string, inode: Inode][] {
  const found: [string, Inode][] = [['', inodeOf(disk, ROOT)]];
  for (const [path, directory] of found) {
    const entries = entriesIn(directory).toSorted((a, b) => (a.name < b.name ? -1 : 1));
    for (const { name, inode } of entries) {
      if (inode !== 0) found.push([`${path}/${name}`, inodeOf(disk, inode)]);
    }
  }
  return found.slice(1);
}

/** Adds an operation to the digest. */
export function record(disk: Disk, text: string, bytes?: Uint8Array): void {
  let hash = hashOf(text, disk.digest);
  if (bytes !== undefined) {
    for (let i = 0; i < bytes.length; i++) hash = Math.imul(hash ^ (bytes[i] as number), PRIME);
  }
  disk.digest = hash;
}

const PRIME = 0x0100_0193;

/** FNV-1a. The engine's hashes would bring the whole engine into the realm's bundle. */
function hashOf(text: string, seed: number): number {
  let hash = seed;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), PRIME);
  return hash;
}

function bucketOf(name: string): number {
  const hash = hashOf(name, 1);
  return (hash ^ (hash >>> 16)) & 0xffff;
}
