/** The fault `corrupt`: damage to bytes that a program has written, and its repair. */
import { BLOCK, bytesOf, withBytes, withSize, type Content } from './content.ts';
import { record, updateInode, type Disk, type Inode } from './disk.ts';
import { cleanData } from './file-data.ts';
import { filesOf, StoredDisk } from './stored.ts';
import { entriesOf } from './table.ts';
import type { Draw } from './torn-file.ts';

/** Logs are preallocated, as holes or as zeros, and damage there would show nothing. */
const usedBlocks = ({ data }: Inode) =>
  entriesOf(data.cached.content.blocks).filter(([, block]) => block.some(Boolean));

const byteAt = (content: Content, at: number) => bytesOf(content, at, at + 1)[0] as number;

/** Flips one bit of one file, or cuts the file short. */
export function corrupted(stored: StoredDisk, draw: Draw): StoredDisk {
  const pick = <Item>(list: readonly Item[]) => list[draw(list.length)] as Item;
  const files = filesOf(stored.disk).filter(([, one]) => !one.tmpfs && usedBlocks(one).length > 0);
  if (files.length === 0) return stored;
  const [path, inode] = pick(files);
  const [index, block] = pick(usedBlocks(inode));
  const at = index * BLOCK + draw(block.findLastIndex(Boolean) + 1);
  const [before, isCut, bit] = [inode.data.cached.content, draw(3) === 0, draw(8)];
  const after = isCut
    ? withSize(before, at)
    : withBytes(before, at, Uint8Array.of(byteAt(before, at) ^ (1 << bit)));
  const what = isCut
    ? `it is cut to ${at} of ${before.size} bytes`
    : `bit ${bit} of byte ${at} is flipped`;
  const disk = { ...stored.disk };
  updateInode(disk, inode.number, {
    data: cleanData(after),
    replacing: null,
    damage: { at, before, after },
  });
  record(disk, `${path} ${what}`);
  return new StoredDisk(disk, [`has lost or damaged data in ${path} (${what})`]);
}

/** Null if the program has written over the damage. Its other writes stay. */
function withoutDamage({ damage, data }: Inode): Content | null {
  if (damage === undefined) return null;
  const [{ at, before, after }, { content }] = [damage, data.cached];
  if (content.blocks === after.blocks) return before;
  const isStillCut = after.size < before.size && content.size === at;
  if (isStillCut) return withBytes(content, at, bytesOf(before, at, before.size));
  const isStillFlipped =
    at < Math.min(after.size, content.size) && byteAt(content, at) === byteAt(after, at);
  return isStillFlipped ? withBytes(content, at, bytesOf(before, at, at + 1)) : null;
}

/** Repairs one file. Null if none is damaged. */
export function repaired(given: Disk): { readonly disk: Disk; readonly path: string } | null {
  for (const [path, inode] of filesOf(given)) {
    const content = withoutDamage(inode);
    if (content === null) continue;
    const disk = { ...given };
    updateInode(disk, inode.number, {
      data: cleanData(content),
      replacing: null,
      damage: undefined,
    });
    record(disk, `repair ${path}`);
    return { disk, path };
  }
  return null;
}
