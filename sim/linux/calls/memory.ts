/** Mappings. `mprotect` and `munmap` are real, and do not come here. */
import { E, MAP, PAGE, PROT, roundUp } from '../abi.ts';
import { HEAP, HEAP_SIZE, LOWEST, reserve, STEPPER_BASE } from '../address-space.ts';
import { callNumber } from '../call-names.ts';
import { notModelled } from '../errors.ts';
import { DiskFile } from '../files/disk-file.ts';
import { fileOf } from '../files/open-file.ts';
import { give, type Calls, type Process, type Thread } from '../kernel.ts';
import type { MapFile } from '../stepper.ts';

const [MMAP, MREMAP] = [callNumber('mmap'), callNumber('mremap')];
const [MADVISE, MPROTECT] = [callNumber('madvise'), callNumber('mprotect')];
const [MREMAP_MAYMOVE, MREMAP_FIXED] = [1, 2];
const MADV = { DONTNEED: 4, FREE: 8, WIPEONFORK: 18, LAST_HARMLESS: 21 };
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
  return place(process, map, request);
}

function mapFile(thread: Thread, descriptor: number, request: Request): number {
  const { kernel, process } = thread;
  const [hint, length, protection, flags, offset] = request;
  const file = fileOf(thread, descriptor);
  if (!(file instanceof DiskFile) || file.inode(kernel).kind !== 'file') return E.NODEV;
  const { shipped } = file.inode(kernel);
  if ((flags & MAP.SHARED) !== 0 && (shipped === null || (protection & PROT.WRITE) !== 0)) {
    // Java does without its file of performance counters.
    if (file.path.includes('/hsperfdata_')) return E.NODEV;
    notModelled(`a shared mapping of the file ${file.path}`);
  }
  if (shipped !== null) {
    kernel.hostFiles.add(shipped);
    return process.memory.withHostFile(shipped, (map) => place(process, map, request));
  }
  const bytes = file.readAt(kernel, offset, roundUp(length, PAGE));
  const address = mapZeros(process, [hint, length, PROT.READ | PROT.WRITE, flags, 0]);
  if (address < 0) return address;
  process.memory.write(address, bytes);
  process.memory.callLater(MPROTECT, address, length, protection);
  return address;
}

export const memoryCalls = {
  mmap(thread, hint, length, protection, flags, descriptor, offset) {
    if (length === 0 || offset % PAGE !== 0) return E.INVAL;
    if (length < 0 || length > LARGEST_MAPPING) return E.NOMEM;
    const request = [hint, length, protection | 0, flags | 0, offset] as const;
    if ((flags & MAP.ANONYMOUS) === 0) return mapFile(thread, descriptor, request);
    if ((flags & MAP.SHARED) !== 0) thread.process.hasSharedMemory = true;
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
  /** The host would apply `MADV_FREE` when it likes, and advice about `fork` would spoil snapshots. */
  madvise({ process }, address, length, advice) {
    if (advice === MADV.DONTNEED || advice === MADV.FREE)
      process.memory.callLater(MADVISE, address, length, MADV.DONTNEED);
    return advice === MADV.WIPEONFORK || advice > MADV.LAST_HARMLESS ? E.INVAL : 0;
  },
  mincore: (thread, _address, length, to) =>
    give(thread, to, Buffer.alloc(Math.ceil(length / PAGE), 1)),
} satisfies Calls;
