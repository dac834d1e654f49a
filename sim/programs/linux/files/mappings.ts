/**
 * Shared mappings of files. The simulated disk holds the truth, and each process a private copy, so
 * that `fork` remains a snapshot. As in Linux, a page is write-protected until a store faults.
 * Stores move to the disk before anything else can look at the file.
 */
import { disks, type Content } from '../../machine/index.ts';
import { PAGE, PROT, roundUp } from '../abi.ts';
import { callNumber } from '../call-names.ts';
import { notModelled } from '../errors.ts';
import type { Kernel, Mapping, Process } from '../kernel.ts';
import { dropIfUnused, setContent } from './tree.ts';

const MPROTECT = callNumber('mprotect');

const contentOf = ({ disk }: Kernel, { inode }: Mapping): Content =>
  disks.inodeOf(disk, inode).data.cached.content;

const positionOf = ({ from, offset }: Mapping, address: number) => offset + address - from;

export const mappingAt = ({ mappings }: Process, address: number): Mapping | undefined =>
  mappings.find(({ from, to }) => from <= address && address < to);

/** The part of a mapping between two addresses; none if that is empty. */
export function partOf<Part extends Mapping>(mapping: Part, from: number, to: number): Part[] {
  const part = { from: Math.max(from, mapping.from), to: Math.min(to, mapping.to) };
  const offset = positionOf(mapping, part.from);
  return part.from < part.to ? [{ ...mapping, ...part, offset }] : [];
}

/** The same, between two positions in its file. */
function partFor(mapping: Mapping, from: number, to: number): Mapping[] {
  const base = mapping.from - mapping.offset;
  return partOf(mapping, base + from - (from % PAGE), base + roundUp(to, PAGE));
}

export const mappingsIn = ({ mappings }: Process, from: number, to: number): Mapping[] =>
  mappings.flatMap((one) => partOf(one, from, to));

/** Stores fault, and so does any access past the end of the file. */
function protect(kernel: Kernel, { memory }: Process, mapping: Mapping): void {
  const { size } = contentOf(kernel, mapping);
  const access = mapping.protection && (mapping.protection | PROT.READ) & ~PROT.WRITE;
  for (const { from, to } of partFor(mapping, 0, size))
    memory.callLater(MPROTECT, from, to - from, access);
  for (const { from, to } of partFor(mapping, roundUp(size, PAGE), Infinity))
    memory.callLater(MPROTECT, from, to - from, 0);
}

/** Brings memory that holds `before` up to date. Holes and equal blocks cost nothing. */
export function fill(kernel: Kernel, { memory }: Process, mapping: Mapping, before: Content): void {
  const { from, to, offset } = mapping;
  const content = contentOf(kernel, mapping);
  for (const index of disks.changedBlocks(before, content)) {
    const [position, address] = [index * PAGE, from + index * PAGE - offset];
    if (address < from || address >= to) continue;
    memory.write(address, disks.bytesOf(content, position, position + PAGE));
    memory.stored.delete(address);
  }
}

/** Replaces the mappings between two addresses. Their stores must have been collected. */
export function replaceMappings(
  kernel: Kernel,
  process: Process,
  [from, to]: readonly [number, number],
  added: readonly Mapping[] = [],
): void {
  const removed = mappingsIn(process, from, to);
  process.mappings = [
    ...mappingsIn(process, 0, from),
    ...added,
    ...mappingsIn(process, to, Infinity),
  ];
  for (const mapping of added) protect(kernel, process, mapping);
  for (const inode of new Set(removed.map((one) => one.inode))) dropIfUnused(kernel, inode);
}

/** Before `execve` and at the end of a process. */
export function unmapFiles(kernel: Kernel, process: Process): void {
  collectStores(kernel);
  replaceMappings(kernel, process, [0, Infinity]);
}

/** Changes the bytes of a file between two positions, or its size, and all mappings of it. */
export function changeFile(
  kernel: Kernel,
  inode: number,
  after: Content,
  [from, to]: readonly [number, number],
): void {
  const before = setContent(kernel, inode, after);
  for (const process of kernel.processes) {
    for (const mapping of process.mappings) {
      if (mapping.inode !== inode) continue;
      for (const part of partFor(mapping, Math.min(from, before.size), to)) {
        fill(kernel, process, part, before);
        protect(kernel, process, part);
      }
    }
  }
}

/** Moves what processes have stored in mappings to the disk. `running` may keep its stores. */
export function collectStores(kernel: Kernel, running?: Process): void {
  for (const process of kernel.processes) {
    const { memory } = process;
    if (memory.stored.size === 0 || memory === running?.memory) continue;
    const pages = [...memory.stored].flatMap((page) => mappingsIn(process, page, page + PAGE));
    memory.stored.clear();
    for (const page of pages) {
      const { inode, from, offset } = page;
      const content = contentOf(kernel, page);
      const bytes = memory.read(from, Math.max(Math.min(content.size - offset, PAGE), 0));
      protect(kernel, process, page);
      if (bytes.equals(disks.bytesOf(content, offset, offset + bytes.length))) continue;
      disks.record(kernel.disk, `store ${page.path} ${offset}`, bytes);
      kernel.world.noteCall(disks.writeOf(page.path, bytes, offset, content.size));
      changeFile(kernel, inode, disks.withBytes(content, offset, bytes), [offset, offset + PAGE]);
    }
  }
}

/** What a segmentation fault at this address means. */
export function classifyFault(
  kernel: Kernel,
  process: Process,
  address: number,
): 'first store' | 'past the end' | 'forbidden' {
  const mapping = mappingAt(process, address);
  if (mapping === undefined || mapping.protection === 0) return 'forbidden';
  const [page, position] = [address - (address % PAGE), positionOf(mapping, address)];
  if (position >= roundUp(contentOf(kernel, mapping).size, PAGE)) return 'past the end';
  if ((mapping.protection & PROT.WRITE) === 0 || process.memory.stored.has(page))
    return 'forbidden';
  const shows = (one: Mapping) =>
    one.inode === mapping.inode && one.protection !== 0 && partFor(one, position, position + 1)[0];
  // No call lies between a store to one copy and a load from the other.
  if (process.mappings.filter(shows).length > 1)
    notModelled(`a store to the file ${mapping.path}, which its process has mapped twice`);
  process.memory.allowStores(page, PAGE);
  return 'first store';
}

/** Whether two addresses of two processes show the same byte of a file. */
export function isSameByte(a: Process, inA: number, b: Process, inB: number): boolean {
  const one = mappingAt(a, inA);
  const other = one && mappingAt(b, inB);
  if (one === undefined || other === undefined) return false;
  return one.inode === other.inode && positionOf(one, inA) === positionOf(other, inB);
}
