/** The calls that work on any kind of descriptor. */
import { E, ints, MICROSECOND, MILLISECOND, O, POLL, SIG, wordAt } from '../abi.ts';
import { LOWEST } from '../address-space.ts';
import { fail, notModelled, refuse, refuseFlags } from '../errors.ts';
import { DiskFile } from '../files/disk-file.ts';
import { addDescriptor, closeDescriptor, descriptorLimit } from '../files/open-file.ts';
import { expectFlags, fileOf, fileOrPathOf } from '../files/open-file.ts';
import { PIPE_CAPACITY, PipeReader, PipeWriter } from '../files/pipe.ts';
import { give, wait, type Calls, type OpenFile, type Result, type Thread } from '../kernel.ts';
import { F_GETLK, F_OFD_GETLK, lockRange } from './locks.ts';
import { askInterface } from '../net/interfaces.ts';
import { OPTION, Socket } from '../net/socket.ts';
import { raiseInThread, sentBy } from './signals.ts';

// prettier-ignore
const F = {
  DUPFD: 0, GETFD: 1, SETFD: 2, GETFL: 3, SETFL: 4, DUPFD_CLOEXEC: 1030, GETPIPE_SZ: 1032,
};
// prettier-ignore
const IOCTL = {
  SIOCOUTQ: 0x5411, FIONREAD: 0x541b, FIONBIO: 0x5421, FIONCLEX: 0x5450, FIOCLEX: 0x5451,
};
/** `FIOASYNC` and `FIOQSIZE` have the numbers of requests for terminals, but are for any file. */
const NOT_FOR_TERMINALS = [0x5452, 0x5460];
const FS = { CLONE: 0x4004_9409, CLONE_RANGE: 0x4020_940d, FIEMAP: 0xc020_660b };
/** `_IOC_WRITE` in the number of a request. */
const PASSES_DATA = 0x4000_0000;
/** `BLKFLSBUF`, `EXT4_IOC_ALLOC_DA_BLKS`, `BTRFS_IOC_SYNC`, `F2FS_IOC_COMMIT_ATOMIC_WRITE`. */
const FLUSHES = [0x1261, 0x660c, 0x9408, 0xf502];
const CLOSE_RANGE_CLOEXEC = 4;
/** The second byte of the requests for terminals. */
const TERMINAL = 0x54;
const [CHANGEABLE_FLAGS, MOST_PARTS] = [O.NONBLOCK | O.APPEND | O.DIRECT | O.NOATIME, 1024];

/** Addresses with their lengths. */
export type Parts = readonly (readonly [address: number, length: number])[];

export function readParts({ process }: Thread, vector: number, count: number): Parts {
  if (count < 0 || count > MOST_PARTS) fail(E.INVAL);
  const bytes = process.memory.read(vector, 16 * count);
  return Array.from({ length: count }, (_, i) => [
    wordAt(bytes, 16 * i),
    wordAt(bytes, 16 * i + 8),
  ]);
}

export const lengthOf = (parts: Parts): number => parts.reduce((sum, part) => sum + part[1], 0);

export function gather({ process }: Thread, parts: Parts): Buffer {
  const pieces = parts.map((part) => process.memory.read(part[0], part[1]));
  return pieces.length === 1 ? (pieces[0] as Buffer) : Buffer.concat(pieces);
}

export function scatter({ process }: Thread, parts: Parts, bytes: Uint8Array): number {
  let done = 0;
  for (const { 0: address, 1: length } of parts) {
    const isAll = done === 0 && bytes.length <= length;
    process.memory.write(address, isAll ? bytes : bytes.subarray(done, done + length));
    done += length;
  }
  return bytes.length;
}

/** Fails unless the file was opened for the purpose. */
export function fileFor(thread: Thread, descriptor: number, purpose: 'read' | 'write'): OpenFile {
  const file = fileOf(thread, descriptor);
  const isRefused = (file.flags & O.ACCMODE) === (purpose === 'read' ? O.WRONLY : O.RDONLY);
  return isRefused ? fail(E.BADF) : file;
}

export const QUICK_POLLS = 32;
const [POLL_TIME, LONGEST_POLL] = [50 * MICROSECOND, 10 * MILLISECOND];

/**
 * How long a call may wait that should return at once, but has found nothing. A thread that does
 * nothing but poll rests like one that yields, except that input ends its rest.
 */
