/** Mappings. `mprotect` and `munmap` come here only among the shared mappings of files. */
import { paddedBytes } from '../files/indexes.ts';
import { hostBytes } from '../files/host.ts';
import { disks } from '../../machine/index.ts';
import { allOf, E, HIGH, MAP, O, PAGE, PROT, roundUp } from '../abi.ts';
import { FILE_MAPPINGS, HEAP, HEAP_SIZE, LOWEST, reserve, STEPPER_BASE } from '../address-space.ts';
import { callNumber } from '../call-names.ts';
import { expectModelled, fail, notModelled, refuse, refuseFlags } from '../errors.ts';
import { copiesIn, forgetCopies, restoreCopies } from '../files/copies.ts';
import { DiskFile, syncFile } from '../files/disk-file.ts';
import { Device } from '../files/made-up.ts';
import { collectStores, fill, mappingAt, mappingsIn, replaceMappings } from '../files/mappings.ts';
import { expectFlags, fileOf } from '../files/open-file.ts';
import { give, type Calls, type Mapping, type Process, type Thread } from '../kernel.ts';
import { trapRandomDevice } from '../random-device.ts';
import type { MapFile } from '../stepper.ts';

const [MMAP, MREMAP, MUNMAP] = [callNumber('mmap'), callNumber('mremap'), callNumber('munmap')];
const [MADVISE, MPROTECT] = [callNumber('madvise'), callNumber('mprotect')];
const [MREMAP_MAYMOVE, MREMAP_FIXED] = [1, 2];
const MADV = { NORMAL: 0, DONTNEED: 4, FREE: 8, REMOVE: 9, WIPEONFORK: 18, LAST_HARMLESS: 21 };
const [MAP_FLAGS, NO_ADVICE] = [allOf(MAP), [5, 6, 7]];
/** Neither shared nor private, such as `MAP_DROPPABLE`. Linux ignores other unknown flags. */
const OTHER_MAP_TYPES = 0xc;
const MCL = { CURRENT: 1, FUTURE: 2, ONFAULT: 4 };
const MS = { ASYNC: 1, INVALIDATE: 2, SYNC: 4 };
/** More than any runtime reserves at once. */
const LARGEST_MAPPING = 0x1000_0000_0000;

type Request = readonly [
  hint: number,
  length: number,
  protection: number,
  flags: number,
  offset: number,
];

/** Chooses the address, unless the program has. */
function place(
  process: Process,
  map: MapFile,
  [hint, length, protection, flags, offset]: Request,
): number {
  const mapAt = (address: number, more: number) => {
    const result = map(address, length, protection, flags | more, offset);
    if (result >= 0) forgetCopies(process, result, length);
    return result;
  };
  if ((flags & (MAP.FIXED | MAP.FIXED_NOREPLACE)) !== 0)
    return hint + length > STEPPER_BASE ? E.NOMEM : mapAt(hint, 0);
  if ((flags & MAP.LOW) !== 0) refuse('mmap with MAP_32BIT', E.NOMEM);
  const isFree =
    hint >= LOWEST && hint + length < HEAP && mapAt(hint, MAP.FIXED_NOREPLACE) === hint;
  return isFree ? hint : mapAt(reserve(process, length), MAP.FIXED_NOREPLACE);
}

function mapZeros(process: Process, request: Request): number {
  const map: MapFile = (address, length, protection, flags) =>
    process.memory.call(
      MMAP,
      address,
      length,
      protection,
      flags | MAP.ANONYMOUS | MAP.NORESERVE,
      -1,
      0,
    );
  const address = place(process, map, request);
  if (address >= 0 && (request[3] & MAP.SHARED) !== 0) {
    process.hasSharedMemory = true;
    process.shared = [...process.shared, { from: address, to: address + request[1] }];
  }
  return address;
}

/** `wanted` lacks its addresses. */
export function mapShared({ kernel, process }: Thread, wanted: Mapping, request: Request): number {
  const [hint, length, , flags] = request;
  const fixed = flags & (MAP.FIXED | MAP.FIXED_NOREPLACE);
  const mapAt = (address: number, how: number) =>
    mapZeros(process, [address, length, 0, MAP.PRIVATE | how, 0]);
  if (fixed !== 0 && (hint < FILE_MAPPINGS || hint + length > HEAP))
    notModelled(`a shared mapping of the file ${wanted.path} at a fixed address`);
  const mapFrom = (free: number): number => {
    const result = free + length > HEAP ? E.NOMEM : mapAt(free, MAP.FIXED_NOREPLACE);
    // The program may have put other memory there.
    return result === E.EXIST ? mapFrom(free + HIGH) : result;
  };
  const last = Math.max(FILE_MAPPINGS, ...process.mappings.map(({ to }) => to + PAGE));
  const from = fixed === 0 ? mapFrom(last) : mapAt(hint, fixed);
  if (from < 0) return from;
  const mapping = { ...wanted, from, to: from + roundUp(length, PAGE) };
  fill(kernel, process, mapping, disks.NO_CONTENT);
  replaceMappings(kernel, process, [from, mapping.to], [mapping]);
  return from;
}

