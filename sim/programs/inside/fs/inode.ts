/** Files and directories of one disk, and how much of them has been synced. */
import type { DiskImage, ImageEntry } from '../../disk-image.ts';
import { turn } from '../../turn.ts';

export type Kind = 'file' | 'directory' | 'link';

export class Inode {
  readonly kind: Kind;
  readonly number: number;
  mode: number;
  /** Milliseconds since 1970. */
  changed: number;
  readonly born: number;
  readonly entries: Map<string, Inode> | null;
  /** Part of the program's code, and untouched: no disk has to keep it. */
  isCode = false;
  /** Where a symbolic link leads. */
  target = '';
  /** The bytes of a file: the first `size` of a buffer that may be longer. */
  private bytes: Buffer = NOTHING;
  size = 0;
  /** Whether the buffer belongs to this inode alone, so that it may grow in place. */
  private isOwned = false;
  /** What a machine without power leaves of it: bytes that no write touches any more. */
  private synced: Buffer | null = null;
  /** How many of those bytes no truncation has cut off since; null: nothing has changed since. */
  private uncut: number | null = null;

  constructor(kind: Kind, number: number, now: number, mode: number) {
    this.kind = kind;
    this.number = number;
    this.mode = mode;
    this.changed = now;
    this.born = now;
    this.entries = kind === 'directory' ? new Map() : null;
  }
  get content(): Buffer {
    return this.bytes.subarray(0, this.size);
  }
  /** Begins with bytes that others hold, too. */
  static of(entry: ImageEntry, number: number): Inode {
    const made = new Inode(entry.kind, number, entry.changed, entry.mode);
    made.target = entry.target ?? '';
    if (entry.bytes !== undefined) {
      const { buffer, byteOffset, length } = entry.bytes;
      made.bytes = made.synced = Buffer.from(buffer, byteOffset, length);
      made.size = made.bytes.length;
    }
    return made;
  }

  write(data: Uint8Array, at: number, now: number): void {
    const end = at + data.length;
    turn.current?.checkLimit('fileSize', end);
    this.isCode = false;
    this.uncut ??= this.size;
    // What has been synced stays as it is: only bytes behind it are written in place.
    const isKept = this.synced?.buffer === this.bytes.buffer && at < this.synced.length;
    if (!this.isOwned || isKept || end > this.bytes.length) {
      const grown = Buffer.alloc(Math.max(end, this.size, this.size * 2, 64));
      this.bytes.copy(grown, 0, 0, this.size);
      this.bytes = grown;
      this.isOwned = true;
    }
    // A write far behind the end leaves zeros in between, also where an old end had bytes.
    if (at > this.size) this.bytes.fill(0, this.size, at);
    this.bytes.set(data, at);
    this.size = Math.max(this.size, end);
    this.changed = now;
  }
  truncate(size: number, now: number): void {
    turn.current?.checkLimit('fileSize', size);
    if (size > this.size) this.write(new Uint8Array(size - this.size), this.size, now);
    else if (size < this.size) {
      this.isCode = false;
      this.uncut = Math.min(this.uncut ?? size, size);
      this.bytes = Buffer.from(this.bytes.subarray(0, size));
      this.isOwned = true;
      this.size = size;
    }
    this.changed = now;
  }
  sync(): void {
    this.synced = this.content;
    this.uncut = null;
  }
  /** As a disk keeps it: all that was written, unless it is another file that is being synced. */
  toEntry(syncing?: Inode): ImageEntry {
    const { kind, mode, changed } = this;
    if (kind === 'link') return { kind, mode, changed, target: this.target };
    if (kind === 'directory') return { kind, mode, changed };
    const synced = this.synced ?? NOTHING;
    if ((syncing ?? this) !== this || this.uncut === null)
      return { kind, mode, changed, bytes: synced };
    const beneath = synced.subarray(0, this.uncut);
    const bytes = syncing === this ? this.content : Buffer.from(this.content);
    return { kind, mode, changed, bytes, beneath };
  }
}

const NOTHING = Buffer.alloc(0);

/** Stands where a program has deleted a file of its code: that one is hidden, and lives on. */
export const REMOVED = new Inode('file', 0, 0, 0);

/** All entries below a directory, by their paths; of files other than `only`, what was synced. */
export function imageOf(root: Inode, only?: Inode): DiskImage {
  const image = new Map<string, ImageEntry>();
  const walk = (directory: Inode, path: string) => {
    for (const [name, inode] of directory.entries ?? []) {
      const place = `${path}/${name}`;
      if (!inode.isCode && inode !== REMOVED) image.set(place, inode.toEntry(only));
      if (inode.entries !== null) walk(inode, place);
    }
  };
  walk(root, '');
  return image;
}
