/** Locks on files. They reach as far as the node's disk does: not to other nodes. */
import { E } from '../abi.ts';
import { fail, notModelled } from '../errors.ts';
import { DiskFile } from '../files/disk-file.ts';
import { fileOf, openFiles } from '../files/open-file.ts';
import { give, wait, type Calls, type OpenFile, type Thread } from '../kernel.ts';

const [LOCK_SH, LOCK_EX, LOCK_NB, LOCK_UN, F_UNLCK] = [1, 2, 4, 8, 2];

const onDisk = (file: OpenFile) =>
  file instanceof DiskFile ? file : notModelled('a lock on a pipe, socket or device');

const sameFiles = ({ kernel }: Thread, { number }: DiskFile) =>
  openFiles(kernel).filter(
    (one): one is DiskFile => one instanceof DiskFile && one.number === number,
  );

/** The locks of `fcntl`. Those of one process never conflict. */
export function lockRange(
  thread: Thread,
  given: OpenFile,
  address: number,
  isTest: boolean,
): number {
  const [file, { pid, memory }] = [onDisk(given), thread.process];
  const kind = memory.read(address, 2).readUInt16LE();
  if (kind > F_UNLCK) return E.INVAL;
  if (sameFiles(thread, file).some(({ lockedBy }) => (lockedBy ?? pid) !== pid))
    notModelled(`locks of fcntl between processes, on ${file.path}`);
  if (isTest) return give(thread, address, Buffer.of(F_UNLCK, 0));
  if (kind !== F_UNLCK) file.lockedBy = pid;
  return 0;
}

export const lockCalls = {
  flock(thread, descriptor, operation) {
    const file = onDisk(fileOf(thread, descriptor));
    const kind = operation & ~LOCK_NB;
    if (![LOCK_SH, LOCK_EX, LOCK_UN].includes(kind)) fail(E.INVAL);
    // Like Linux, it gives up the old lock before it takes another.
    if (file.lock !== null) thread.kernel.hasChanged = true;
    file.lock = null;
    if (kind === LOCK_UN) return 0;
    const isTaken = sameFiles(thread, file).some(
      ({ lock }) => lock === 'exclusive' || (lock !== null && kind === LOCK_EX),
    );
    if (isTaken) return (operation & LOCK_NB) === 0 ? wait(thread, 'change') : E.AGAIN;
    file.lock = kind === LOCK_EX ? 'exclusive' : 'shared';
    return 0;
  },
} satisfies Calls;
