/** The blocks that a file occupies: those that were written, and those that it has reserved. */
import { BLOCK, type Content } from './content.ts';
import { inodeOf, record, updateInode, type Disk, type Inode } from './disk.ts';
import { countKeys, get } from './table.ts';

export function bytesOccupied({ data, reserved = [] }: Inode): number {
  const { blocks } = data.cached.content;
  const unwritten = reserved.map(([first, end]) => end - first - countKeys(blocks, first, end));
  return BLOCK * unwritten.reduce((sum, count) => sum + count, countKeys(blocks));
}

/** How many bytes of a write need no new block. A full disk takes only those. */
export function roomAt(
  { reserved = [] }: Inode,
  { blocks }: Content,
  at: number,
  length: number,
): number {
  const has = (index: number) =>
    get(blocks, index) !== undefined ||
    reserved.some(([first, end]) => first <= index && index < end);
  let end = at;
  while (end < at + length && has(Math.floor(end / BLOCK))) end += BLOCK - (end % BLOCK);
  return Math.min(end - at, length);
}

/** Reserves each block that has a byte between two positions. */
export function reserve(disk: Disk, number: number, from: number, to: number): void {
  let [first, end] = [Math.floor(from / BLOCK), Math.ceil(to / BLOCK)];
  const apart = [];
  for (const range of inodeOf(disk, number).reserved ?? []) {
    if (range[1] < first || range[0] > end) apart.push(range);
    else [first, end] = [Math.min(first, range[0]), Math.max(end, range[1])];
  }
  updateInode(disk, number, { reserved: [...apart, [first, end]] });
  record(disk, `reserve ${from} ${to}`);
}

/** Gives up the reserved blocks that lie wholly between two positions. */
export function unreserve(disk: Disk, number: number, from: number, to = Infinity): void {
  const { reserved } = inodeOf(disk, number);
  const [first, end] = [Math.ceil(from / BLOCK), Math.floor(to / BLOCK)];
  if (reserved === undefined || first >= end) return;
  const parts = reserved.flatMap(([a, b]) => [
    [a, Math.min(b, first)] as const,
    [Math.max(a, end), b] as const,
  ]);
  updateInode(disk, number, { reserved: parts.filter(([a, b]) => a < b) });
}
