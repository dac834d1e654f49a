/** Computes the contents of a disk after a power cut. */
import type { RareBehaviour } from '../../../scenario/index.ts';
import { shortText } from '../short-text.ts';
import { BLOCK, bytesOf, changedBlocks, SECTOR, type Content } from './content.ts';
import { entriesIn, inodeOf, pathsOf, record, ROOT, setEntry, updateInode } from './disk.ts';
import type { Disk, Inode } from './disk.ts';
import { flushedContent, journaledChanges } from './ext4.ts';
import { cleanData, writtenBack, type FileData } from './file-data.ts';
import { commitNames, pendingChanges, restoreFreed, undoNames, writeBackNames } from './names.ts';
import { EMPTY, entriesOf, get, put } from './table.ts';
import { anyState, prefixState, type Draw } from './torn-file.ts';

export interface PowerCut {
  /** On the machine's steady clock. */
  readonly now: number;
  /** The `torn-write` fault: all names survive, and of each file a prefix of its new bytes. */
  readonly isTorn: boolean;
  /** `machine: linux`: whatever ext4 would keep is kept. */
  readonly isExt4: boolean;
  readonly draw: Draw;
  /** Decides whether one more unsynced change reaches the disk: one in `odds` does. */
  survivor(odds: number): Survivor | null;
}

interface Survivor {
  readonly draw: Draw;
  report(text: string): void;
}

export interface Aftermath {
  readonly disk: Disk;
  /** Each continues a sentence about the program: `has lost the rename of …`. */
  readonly losses: readonly string[];
  /** The losses that ext4 would not have had. */
  readonly rare: readonly RareBehaviour[];
  /** Some file has kept a part of its unsynced writes. */
  readonly hasPartialFile: boolean;
}

export function afterPowerCut(before: Disk, cut: PowerCut): Aftermath {
  const disk = { ...before, lostPowerAt: cut.now };
  writeBackNames(disk, cut.now);
  restoreFreed(disk);
  const files = new Map<number, FileOutcome>();
  for (const [number, { data }] of entriesOf(disk.inodes)) {
    if (data.dirty.length === 0 && data.dropped.length === 0) continue;
    const outcome = fileAfter(writtenBack(data, cut.now), cut);
    updateInode(disk, number, { data: cleanData(outcome.left) });
    files.set(number, outcome);
  }
  keepSomeNames(disk, cut);
  const journaled = journaledChanges(disk, cut.now);
  if (cut.isExt4) commitNames(disk, [...journaled.keys()]);
  const rare = cut.isExt4 ? [] : [...journaled.values()];
  const pathsBefore = pendingChanges(disk).length === 0 ? [] : pathsOf(disk);
  const lostNames = undoNames(disk).map(({ text }) => text);
  const emptied = emptyMemory(disk);
  const paths = pathsOf(disk);
  const losses: string[] = [];
  let hasPartialFile = false;
  const lostPaths = changedPaths(pathsBefore, paths);
  for (const [path, inode] of paths) {
    let outcome = files.get(inode.number);
    if (outcome === undefined) continue;
    const flushed = flushedContent(disk, inode, outcome.data, outcome.left);
    if (flushed !== null && cut.isExt4) {
      outcome = { ...outcome, left: flushed };
      updateInode(disk, inode.number, { data: cleanData(flushed) });
    } else if (flushed !== null) rare.push({ code: 'rename-before-data', path });
    const loss = lossText(outcome);
    hasPartialFile ||= loss !== null && !isAsSynced(outcome);
    outcome.survivor?.report(
      loss === null
        ? `the unsynced writes to ${path} reached the disk`
        : `the unsynced writes to ${path} reached the disk only in part (${loss})`,
    );
    if (loss !== null) losses.push(`has lost or damaged data in ${path} (${loss})${tail(outcome)}`);
    if (loss !== null) lostPaths[path] = true;
    record(disk, `${path} ${loss}`);
  }
  // A story shows only the first few.
  if (lostNames.length > 0) losses.unshift(lostNamesText(lostNames));
  record(disk, `power cut ${lostNames.join()}`);
  const after = { ...rebuilt(disk, paths), lostPaths };
  return { disk: after, losses: [...losses, ...emptied], rare, hasPartialFile };
}

type Paths = ReturnType<typeof pathsOf>;

/** The paths on the disk itself that now name another file, or none. */
function changedPaths(before: Paths, after: Paths): Record<string, true> {
  const numbers = new Map(after.map(([path, { number }]) => [path, number]));
  const changed = before.filter(
    ([path, { number, tmpfs }]) => !tmpfs && numbers.get(path) !== number,
  );
  return Object.fromEntries(changed.map(([path]) => [path, true]));
}

/** Empties each tmpfs. What the container has placed in one is mounted there, and stays. */
function emptyMemory(disk: Disk): string[] {
  return pathsOf(disk).flatMap(([path, root]) => {
    if (root.tmpfs !== root.number) return [];
    const lost = entriesIn(root).filter(({ inode }) => get(disk.inodes, inode)?.tmpfs);
    for (const { name } of lost) setEntry(disk, root.number, name, null);
    return lost.length === 0 ? [] : `has lost its files in ${path}, which is only in memory`;
  });
}