export function pollDelay(thread: Thread): number {
  if (thread.waitsFor !== null || ++thread.polls <= QUICK_POLLS) return 0;
  thread.isOnlyPolling = true;
  return Math.min(POLL_TIME * (thread.polls - QUICK_POLLS), LONGEST_POLL);
}

export const blocks = ({ flags }: OpenFile): boolean => (flags & O.NONBLOCK) === 0;

export const patienceOf = (file: OpenFile, option: Parameters<Socket['patience']>[0]) =>
  file instanceof Socket ? file.patience(option) : Infinity;

export function read(thread: Thread, descriptor: number, parts: Parts, mayWait = true): Result {
  const file = fileFor(thread, descriptor, 'read');
  // Other bad addresses are noticed only after the bytes have been taken.
  if (parts.some(({ 0: address, 1: length }) => address < LOWEST && length > 0)) return E.FAULT;
  const got = file.read(thread, lengthOf(parts));
  if (typeof got !== 'number') return scatter(thread, parts, got);
  if (got !== E.AGAIN) return got;
  const timeout = mayWait && blocks(file) ? patienceOf(file, OPTION.RCVTIMEO) : pollDelay(thread);
  return wait(thread, 'change', timeout, got);
}

export function write(
  thread: Thread,
  descriptor: number,
  parts: Parts,
  mayWait = true,
  maySignal = true,
  put?: (bytes: Buffer) => number,
): Result {
  const file = fileFor(thread, descriptor, 'write');
  const waitMore = () =>
    wait(thread, 'change', patienceOf(file, OPTION.SNDTIMEO), thread.progress || E.AGAIN);
  if (thread.waitsFor !== null && (file.readiness() & ~POLL.IN) === 0) return waitMore();
  const bytes = gather(thread, parts);
  const rest = thread.progress === 0 ? bytes : bytes.subarray(thread.progress);
  const taken = put === undefined ? file.write(thread, rest) : put(rest);
  if (taken === E.PIPE && maySignal) raiseInThread(thread, sentBy(thread.process.pid, SIG.PIPE));
  if (taken > 0) thread.progress += taken;
  const hasMore = taken === E.AGAIN || (taken > 0 && thread.progress < bytes.length);
  const waits = hasMore && mayWait && blocks(file) && !(file instanceof DiskFile);
  return waits ? waitMore() : thread.progress || taken;
}

function duplicateTo(thread: Thread, descriptor: number, to: number, flags: number): number {
  const file = fileOrPathOf(thread, descriptor);
  if (to < 0 || to >= descriptorLimit(thread.process)) return E.BADF;
  if ((descriptor | 0) === to) return to;
  closeDescriptor(thread.kernel, thread.process, to);
  return addDescriptor(thread.process, file, flags, to);
}

function pipe(thread: Thread, to: number, flags: number): number {
  // These ask for a pipe of packets, and for one of notifications.
  refuseFlags('pipe2', flags, ~(O.DIRECT | O.EXCL));
  expectFlags(flags, O.NONBLOCK | O.CLOEXEC);
  if (to < LOWEST) return E.FAULT;
  const reader = new PipeReader(flags & O.NONBLOCK);
  const ends = [reader, reader.writer].map((end) => addDescriptor(thread.process, end, flags));
  return give(thread, to, ints(...ends));
}

function control(thread: Thread, descriptor: number, command: number, value: number): Result {
  const entry = thread.process.descriptors.get(descriptor | 0) ?? fail(E.BADF);
  const { file } = entry;
  if ([F_GETLK, F_OFD_GETLK].some((first) => (command - first) >>> 0 < 3))
    return lockRange(thread, fileOf(thread, descriptor), command | 0, value);
  switch (command | 0) {
    case F.DUPFD:
    case F.DUPFD_CLOEXEC:
      if (value >>> 0 >= descriptorLimit(thread.process)) return E.INVAL;
      return addDescriptor(thread.process, file, command === F.DUPFD ? 0 : O.CLOEXEC, value | 0);
    case F.GETFD:
      return Number(entry.closesOnExec);
    case F.SETFD:
      entry.closesOnExec = (value & 1) !== 0;
      return 0;
    case F.GETFL:
      return file.flags;
    case F.SETFL:
      if ((file.flags & O.PATH) !== 0) return E.BADF;
      if (!(file instanceof DiskFile)) refuseFlags('F_SETFL', value, ~(O.ASYNC | O.DIRECT));
      file.flags = (file.flags & ~CHANGEABLE_FLAGS) | (value & CHANGEABLE_FLAGS);
      return 0;
    case F.GETPIPE_SZ:
      return file instanceof PipeReader || file instanceof PipeWriter ? PIPE_CAPACITY : E.BADF;
    default:
      return refuse(`command ${command | 0} of the system call fcntl`, E.INVAL);
  }
}

