/** The folders, links and files that a container has before its first process starts. */
import { posix } from 'node:path';
import { contentOf } from './content.ts';
import { addInode, entryOf, inodeOf, ROOT, setEntry, type Disk, type Inode } from './disk.ts';
import { cleanData } from './file-data.ts';

/** A directory, unless it has the `target` of a symbolic link or the `bytes` of a file. */
export interface Placed {
  readonly path: string;
  readonly target?: string;
  readonly bytes?: Uint8Array;
}

/** A copy of the disk with these paths, all durable. What a program has written there stays. */
export function withLayout(given: Disk, layout: readonly Placed[]): Disk {
  const disk = { ...given };
  for (const one of layout) place(disk, one);
  return disk;
}

function place(disk: Disk, { path, target, bytes }: Placed): void {
  const names = path.split('/').filter(Boolean);
  let parent = inodeOf(disk, ROOT);
  for (const [depth, name] of names.entries()) {
    const isLast = depth === names.length - 1;
    const number = entryOf(parent, name)?.inode;
    const known = number ? inodeOf(disk, number) : undefined;
    if (known?.kind === 'link' && !isLast) {
      const below = posix.join(known.target, ...names.slice(depth + 1));
      return place(disk, { path: below, ...(target && { target }), ...(bytes && { bytes }) });
    }
    const shipped = parent.shipped === null ? null : `${parent.shipped}/${name}`;
    const isLink = isLast && target !== undefined;
    // A new machine has an empty /data, which a mount replaces.
    const isFree = known === undefined || (isLink && isEmptyDirectory(known));
    if (!isFree && known.kind !== 'directory') return;
    if (isLink && `${target}/`.startsWith(`${path}/`)) return;
    const made = !isFree
      ? known
      : isLink
        ? addInode(disk, 'link', 0, { links: 1, target })
        : isLast && bytes !== undefined
          ? addInode(disk, 'file', 0, { links: 1, data: cleanData(contentOf(bytes)) })
          : addInode(disk, 'directory', 0, { links: 1, shipped });
    if (isFree) {
      const entry = { name, inode: made.number, change: 0, isShipped: shipped !== null };
      setEntry(disk, parent.number, name, entry);
    }
    parent = made;
  }
}

const isEmptyDirectory = ({ kind, shipped, entries }: Inode): boolean =>
  kind === 'directory' && shipped === null && entries.root === undefined;