/** The padding of an index lies past the end of the real file, where an access raises SIGBUS. */
function mapPadding({ process }: Thread, path: string, from: number, request: Request): void {
  const [, length, protection, , offset] = request;
  const start = Math.max(roundUp(hostBytes(path).size, PAGE) - offset, 0);
  const end = Math.min(paddedBytes(path).size - offset, length);
  if (start < end)
    mapZeros(process, [from + start, end - start, protection, MAP.PRIVATE | MAP.FIXED, 0]);
}

function mapFile(thread: Thread, descriptor: number, request: Request): number {
  const { kernel, process } = thread;
  const [hint, length, protection, flags, offset] = request;
  const file = fileOf(thread, descriptor);
  if (file instanceof Device && file.name === 'zero') return mapZeros(process, request);
  if (!(file instanceof DiskFile) || file.inode(kernel).kind !== 'file') return E.NODEV;
  const { shipped } = file.inode(kernel);
  const [isShared, access] = [(flags & MAP.SHARED) !== 0, file.flags & O.ACCMODE];
  const mayWrite = isShared && access === O.RDWR;
  // Only persistent memory has it.
  if (isShared && (flags & MAP.SYNC) !== 0) return E.OPNOTSUPP;
  if (access === O.WRONLY || (isShared && !mayWrite && (protection & PROT.WRITE) !== 0))
    return E.ACCES;
  // Java does without its file of performance counters.
  if (isShared && file.path.includes('/hsperfdata_')) return E.NODEV;
  if (shipped !== null && !mayWrite) {
    kernel.hostFiles.add(shipped);
    const from = process.memory.withHostFile(shipped, (map) => place(process, map, request));
    if (from >= 0) mapPadding(thread, shipped, from, request);
    if (from >= 0 && !isShared) {
      trapRandomDevice(process, { path: shipped, from, to: from + length, offset, protection });
    }
    return from;
  }
  const content = file.content(kernel);
  const wanted = { inode: file.number, path: file.path, offset, protection, mayWrite };
  if (isShared) return mapShared(thread, { ...wanted, from: 0, to: 0 }, request);
  const from = mapZeros(process, [hint, length, PROT.READ | PROT.WRITE, flags, 0]);
  if (from < 0) return from;
  const copy = { ...wanted, from, to: from + roundUp(length, PAGE), content };
  fill(kernel, process, copy, disks.NO_CONTENT);
  process.copies = [...process.copies, copy];
  process.memory.callLater(MPROTECT, from, length, protection);
  return from;
}

export function unmap({ kernel, process }: Thread, address: number, length: number): number {
  collectStores(kernel);
  const result = process.memory.call(MUNMAP, address, length);
  if (result === 0) replaceMappings(kernel, process, [address, address + roundUp(length, PAGE)]);
  return result;
}

function remapShared(thread: Thread, old: Mapping, length: number, flags: number): number {
  const end = old.from + roundUp(length, PAGE);
  expectModelled('mremap for a file', flags, MREMAP_MAYMOVE);
  if (end < old.to) unmap(thread, end, old.to - end);
  if (end <= old.to) return old.from;
  if (flags === 0) return E.NOMEM;
  collectStores(thread.kernel);
  const address = mapShared(thread, old, [0, length, 0, 0, 0]);
  if (address >= 0) unmap(thread, old.from, old.to - old.from);
  return address;
}

/** For a call that changes nothing here: fails unless the range is mapped. */
function expectMapped({ process }: Thread, address: number, length: number): number {
  const result = process.memory.call(MADVISE, address, length, MADV.NORMAL);
  return result < 0 ? fail(result) : 0;
}

const lock = (thread: Thread, address: number, length: number) =>
  expectMapped(thread, address - (address % PAGE), length + (address % PAGE));