interface FileOutcome {
  readonly data: FileData;
  readonly left: Content;
  readonly survivor: Survivor | null;
}

function fileAfter(data: FileData, cut: PowerCut): FileOutcome {
  const isDirty = data.dirty.length > 0;
  const survivor = isDirty ? cut.survivor(cut.isTorn ? 2 : 1) : null;
  // Drawn even if it is not used, so that the shrinker can remove one survivor alone.
  const mild = isDirty && cut.isTorn ? prefixState(data, cut.draw) : data.durable.content;
  const left = survivor === null ? mild : anyState(data, (bound) => survivor.draw(bound));
  return { data, left, survivor };
}

function keepSomeNames(disk: Disk, cut: PowerCut): void {
  const pending = pendingChanges(disk);
  if (pending.length === 0) return;
  if (cut.isTorn) {
    commitNames(disk, pending);
    return;
  }
  // A change also commits those that it depends on, so an early state needs a low probability.
  const odds = [1, 2, pending.length + 1][cut.draw(3)] as number;
  for (const number of pending.toReversed()) {
    const survivor = cut.survivor(odds);
    const change = get(disk.changes, number);
    if (survivor === null || change === undefined) continue;
    survivor.report(`the ${change.text} reached the disk without a sync of its directory`);
    commitNames(disk, [number]);
  }
}

function isAsSynced({ data, left }: FileOutcome): boolean {
  const synced = data.durable.content;
  return left.size === synced.size && differingRanges(synced, left).length === 0;
}

/** Returns null if nothing was lost. */
function lossText({ data, left }: FileOutcome): string | null {
  const written = data.cached.content;
  const sizes = `${left.size} of ${written.size} bytes are on disk`;
  const isOlder = left.size > written.size;
  const parts = left.size === written.size ? [] : [isOlder ? 'it has an old size' : sizes];
  const ranges = differingRanges(written, left);
  const [first] = ranges;
  if (first !== undefined) {
    const isZeros = bytesOf(left, ...first).every((byte) => byte === 0);
    const more = ranges.length > 1 ? `, and ${ranges.length - 1} later ranges differ` : '';
    parts.push(`bytes ${first[0]} to ${first[1] - 1} are ${isZeros ? 'zeros' : 'old'}${more}`);
  }
  if (parts.length > 0 && data.dropped.length > 0) parts.push('an earlier sync had failed');
  return parts.length === 0 ? null : parts.join('; ');
}

/** The last bytes of a file whose size has changed. */
function tail({ data, left }: FileOutcome): string {
  if (left.size === 0 || left.size === data.cached.content.size) return '';
  const text = bytesOf(left, Math.max(left.size - 60, 0)).toString('latin1');
  return `: ${left.size > 60 ? '…' : ''}${shortText(text, 60)}`;
}

/** Runs of sectors that differ, each from its first differing byte. */
function differingRanges(a: Content, b: Content): [from: number, to: number][] {
  const ranges: [number, number][] = [];
  const size = Math.min(a.size, b.size);
  const sectorsOf = (index: number) =>
    Array.from({ length: BLOCK / SECTOR }, (_, i) => index * BLOCK + i * SECTOR);
  for (const at of changedBlocks(a, b).flatMap(sectorsOf)) {
    if (at >= size) break;
    const end = Math.min(at + SECTOR, size);
    const other = bytesOf(b, at, end);
    const offset = bytesOf(a, at, end).findIndex((byte, i) => byte !== other[i]);
    if (offset < 0) continue;
    const last = ranges.at(-1);
    if (last?.[1] === at) last[1] = end;
    else ranges.push([at + offset, end]);
  }
  return ranges;
}

/** A long list shows only the first two and the last two. */
function lostNamesText(texts: readonly string[]): string {
  const all = texts.map((text) => `the ${text}`);
  const shown = all.length > 5 ? all.toSpliced(2, all.length - 4, `${all.length - 4} others`) : all;
  const list = [shown.slice(0, -1).join(', '), shown.at(-1)].filter(Boolean).join(' and ');
  return `has lost ${list} (the directory was not synced)`;
}

/** Keeps the inodes that have a name, with their links counted anew and nothing pending. */
function rebuilt(disk: Disk, paths: readonly (readonly [string, Inode])[]): Disk {
  const links = new Map([[ROOT, 1]]);
  for (const [, { number }] of paths) links.set(number, (links.get(number) ?? 0) + 1);
  let inodes: Disk['inodes'] = EMPTY;
  for (const [number, count] of links) {
    inodes = put(inodes, number, {
      ...inodeOf(disk, number),
      links: count,
      unsynced: EMPTY,
      replacing: null,
    });
  }
  const pending = { changes: EMPTY, oldestChange: disk.lastChange + 1, freedBytes: 0 };
  return { ...disk, ...pending, inodes, inodeCount: links.size };
}
