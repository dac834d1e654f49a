/** What ext4 keeps in a power cut beyond the promises of fsync(2), with the defaults of ext4(5). */
import type { RareBehaviour } from '../../../scenario/index.ts';
import { bytesOf, type Content } from './content.ts';
import type { Disk, Inode } from './disk.ts';
import { writable, type FileData } from './file-data.ts';
import { entriesOf, get } from './table.ts';

/** `commit=5` */
const COMMIT_MS = 5000;

/** A sync waits for the journal if the inode has changed, and so commits every earlier change. */
export function commitsJournal(disk: Disk, inode: Inode, isDataOnly: boolean): boolean {
  const { durable, dirty } = inode.data;
  const hasNewName =
    inode.namedBy > disk.journaled && get(disk.changes, inode.namedBy) !== undefined;
  const changesInode = dirty.some(
    ({ content }) => !isDataOnly || content.size !== durable.content.size,
  );
  return inode.kind === 'directory' || hasNewName || changesInode;
}

/** The pending changes of directories that the journal has, which commits them in order. */
export function journaledChanges(disk: Disk, now: number): Map<number, RareBehaviour> {
  let newestKept = disk.lastChange;
  while (get(disk.changes, newestKept) !== undefined) newestKept--;
  const kept = new Map<number, RareBehaviour>();
  for (const [number, { at, text: change }] of entriesOf(disk.changes)) {
    const isCommitted = number <= disk.journaled || now - at >= COMMIT_MS;
    if (isCommitted) kept.set(number, { code: 'lost-name', change });
    else if (number < newestKept) kept.set(number, { code: 'reordered-names', change });
  }
  return kept;
}

/**
 * `auto_da_alloc` writes a file before a rename by which it replaces another. Returns that content
 * if the rename is durable and `left` has less, and otherwise null.
 */
export function flushedContent(
  disk: Disk,
  { replacing }: Inode,
  data: FileData,
  left: Content,
): Content | null {
  if (replacing === null || get(disk.changes, replacing.change) !== undefined) return null;
  const { version } = replacing;
  if (version.number <= data.durable.number) return null;
  // Later writes may have reached the disk in any part, unless they only appended.
  const flushed = writable(data, version.content);
  const startsWithIt = (content: Content) =>
    content.size >= flushed.size && bytesOf(content, 0, flushed.size).equals(bytesOf(flushed));
  const isOverwritten = data.dirty.some(
    ({ number, content }) => number > version.number && !startsWithIt(content),
  );
  return isOverwritten || startsWithIt(left) ? null : flushed;
}
