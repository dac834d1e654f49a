/** What a disk holds when its program does not run: immutable, so that lives and forks share it. */
import { finish, mix, mixString, type Forkable, type Plain } from '../engine/index.ts';

export interface ImageEntry {
  readonly kind: 'file' | 'directory' | 'link';
  readonly mode: number;
  /** Milliseconds since 1970. */
  readonly changed: number;
  readonly target?: string;
  readonly bytes?: Uint8Array;
  /** Of a file that is not synced: the synced bytes that its writes lie over. */
  readonly beneath?: Uint8Array;
}
/** By absolute path; a directory comes before what is in it. */
export type DiskImage = ReadonlyMap<string, ImageEntry>;

/** As a new life finds it: nothing of it can tear any more. */
export function settled(image: DiskImage): DiskImage {
  const found = new Map<string, ImageEntry>();
  for (const [path, { beneath: _, ...entry }] of image) found.set(path, entry);
  return found;
}

/** A disk as a part of a node's state. */
export class StoredDisk implements Forkable {
  image: DiskImage;
  version: number;
  private hashes: readonly [number, number] | null = null;

  constructor(image: DiskImage = new Map(), version = 0) {
    this.image = image;
    this.version = version;
  }
  fork(): StoredDisk {
    return new StoredDisk(this.image, this.version);
  }
  replace(image: DiskImage): void {
    this.image = image;
    this.version++;
    this.hashes = null;
  }
  hash(lane: number): number {
    this.hashes ??= [this.hashFrom(1), this.hashFrom(2)];
    return this.hashes[lane === 0 ? 0 : 1];
  }
  private hashFrom(seed: number): number {
    let hash = seed;
    for (const [path, { bytes, target = '' }] of this.image) {
      hash = mixString(mixString(hash, path), target);
      for (let i = 0; i < (bytes?.length ?? 0); i++) hash = mix(hash, bytes?.[i] ?? 0);
    }
    return finish(hash);
  }
  toPlain(): Plain {
    const files = [...this.image].filter(([, { kind }]) => kind === 'file');
    return Object.fromEntries(
      files.map(([path, { bytes }]) => [path, `${bytes?.length ?? 0} bytes`]),
    );
  }
  /** The power fails while the cache is written: its names are there, each file only in part. */
  torn(cache: DiskImage, choose: (bound: number) => number): StoredDisk {
    const image = new Map(cache);
    for (const [path, { beneath, ...entry }] of cache) {
      const { bytes } = entry;
      if (bytes === undefined || beneath === undefined) continue;
      const first = bytes.findIndex((byte, i) => byte !== beneath[i]);
      const cut = first < 0 ? bytes.length : first + choose(bytes.length - first);
      image.set(path, {
        ...entry,
        bytes: Buffer.concat([bytes.subarray(0, cut), beneath.subarray(cut)]),
      });
    }
    return new StoredDisk(image, this.version + 1);
  }
  /** A sector goes bad: some bytes of one file are others. */
  damage(choose: (bound: number) => number): void {
    const files = [...this.image].filter(([, { bytes }]) => (bytes?.length ?? 0) > 0);
    const victim = files[choose(Math.max(files.length, 1))];
    if (victim === undefined) return;
    const [path, entry] = victim;
    const bytes = Uint8Array.from(entry.bytes ?? []);
    const at = choose(bytes.length);
    bytes[at] = (bytes[at] ?? 0) ^ (1 + choose(255));
    this.replace(new Map(this.image).set(path, { ...entry, bytes }));
  }
}
