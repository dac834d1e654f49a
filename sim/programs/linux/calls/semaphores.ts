/** System V semaphores. As in Linux, a call that changes a value completes those that wait. */
import { E, ints, IPC, USER, words } from '../abi.ts';
import { fail, refuse } from '../errors.ts';
import { wallMs } from '../files/tree.ts';
import { finish, give, wait, WAITS } from '../kernel.ts';
import type { Calls, Kernel, Process, Result, Thread } from '../kernel.ts';
import type {
  Semaphore,
  SemaphoreOperation,
  SemaphoreRequest,
  SemaphoreSet,
} from '../semaphore-state.ts';
import { REG } from '../stepper.ts';
import { readDuration } from './time.ts';

const SEM = {
  GETPID: 11,
  GETVAL: 12,
  GETALL: 13,
  GETNCNT: 14,
  GETZCNT: 15,
  SETVAL: 16,
  SETALL: 17,
};
const COMMANDS = new Set([IPC.RMID, IPC.SET, IPC.STAT, ...Object.values(SEM)]);
const SEM_UNDO = 0x1000;
const PERMISSIONS = 0o777;
/** The limits of Linux. */
const LARGEST_SET = 32_000;
const MOST_OPERATIONS = 500;
const LARGEST_VALUE = 32_767;
/** The size of `struct sembuf`, and an offset in `struct semid_ds`. */
const OPERATION_SIZE = 6;
const MODE_AT = 20;

const wallSeconds = (kernel: Kernel): number => Math.floor(wallMs(kernel) / 1000);
const setOf = ({ kernel }: Thread, id: number): SemaphoreSet =>
  kernel.semaphoreSets[id | 0] ?? fail(E.INVAL);

/** Performs all operations or none. */
function attempt({ kernel, process }: Thread, request: SemaphoreRequest): number | typeof WAITS {
  const values = new Map<Semaphore, number>();
  for (const operation of request.operations) {
    const { semaphore, change, flags } = operation;
    const value = (values.get(semaphore) ?? semaphore.value) + change;
    if (value > LARGEST_VALUE) return E.RANGE;
    if (value < 0 || (change === 0 && value !== 0)) {
      request.blockedAt = operation;
      return (flags & IPC.NOWAIT) === 0 ? WAITS : E.AGAIN;
    }
    values.set(semaphore, value);
  }
  const { pid } = process;
  for (const { semaphore, change, flags } of request.operations) {
    semaphore.value += change;
    semaphore.lastPid = pid;
    if ((flags & SEM_UNDO) !== 0) semaphore.undo.set(pid, (semaphore.undo.get(pid) ?? 0) - change);
  }
  request.set.operatedAt = wallSeconds(kernel);
  return 0;
}

const alters = ({ operations }: SemaphoreRequest): number =>
  Number(operations.some(({ change }) => change !== 0));

/** First those that only wait for zero, and then the oldest. */
function waitersOf({ threads }: Kernel, set: SemaphoreSet): [Thread, SemaphoreRequest][] {
  const waiters: [Thread, SemaphoreRequest][] = [];
  for (const thread of threads)
    if (thread.semaphoreRequest?.set === set) waiters.push([thread, thread.semaphoreRequest]);
  return waiters.toSorted(([, a], [, b]) => alters(a) - alters(b) || a.since - b.since);
}

function completeWaits(kernel: Kernel, set: SemaphoreSet): void {
  for (const [thread, request] of waitersOf(kernel, set)) {
    const result = attempt(thread, request);
    if (result === WAITS) continue;
    finish(thread, result);
    // Its operations may allow those of an earlier waiter.
    return completeWaits(kernel, set);
  }
}

/** Call it when the threads of a process have ended. */
export function undoSemaphores(kernel: Kernel, { pid }: Process): void {
  for (const set of kernel.semaphoreSets) {
    if (set === null) continue;
    for (const semaphore of set.semaphores) {
      const change = semaphore.undo.get(pid) ?? 0;
      semaphore.undo.delete(pid);
      if (change === 0) continue;
      semaphore.value = Math.min(Math.max(semaphore.value + change, 0), LARGEST_VALUE);
      semaphore.lastPid = pid;
    }
    completeWaits(kernel, set);
  }
}

