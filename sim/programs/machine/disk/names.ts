/** Changes of directories, which stay pending until a sync of the directory or write-back. */
import { entryOf, inodeOf, record, setEntry, updateInode } from './disk.ts';
import type { Disk, Edit, Inode, NameChange } from './disk.ts';
import { WRITE_BACK_MS } from './file-data.ts';
import { entriesOf, get, put } from './table.ts';

/** Deleted files may stay in memory up to this size. Then the oldest changes are written back. */
const MOST_FREED_BYTES = 32 * 1024 * 1024;

/**
 * Points each entry at its inode, or removes it, in one atomic step. Returns the inode that has
 * lost its last name, if any: the caller drops it once it is closed.
 */
export function changeNames(
  disk: Disk,
  text: string,
  edits: readonly Edit[],
  now: number,
): Inode | null {
  // A tmpfs has no journal, so its changes are never pending.
  const isInMemory = edits.some(({ directory }) => inodeOf(disk, directory).tmpfs);
  const number = isInMemory ? 0 : disk.lastChange + 1;
  const after = edits.flatMap((edit) => prerequisites(disk, edit));
  const undo = edits.map((edit) => applyEdit(disk, edit, number));
  const replaced = undo.filter(({ inode }) => inode !== 0).map(({ inode }) => inodeOf(disk, inode));
  const freed = replaced.find(({ links }) => links === 0) ?? null;
  record(disk, text);
  if (isInMemory) return freed;
  disk.changes = put(disk.changes, number, { text, at: now, edits: undo, after, freed });
  disk.lastChange = number;
  const moved = undo[0]?.inode === 0 ? undefined : get(disk.inodes, edits[0]?.inode ?? 0);
  if (moved?.kind === 'file') {
    updateInode(disk, moved.number, { replacing: { change: number, version: moved.data.cached } });
  }
  disk.freedBytes += sizeOf(freed);
  writeBackNames(disk, now);
  return freed;
}

/** The order that every file system keeps, because any other would leave a broken tree. */
function prerequisites(disk: Disk, { directory, name, inode }: Edit): number[] {
  const parent = inodeOf(disk, directory);
  const entry = entryOf(parent, name);
  const [named, replaced] = [inode, entry?.inode ?? 0].map((one) => get(disk.inodes, one));
  // Moves of directories in another order could form a cycle.
  if (named?.kind === 'directory' && named.links > 0) return pendingChanges(disk);
  const direct = [parent.namedBy, entry?.change, named?.namedBy, replaced?.namedBy];
  const emptied = replaced === undefined ? [] : unsyncedIn(replaced);
  return [...direct.filter((one): one is number => one !== undefined && one !== 0), ...emptied];
}

function applyEdit(disk: Disk, { directory, name, inode }: Edit, change: number): Edit {
  const parent = inodeOf(disk, directory);
  const before = entryOf(parent, name);
  updateInode(disk, directory, { unsynced: put(parent.unsynced, change, true) });
  setEntry(disk, directory, name, { name, inode, change, isShipped: before?.isShipped ?? false });
  const count = (number: number, by: number) => {
    if (number === 0) return;
    updateInode(disk, number, { links: inodeOf(disk, number).links + by, namedBy: change });
  };
  count(inode, 1);
  count(before?.inode ?? 0, -1);
  return { directory, name, inode: before?.inode ?? 0 };
}

export function unsyncedIn(directory: Inode): number[] {
  return entriesOf(directory.unsynced).map(([number]) => number);
}

export function pendingChanges(disk: Disk): number[] {
  return entriesOf(disk.changes).map(([number]) => number);
}

/** Makes these changes durable, and with them all that they depend on. */
export function commitNames(disk: Disk, numbers: readonly number[]): void {
  const left = [...numbers];
  for (let number = left.pop(); number !== undefined; number = left.pop()) {
    const change = get(disk.changes, number);
    if (change === undefined) continue;
    disk.changes = put(disk.changes, number, undefined);
    disk.freedBytes -= sizeOf(change.freed);
    for (const earlier of change.after) left.push(earlier);
    for (const edit of change.edits) forget(disk, edit, number);
  }
}

function forget(disk: Disk, { directory, name }: Edit, change: number): void {
  const parent = get(disk.inodes, directory);
  if (parent === undefined) return;
  updateInode(disk, directory, { unsynced: put(parent.unsynced, change, undefined) });
  const entry = entryOf(parent, name);
  if (entry?.inode === 0 && entry.change === change && !entry.isShipped) {
    setEntry(disk, directory, name, null);
  }
}

/** As for files, write-back of directories is applied lazily and needs no event. */
export function writeBackNames(disk: Disk, now: number): void {
  for (; disk.oldestChange <= disk.lastChange; disk.oldestChange++) {
    const change = get(disk.changes, disk.oldestChange);
    if (change === undefined) continue;
    if (now - change.at < WRITE_BACK_MS && disk.freedBytes <= MOST_FREED_BYTES) return;
    commitNames(disk, [disk.oldestChange]);
  }
}

/** Puts back the inodes that pending changes have freed, so that those changes can be undone. */
export function restoreFreed(disk: Disk): void {
  for (const [, { freed }] of entriesOf(disk.changes)) {
    if (freed !== null && get(disk.inodes, freed.number) === undefined) {
      disk.inodes = put(disk.inodes, freed.number, freed);
    }
  }
}

/** Undoes all pending changes, the latest first, and returns them. Link counts become stale. */
export function undoNames(disk: Disk): NameChange[] {
  const lost = entriesOf(disk.changes).map(([, change]) => change);
  for (const { edits } of lost.toReversed()) {
    for (const { directory, name, inode } of edits) {
      const isShipped = entryOf(inodeOf(disk, directory), name)?.isShipped ?? false;
      const entry = { name, inode, change: 0, isShipped };
      setEntry(disk, directory, name, inode === 0 && !isShipped ? null : entry);
    }
  }
  return lost;
}

const sizeOf = (inode: Inode | null): number => inode?.data.cached.content.size ?? 0;
