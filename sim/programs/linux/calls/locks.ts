/** Locks on files. They reach as far as the node's disk does: not to other nodes. */
import { E, ints, O, wordAt, words } from '../abi.ts';
import { fail } from '../errors.ts';
import { DiskFile } from '../files/disk-file.ts';
import { fileOf, releaseLocks } from '../files/open-file.ts';
import { give, wait } from '../kernel.ts';
import type { Calls, FileLock, Kernel, OpenFile, Result, Thread } from '../kernel.ts';

const [LOCK_SH, LOCK_EX, LOCK_NB, LOCK_UN] = [1, 2, 4, 8];
const [F_RDLCK, F_WRLCK, F_UNLCK, FLOCK_SIZE] = [0, 1, 2, 32];
/** The first of three commands each: test, set, and set with waiting. */
export const [F_GETLK, F_OFD_GETLK] = [5, 36];

const overlap = (a: FileLock, b: FileLock) =>
  a.inode === b.inode && a.isFlock === b.isFlock && a.from < b.to && b.from < a.to;

const conflictsOf = ({ locks }: Kernel, wanted: FileLock) =>
  locks.filter(
    (held) =>
      overlap(held, wanted) &&
      held.owner !== wanted.owner &&
      (held.isExclusive || wanted.isExclusive),
  );

/** Takes the range out of its owner's locks. A new lock merges with its neighbours. */
function setLock(kernel: Kernel, range: FileLock, isWanted: boolean): void {
  const others: FileLock[] = [];
  let { from, to } = range;
  for (const held of kernel.locks) {
    const touches = overlap(held, { ...range, from: range.from - 1, to: range.to + 1 });
    if (held.owner !== range.owner || !touches) others.push(held);
    else if (isWanted && held.isExclusive === range.isExclusive)
      [from, to] = [Math.min(from, held.from), Math.max(to, held.to)];
    else {
      if (held.from < range.from) others.push({ ...held, to: Math.min(held.to, range.from) });
      if (held.to > range.to) others.push({ ...held, from: Math.max(held.from, range.to) });
    }
  }
  kernel.locks = isWanted ? [...others, { ...range, from, to }] : others;
  kernel.hasChanged = true;
}

/** Whether the owners of the conflicting locks wait, directly or not, for the caller's. */
function wouldDeadlock(kernel: Kernel, wanted: FileLock): boolean {
  const owners = new Set(conflictsOf(kernel, wanted).map(({ owner }) => owner));
  for (const owner of owners) {
    for (const { wantedLock, waitsFor } of kernel.threads) {
      if (waitsFor !== 'change' || wantedLock?.owner !== owner) continue;
      for (const held of conflictsOf(kernel, wantedLock)) owners.add(held.owner);
    }
  }
  return owners.has(wanted.owner);
}

/** The locks of `fcntl`, which belong to a process or, with `F_OFD_…`, to an open file. */
export function lockRange(thread: Thread, file: OpenFile, command: number, at: number): Result {
  const { kernel, process } = thread;
  const bytes = process.memory.read(at, FLOCK_SIZE);
  const position = file instanceof DiskFile ? file.position : 0;
  const [kind, length, isOfFile] = [bytes.readUInt16LE(), wordAt(bytes, 16), command > F_GETLK + 2];
  const [isTest, mayWait] = [0, 2].map((i) => command === (isOfFile ? F_OFD_GETLK : F_GETLK) + i);
  const base = [0, position, file.status(kernel).size ?? 0][bytes.readUInt16LE(2)];
  const from = (base ?? fail(E.INVAL)) + wordAt(bytes, 8) + Math.min(length, 0);
  if (kind > (isTest ? F_WRLCK : F_UNLCK) || from < 0) return E.INVAL;
  if (isOfFile && bytes.readInt32LE(24) !== 0) return E.INVAL;
  const wanted: FileLock = {
    inode: file.lockTarget,
    owner: isOfFile ? file : process.pid,
    isFlock: false,
    isExclusive: kind === F_WRLCK,
    from,
    to: length === 0 ? Infinity : from + Math.abs(length),
  };
  const conflicts = kind === F_UNLCK ? [] : conflictsOf(kernel, wanted);
  const [held] = conflicts.toSorted((a, b) => a.from - b.from);
  if (isTest) return give(thread, at, held ? describe(held) : Buffer.of(F_UNLCK, 0));
  if ((file.flags & O.ACCMODE) === [O.WRONLY, O.RDONLY][kind]) return E.BADF;
  if (held === undefined) {
    setLock(kernel, wanted, kind !== F_UNLCK);
    return 0;
  }
  if (!mayWait) return E.AGAIN;
  if (!isOfFile && wouldDeadlock(kernel, wanted)) return E.DEADLK;
  thread.wantedLock = wanted;
  return wait(thread, 'change');
}

const describe = ({ isExclusive, from, to, owner }: FileLock) =>
  Buffer.concat([
    words(isExclusive ? F_WRLCK : F_RDLCK, from, to === Infinity ? 0 : to - from),
    ints(typeof owner === 'number' ? owner : -1),
  ]);

export const lockCalls = {
  flock(thread, descriptor, operation) {
    const { kernel } = thread;
    const file = fileOf(thread, descriptor);
    const kind = operation & ~LOCK_NB;
    if (![LOCK_SH, LOCK_EX, LOCK_UN].includes(kind)) fail(E.INVAL);
    // Like Linux, it gives up the old lock before it takes another.
    releaseLocks(kernel, ({ owner, isFlock }) => isFlock && owner === file);
    if (kind === LOCK_UN) return 0;
    const whole = { inode: file.lockTarget, from: 0, to: Infinity };
    const wanted = { ...whole, owner: file, isFlock: true, isExclusive: kind === LOCK_EX };
    if (conflictsOf(kernel, wanted).length > 0)
      return (operation & LOCK_NB) === 0 ? wait(thread, 'change') : E.AGAIN;
    setLock(kernel, wanted, true);
    return 0;
  },
} satisfies Calls;