function unread({ kernel }: Thread, file: OpenFile): number {
  if (file instanceof PipeReader) return file.size;
  if (file instanceof Socket) return file.unread;
  if (file instanceof DiskFile) return (file.status(kernel).size ?? 0) - file.position;
  return refuse('ioctl with FIONREAD on this kind of descriptor', E.NOTTY);
}

/** A request that passes data to the file system may change what is stored, or when. */
function unknownRequest(file: OpenFile, request: number): number {
  const what = `request 0x${request.toString(16)} of the system call ioctl`;
  if (!(file instanceof DiskFile) || request === FS.FIEMAP) return refuse(what, E.NOTTY);
  // As on ext4, whose files share no blocks.
  if (request === FS.CLONE || request === FS.CLONE_RANGE) return E.OPNOTSUPP;
  const mayStore = (request & PASSES_DATA) !== 0 || FLUSHES.includes(request);
  return mayStore ? notModelled(what) : refuse(what, E.NOTTY);
}

export const descriptorCalls = {
  read: (thread, descriptor, address, length) => read(thread, descriptor, [[address, length]]),
  write: (thread, descriptor, address, length) => write(thread, descriptor, [[address, length]]),
  readv: (thread, descriptor, vector, count) =>
    read(thread, descriptor, readParts(thread, vector, count | 0)),
  writev: (thread, descriptor, vector, count) =>
    write(thread, descriptor, readParts(thread, vector, count | 0)),
  close: ({ kernel, process }, descriptor) => closeDescriptor(kernel, process, descriptor | 0),
  close_range({ kernel, process }, first, last, flags) {
    if (first >>> 0 > last >>> 0) return E.INVAL;
    refuseFlags('close_range', flags, CLOSE_RANGE_CLOEXEC);
    for (const [descriptor, entry] of process.descriptors) {
      if (descriptor < first >>> 0 || descriptor > last >>> 0) continue;
      if ((flags | 0) === 0) closeDescriptor(kernel, process, descriptor);
      else entry.closesOnExec = true;
    }
    return 0;
  },
  dup: (thread, descriptor) => control(thread, descriptor, F.DUPFD, 0),
  dup2: (thread, descriptor, to) => duplicateTo(thread, descriptor, to | 0, 0),
  dup3: (thread, descriptor, to, flags) =>
    (descriptor | 0) === (to | 0) || (flags & ~O.CLOEXEC) !== 0
      ? E.INVAL
      : duplicateTo(thread, descriptor, to | 0, flags),
  pipe: (thread, to) => pipe(thread, to, 0),
  pipe2: pipe,
  fcntl: (thread, descriptor, command) =>
    control(thread, descriptor, command, thread.call[3] as number),
  ioctl(thread, descriptor, request) {
    const [file, address] = [fileOf(thread, descriptor), thread.call[3] as number];
    if (request === IOCTL.FIONBIO) {
      const flag = thread.process.memory.readInt(address) === 0 ? 0 : O.NONBLOCK;
      return control(thread, descriptor, F.SETFL, (file.flags & ~O.NONBLOCK) | flag);
    }
    if (request === IOCTL.FIOCLEX || request === IOCTL.FIONCLEX)
      return control(thread, descriptor, F.SETFD, Number(request === IOCTL.FIOCLEX));
    if (request === IOCTL.FIONREAD) return give(thread, address, ints(unread(thread, file)));
    if (request === IOCTL.SIOCOUTQ && file instanceof Socket)
      return file.backlog === null ? give(thread, address, ints(file.undelivered)) : E.INVAL;
    const answer = file instanceof Socket ? askInterface(thread, request | 0, address) : null;
    if (answer !== null) return answer;
    if (((request >> 8) & 0xff) === TERMINAL && !NOT_FOR_TERMINALS.includes(request))
      return E.NOTTY;
    return unknownRequest(file, request >>> 0);
  },
} satisfies Calls;
