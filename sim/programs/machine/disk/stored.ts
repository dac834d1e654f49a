/** A snapshot of a disk as a part of a node's state. */
import { mix, type Forkable, type Plain } from '../../../engine/index.ts';
import { bytesOf, withBytes, type Content } from './content.ts';
import { newDisk, pathsOf, record, updateInode, type Disk, type Inode } from './disk.ts';
import type { Version } from './file-data.ts';

const NEW_DISK = newDisk();

export class StoredDisk implements Forkable {
  /** Private, so that a comparison of two ticks uses the digest and not every block. */
  #disk: Disk;
  /** The digest of the disk. */
  version: number;
  /** What the last power cut or damage did to it. */
  losses: readonly string[];

  constructor(disk: Disk = NEW_DISK, losses: readonly string[] = []) {
    this.#disk = disk;
    this.version = disk.digest;
    this.losses = losses;
  }
  get disk(): Disk {
    return this.#disk;
  }
  fork(): StoredDisk {
    return new StoredDisk(this.#disk, this.losses);
  }
  hash(lane: number): number {
    return mix(this.version, lane);
  }
  toPlain(): Plain {
    const sizes = filesOf(this.#disk).map(([path, { data }]) => [
      path,
      `${data.cached.content.size} bytes`,
    ]);
    return Object.fromEntries(sizes) as Plain;
  }

  /** A sector goes bad: one byte of one file changes. */
  damage(choose: (bound: number) => number): void {
    const files = filesOf(this.#disk).filter(([, { data }]) => data.cached.content.size > 0);
    const victim = files[choose(Math.max(files.length, 1))];
    if (victim === undefined) return;
    const [path, { number, data }] = victim;
    const at = choose(data.cached.content.size);
    const flipped = 1 + choose(255);
    const flip = (content: Content) =>
      withBytes(content, at, Uint8Array.of((bytesOf(content, at, at + 1)[0] as number) ^ flipped));
    const damaged = (version: Version): Version =>
      at < version.content.size ? { ...version, content: flip(version.content) } : version;
    const versions = {
      cached: damaged(data.cached),
      durable: damaged(data.durable),
      dirty: data.dirty.map(damaged),
    };
    const disk = { ...this.#disk };
    updateInode(disk, number, { data: { ...data, ...versions } });
    record(disk, `damage ${path} ${at} ${flipped}`);
    this.#disk = disk;
    this.version = disk.digest;
    this.losses = [...this.losses, `has lost or damaged data in ${path} (byte ${at} is corrupt)`];
  }
}

/** The files that programs have written, by their paths. */
export function filesOf(disk: Disk): [path: string, inode: Inode][] {
  return pathsOf(disk).filter(([, { kind, shipped }]) => kind === 'file' && shipped === null);
}
