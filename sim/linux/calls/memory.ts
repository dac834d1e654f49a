/** Mappings. `mprotect` and `munmap` are real, and do not come here. */
import { E, MAP, O, PAGE, PROT, roundUp } from '../abi.ts';
import { HEAP, HEAP_SIZE, LOWEST, reserve, STEPPER_BASE } from '../address-space.ts';
import { callNumber } from '../call-names.ts';
import { fail, notModelled } from '../errors.ts';
import { DiskFile } from '../files/disk-file.ts';
import { fileOf } from '../files/open-file.ts';
import { give, type Calls, type Process, type Thread } from '../kernel.ts';
import type { MapFile } from '../stepper.ts';

const [MMAP, MREMAP] = [callNumber('mmap'), callNumber('mremap')];
const [MADVISE, MPROTECT] = [callNumber('madvise'), callNumber('mprotect')];
const [MREMAP_MAYMOVE, MREMAP_FIXED] = [1, 2];
const MADV = { NORMAL: 0, DONTNEED: 4, FREE: 8, REMOVE: 9, WIPEONFORK: 18, LAST_HARMLESS: 21 };
/** Files that only hold shared memory, such as semaphores and SQLite's index of its log. */
const VOLATILE = /^\/dev\/shm\/|-shm$/;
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
  const mapAt = (address: number, more: number) =>
    map(address, length, protection, flags | more, offset);
  if ((flags & (MAP.FIXED | MAP.FIXED_NOREPLACE)) !== 0)
    return hint + length > STEPPER_BASE ? E.NOMEM : mapAt(hint, 0);
  if ((flags & MAP.LOW) !== 0) notModelled('mmap with MAP_32BIT');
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

function mapFile(thread: Thread, descriptor: number, request: Request): number {
  const { kernel, process } = thread;
  const [hint, length, protection, flags, offset] = request;
  const file = fileOf(thread, descriptor);
  if (!(file instanceof DiskFile) || file.inode(kernel).kind !== 'file') return E.NODEV;
  const { shipped } = file.inode(kernel);
  const isShared = (flags & MAP.SHARED) !== 0;
  const writes = isShared && (protection & PROT.WRITE) !== 0;
  const access = file.flags & O.ACCMODE;
  if (access === O.WRONLY || (writes && access === O.RDONLY)) return E.ACCES;
  // Java does without its file of performance counters.
  if (isShared && file.path.includes('/hsperfdata_')) return E.NODEV;
  if (shipped === null ? isShared && !VOLATILE.test(file.path) : writes)
    notModelled(`a shared mapping of the file ${file.path}`);
  if (shipped !== null) {
    kernel.hostFiles.add(shipped);
    return process.memory.withHostFile(shipped, (map) => place(process, map, request));
  }
  const bytes = file.readAt(kernel, offset, roundUp(length, PAGE));
  const address = mapZeros(process, [hint, length, PROT.READ | PROT.WRITE, flags, 0]);
  if (address < 0) return address;
  if (isShared)
    kernel.mappedParts = [
      ...kernel.mappedParts,
      { inode: file.number, from: offset, to: offset + length },
    ];
  process.memory.write(address, bytes);
  process.memory.callLater(MPROTECT, address, length, protection);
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
    if (length === 0 || offset % PAGE !== 0) return E.INVAL;
    if (length < 0 || length > LARGEST_MAPPING) return E.NOMEM;
    const request = [hint, length, protection | 0, flags | 0, offset] as const;
    if ((flags & MAP.ANONYMOUS) === 0) return mapFile(thread, descriptor, request);

    return mapZeros(thread.process, request);
  },
  mremap({ process, call }, old, oldLength, length, flags) {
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
  madvise({ process }, address, length, advice) {
    if (address % PAGE !== 0) return E.INVAL;
    if (advice === MADV.REMOVE) return process.memory.call(MADVISE, address, length, advice);
    if (advice === MADV.DONTNEED || advice === MADV.FREE)
      process.memory.callLater(MADVISE, address, length, MADV.DONTNEED);
    return advice === MADV.WIPEONFORK || advice > MADV.LAST_HARMLESS ? E.INVAL : 0;
  },
  mincore(thread, address, length, to) {
    expectMapped(thread, address, length);
    return give(thread, to, Buffer.alloc(Math.ceil(length / PAGE), 1));
  },
  msync: expectMapped,
  mlock: lock,
  munlock: lock,
} satisfies Calls;