export const memoryCalls = {
  mmap(thread, hint, length, protection, flags, descriptor, offset) {
    if ((flags & MAP.ANONYMOUS) === 0) expectModelled('mmap', flags, MAP_FLAGS);
    else refuseFlags('mmap', flags, ~OTHER_MAP_TYPES);
    if (length === 0 || offset % PAGE !== 0) return E.INVAL;
    // The machine has set no huge pages aside.
    if ((flags & MAP.HUGETLB) !== 0) return (flags & MAP.ANONYMOUS) === 0 ? E.INVAL : E.NOMEM;
    if (length < 0 || length > LARGEST_MAPPING) return E.NOMEM;
    const request = [hint, length, protection | 0, flags & MAP_FLAGS, offset] as const;
    if ((flags & MAP.FIXED) !== 0 && mappingsIn(thread.process, hint, hint + length).length > 0)
      unmap(thread, hint, length);
    return (flags & MAP.ANONYMOUS) === 0
      ? mapFile(thread, descriptor, request)
      : mapZeros(thread.process, request);
  },
  munmap: unmap,
  mprotect({ kernel, process }, address, length, protection) {
    const range = [address, address + roundUp(length, PAGE)] as const;
    const parts = mappingsIn(process, ...range);
    if ((protection & PROT.WRITE) !== 0 && parts.some(({ mayWrite }) => !mayWrite)) return E.ACCES;
    collectStores(kernel);
    const result = process.memory.call(MPROTECT, address, length, protection);
    const changed = parts.map((part) => ({ ...part, protection: protection | 0 }));
    if (result !== E.INVAL) replaceMappings(kernel, process, range, changed);
    return result;
  },
  mremap(thread, old, oldLength, length, flags) {
    const { process, call } = thread;
    refuseFlags('mremap', flags, MREMAP_MAYMOVE | MREMAP_FIXED);
    const [copy] = copiesIn(process, old, oldLength);
    if (copy !== undefined && (length > oldLength || (flags & MREMAP_FIXED) !== 0))
      notModelled(`mremap that extends or moves a private mapping of ${copy.path}`);
    if ((flags & MREMAP_FIXED) !== 0) forgetCopies(process, call[5] as number, length);
    const [shared] = mappingsIn(process, old, old + roundUp(oldLength, PAGE));
    if (shared !== undefined)
      return old % PAGE === 0 ? remapShared(thread, shared, length, flags | 0) : E.INVAL;
    const remap = (how: number, to: number) =>
      process.memory.call(MREMAP, old, oldLength, length, how, to);
    if (length <= oldLength || (flags & MREMAP_FIXED) !== 0) return remap(flags, call[5] as number);
    if ((flags & MREMAP_MAYMOVE) === 0 || length > LARGEST_MAPPING) return E.NOMEM;
    return remap(MREMAP_MAYMOVE | MREMAP_FIXED, reserve(process, length));
  },
  brk({ process }, end) {
    if (end < HEAP || end > HEAP + HEAP_SIZE) return process.heapEnd;
    const [from, to] = [roundUp(end, PAGE), roundUp(process.heapEnd, PAGE)];
    if (from < to) process.memory.callLater(MADVISE, from, to - from, MADV.DONTNEED);
    process.heapEnd = end;
    return end;
  },
  /** The host applies `MADV_FREE` when it likes, and advice about `fork` would spoil snapshots. */
  madvise(thread, address, length, given) {
    const [{ process }, advice] = [thread, given >>> 0];
    if (address % PAGE !== 0 || NO_ADVICE.includes(advice)) return E.INVAL;
    // As in older kernels, which callers expect.
    if (advice === MADV.WIPEONFORK || advice > MADV.LAST_HARMLESS) return E.INVAL;
    if (advice === MADV.DONTNEED && restoreCopies(thread, address, length)) return 0;
    if (advice === MADV.FREE && copiesIn(process, address, length).length > 0) return E.INVAL;
    if (mappingAt(process, address) !== undefined)
      return advice === MADV.REMOVE ? notModelled('madvise with MADV_REMOVE on a file') : 0;
    if (advice === MADV.REMOVE) return process.memory.call(MADVISE, address, length, advice);
    if (advice === MADV.DONTNEED || advice === MADV.FREE)
      process.memory.callLater(MADVISE, address, length, MADV.DONTNEED);
    return 0;
  },
  mincore(thread, address, length, to) {
    expectMapped(thread, address, length);
    return give(thread, to, Buffer.alloc(Math.ceil(length / PAGE), 1));
  },
  msync(thread, address, length, flags) {
    expectFlags(flags, MS.ASYNC | MS.INVALIDATE | MS.SYNC);
    if ((flags & MS.ASYNC) !== 0 && (flags & MS.SYNC) !== 0) return E.INVAL;
    expectMapped(thread, address, length);
    const parts =
      (flags & MS.SYNC) === 0 ? [] : mappingsIn(thread.process, address, address + length);
    for (const [number, path] of new Map(parts.map((part) => [part.inode, part.path])))
      syncFile(thread.kernel, { number, path }, true);
    return 0;
  },
  mlock: lock,
  munlock: lock,
  /** A node has no swap, so all of its memory stays where it is. */
  mlockall(_thread, flags) {
    expectFlags(flags, allOf(MCL));
    return (flags & (MCL.CURRENT | MCL.FUTURE)) === 0 ? E.INVAL : 0;
  },
  munlockall: () => 0,
} satisfies Calls;