function operate(thread: Thread, id: number, list: number, given: number, time: number): Result {
  if (thread.waitsFor !== null) return wait(thread, 'change', Infinity, E.AGAIN);
  const count = given >>> 0;
  if (count === 0) return E.INVAL;
  if (count > MOST_OPERATIONS) return E.TOOBIG;
  const bytes = thread.process.memory.read(list, count * OPERATION_SIZE);
  const timeout = readDuration(thread, time);
  const set = setOf(thread, id);
  const operations: SemaphoreOperation[] = [];
  for (let at = 0; at < bytes.length; at += OPERATION_SIZE) {
    operations.push({
      semaphore: set.semaphores[bytes.readUInt16LE(at)] ?? fail(E.FBIG),
      change: bytes.readInt16LE(at + 2),
      flags: bytes.readInt16LE(at + 4),
    });
  }
  const request = { set, operations, since: thread.kernel.now, blockedAt: null };
  const result = attempt(thread, request);
  if (result === 0) completeWaits(thread.kernel, set);
  if (result !== WAITS) return result;
  thread.semaphoreRequest = request;
  return wait(thread, 'change', timeout, E.AGAIN);
}

function setValues(
  { kernel, process }: Thread,
  set: SemaphoreSet,
  values: readonly (readonly [Semaphore, number])[],
): number {
  if (values.some(([, value]) => value < 0 || value > LARGEST_VALUE)) return E.RANGE;
  for (const [semaphore, value] of values) {
    semaphore.value = value;
    semaphore.lastPid = process.pid;
    semaphore.undo.clear();
  }
  set.changedAt = wallSeconds(kernel);
  completeWaits(kernel, set);
  return 0;
}

/** `struct semid_ds` */
function statusOf({ key, mode, operatedAt, changedAt, semaphores }: SemaphoreSet): Buffer {
  return Buffer.concat([
    ints(key, USER, USER, USER, USER, mode),
    words(0, 0, 0, operatedAt, 0, changedAt, 0, semaphores.length, 0, 0),
  ]);
}

function control(thread: Thread, id: number, index: number, given: number): number {
  const { kernel, process, registers } = thread;
  const command = given | 0;
  if (!COMMANDS.has(command)) refuse(`command ${command} of the system call semctl`, E.INVAL);
  const set = setOf(thread, id);
  const { semaphores } = set;
  // Most commands leave this register unset, so it must not be hashed.
  const address = thread.call[4] as number;
  switch (command) {
    case IPC.RMID:
      for (const [waiter] of waitersOf(kernel, set)) finish(waiter, E.IDRM);
      kernel.semaphoreSets[id | 0] = null;
      return 0;
    case IPC.SET:
      set.mode = process.memory.readInt(address + MODE_AT) & PERMISSIONS;
      set.changedAt = wallSeconds(kernel);
      return 0;
    case IPC.STAT:
      return give(thread, address || fail(E.FAULT), statusOf(set));
    case SEM.GETALL: {
      const values = Uint16Array.from(semaphores, ({ value }) => value);
      return give(thread, address || fail(E.FAULT), Buffer.from(values.buffer));
    }
    case SEM.SETALL: {
      const bytes = process.memory.read(address, 2 * semaphores.length);
      return setValues(
        thread,
        set,
        semaphores.map((one, i) => [one, bytes.readUInt16LE(2 * i)]),
      );
    }
    case SEM.SETVAL: {
      // The rest of `union semun` may hold anything, and a number would then lose the low bits.
      const value = process.memory.readInt(registers + REG.r10);
      return setValues(thread, set, [[semaphores[index | 0] ?? fail(E.INVAL), value]]);
    }
    default:
      return inspect(kernel, set, semaphores[index | 0] ?? fail(E.INVAL), command);
  }
}

function inspect(kernel: Kernel, set: SemaphoreSet, semaphore: Semaphore, command: number): number {
  if (command === SEM.GETVAL) return semaphore.value;
  if (command === SEM.GETPID) return semaphore.lastPid;
  return waitersOf(kernel, set).filter(
    ([, { blockedAt }]) =>
      blockedAt?.semaphore === semaphore && (blockedAt.change === 0) === (command === SEM.GETZCNT),
  ).length;
}

export const semaphoreCalls = {
  semget({ kernel }, given, size, flags) {
    const sets = kernel.semaphoreSets;
    const key = given | 0;
    const length = size >>> 0;
    if (length > LARGEST_SET) return E.INVAL;
    if (key !== IPC.PRIVATE) {
      const found = sets.find((set) => set?.key === key);
      if (found) {
        if ((flags & IPC.CREAT) !== 0 && (flags & IPC.EXCL) !== 0) return E.EXIST;
        return length > found.semaphores.length ? E.INVAL : sets.indexOf(found);
      }
      if ((flags & IPC.CREAT) === 0) return E.NOENT;
    }
    if (length === 0) return E.INVAL;
    sets.push({
      key,
      mode: flags & PERMISSIONS,
      semaphores: Array.from({ length }, () => ({ value: 0, lastPid: 0, undo: new Map() })),
      operatedAt: 0,
      changedAt: wallSeconds(kernel),
    });
    return sets.length - 1;
  },
  semop: (thread, id, list, count) => operate(thread, id, list, count, 0),
  semtimedop: operate,
  semctl: control,
} satisfies Calls;
