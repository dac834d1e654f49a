/** Signals. The driver builds a handler's frame on the thread's stack, as Linux does. */
import { E, ints, setWord, SIG, SIGNALS, USER, wordAt, words } from '../abi.ts';
import { callNumber } from '../call-names.ts';
import { CallError, notModelled } from '../errors.ts';
import { finish, give, NO_RESULT, setRegisters, threadsOf, wait } from '../kernel.ts';
import type { Calls, Kernel, PendingSignal, Process, SignalAction, Thread } from '../kernel.ts';
import { INITIAL_FLAGS } from '../loader.ts';
import { REG, THREAD_SIZE } from '../stepper.ts';
import { readDuration, timeBytes } from './time.ts';

export const [DEFAULT, IGNORE] = [0, 1];
export const NO_STACK = { base: 0, size: 0 };
const SA = {
  ONSTACK: 0x0800_0000,
  RESTART: 0x1000_0000,
  NODEFER: 0x4000_0000,
  RESETHAND: 0x8000_0000,
};
const [SI_USER, SI_TKILL, SS_DISABLE, FIRST_REAL_TIME] = [0, -6, 2, 32];
const IGNORED_BY_DEFAULT = new Set<number>([SIG.CHLD, SIG.CONT, SIG.URG, SIG.WINCH]);
const STOPPING = new Set<number>([SIG.STOP, SIG.TSTP, SIG.TTIN, SIG.TTOU]);
const RESTARTABLE = new Set(
  ['read', 'readv', 'write', 'writev', 'wait4', 'waitid', 'futex'].map(callNumber),
);
const [NANOSLEEP, CLOCK_NANOSLEEP, SIGTIMEDWAIT] = [
  'nanosleep',
  'clock_nanosleep',
  'rt_sigtimedwait',
].map(callNumber);

/** Offsets in `struct rt_sigframe`, which begins with the return address. */
const FRAME = { context: 8, registers: 48, fpu: 232, mask: 304, info: 312, size: 456 };
const [RED_ZONE, XSAVE_SIZE_AT, SYSCALL_LENGTH, CONTEXT_FLAGS] = [128, 468, 2, 7];

const bitOf = (signal: number) => 1n << BigInt(signal - 1);
const UNBLOCKABLE = bitOf(SIG.KILL) | bitOf(SIG.STOP);
const isBlocked = ({ blocked }: Thread, signal: number) => (blocked & bitOf(signal)) !== 0n;
const maskBytes = (mask: bigint) => Buffer.from(BigUint64Array.of(mask).buffer);
const readMask = ({ process }: Thread, address: number) =>
  process.memory.read(address, 8).readBigUInt64LE() & ~UNBLOCKABLE;

function isIgnored({ actions }: Process, signal: number): boolean {
  const handler = actions[signal]?.handler ?? DEFAULT;
  return handler === IGNORE || (handler === DEFAULT && IGNORED_BY_DEFAULT.has(signal));
}

export function sentBy(pid: number, signal: number, code = SI_USER): PendingSignal {
  return { signal, code, details: ints(pid, USER) };
}

/** `takers`: the threads that may take it from this queue. */
function raise(queue: PendingSignal[], takers: readonly Thread[], pending: PendingSignal): void {
  const { signal } = pending;
  const taker = takers.find((thread) => !isBlocked(thread, signal));
  if (taker !== undefined && isIgnored(taker.process, signal)) return;
  if (signal >= FIRST_REAL_TIME || !queue.some((one) => one.signal === signal)) queue.push(pending);
  if (takers[0] !== undefined) takers[0].kernel.hasChanged = true;
  if (taker !== undefined && taker.waitsFor !== null) interrupt(taker, signal);
}

export function raiseInThread(thread: Thread, pending: PendingSignal): void {
  raise(thread.pending, [thread], pending);
}

export function raiseInProcess(kernel: Kernel, process: Process, pending: PendingSignal): void {
  raise(process.pending, threadsOf(kernel, process), pending);
}

export function raiseFault(thread: Thread, signal: number, code: number, address: number): void {
  thread.pending.unshift({ signal, code, details: words(address), isFault: true });
}

/** Ends a wait with `EINTR`, or makes the thread repeat its call after the handler. */
function interrupt(thread: Thread, signal: number): void {
  const { kernel, process, call, deadline, progress } = thread;
  const [number = 0] = call;
  if (number === SIGTIMEDWAIT && (readMask(thread, call[1] as number) & bitOf(signal)) !== 0n)
    return;
  if (progress > 0) return finish(thread, progress);
  const restarts = ((process.actions[signal]?.flags ?? 0) & SA.RESTART) !== 0;
  if (restarts && RESTARTABLE.has(number) && deadline === Infinity) {
    setRegisters(thread, {
      rip: process.memory.readWord(thread.registers + REG.rip) - SYSCALL_LENGTH,
    });
    return finish(thread, number);
  }
  const isRelative = number === CLOCK_NANOSLEEP && call[2] === 0;
  const remaining = number === NANOSLEEP ? call[2] : isRelative ? call[4] : 0;
  if (remaining) give(thread, remaining, timeBytes(Math.max(deadline - kernel.now, 0)));
  finish(thread, E.INTR);
}

function takePending(
  thread: Thread,
  wanted: (one: PendingSignal) => boolean,
): PendingSignal | null {
  for (const queue of [thread.pending, thread.process.pending]) {
    const index = queue.findIndex(wanted);
    if (index >= 0) return queue.splice(index, 1)[0] as PendingSignal;
  }
  return null;
}

/** Runs before a thread continues. Returns the signal that ends its process, or null. */
export function deliverSignal(thread: Thread): number | null {
  const { process } = thread;
  while (thread.pending.length > 0 || process.pending.length > 0) {
    const pending = takePending(
      thread,
      ({ signal, isFault }) => isFault ?? !isBlocked(thread, signal),
    );
    if (pending === null) break;
    const { signal, isFault = false } = pending;
    if (isIgnored(process, signal) && !isFault) continue;
    const action = process.actions[signal];
    if (action === undefined || action.handler <= IGNORE || isBlocked(thread, signal))
      return STOPPING.has(signal)
        ? notModelled(`stopping a process with ${SIGNALS[signal]}`)
        : signal;
    if (!enterHandler(thread, pending, action)) return SIG.SEGV;
  }
  if (thread.blockedBefore !== null) thread.blocked = thread.blockedBefore;
  thread.blockedBefore = null;
  return null;
}

const infoOf = ({ signal, code, details }: PendingSignal) =>
  Buffer.concat([ints(signal, 0, code, 0), details], 128);

/** Returns false if the frame does not fit on the stack. */
function enterHandler(thread: Thread, pending: PendingSignal, action: SignalAction): boolean {
  const {
    process,
    signalStack: { base, size },
  } = thread;
  const { signal } = pending;
  const saved = process.memory.read(thread.registers, THREAD_SIZE);
  const below = wordAt(saved, REG.rsp) - RED_ZONE;
  const switches =
    (action.flags & SA.ONSTACK) !== 0 && size > 0 && (below < base || below > base + size);
  const fpuSize = saved.readUInt32LE(REG.fpu + XSAVE_SIZE_AT);
  const fpu = Math.floor(((switches ? base + size : below) - fpuSize) / 64) * 64;
  const rsp = fpu - FRAME.size;
  try {
    process.memory.readInt(rsp);
  } catch (error) {
    if (error instanceof CallError) return false;
    throw error;
  }
  const frame = Buffer.alloc(FRAME.size);
  frame.set(words(action.restorer, CONTEXT_FLAGS, 0, base, size === 0 ? SS_DISABLE : 0, size));
  frame.set(saved.subarray(0, REG.threadPointer), FRAME.registers);
  setWord(frame, FRAME.fpu, fpu);
  frame.writeBigUInt64LE(thread.blockedBefore ?? thread.blocked, FRAME.mask);
  frame.set(infoOf(pending), FRAME.info);
  process.memory.write(rsp, Buffer.concat([frame, saved.subarray(REG.fpu, REG.fpu + fpuSize)]));
  const given = { rdi: signal, rsi: rsp + FRAME.info, rdx: rsp + FRAME.context };
  setRegisters(thread, { ...given, rax: 0, rsp, rip: action.handler, flags: INITIAL_FLAGS });
  thread.blocked |= action.mask | ((action.flags & SA.NODEFER) === 0 ? bitOf(signal) : 0n);
  thread.blockedBefore = null;
  if ((action.flags & SA.RESETHAND) !== 0) process.actions[signal] = undefined;
  return true;
}

/** Replaces the mask for the time of a wait. Returns whether a signal interrupts it at once. */
export function maskDuringWait(thread: Thread, address: number): boolean {
  if (address === 0 || thread.waitsFor !== null) return false;
  [thread.blockedBefore, thread.blocked] = [thread.blocked, readMask(thread, address)];
  return [...thread.pending, ...thread.process.pending].some(
    ({ signal }) => !isBlocked(thread, signal) && !isIgnored(thread.process, signal),
  );
}

const isSignal = (signal: number) => signal >= 0 && signal <= SIG.LAST;

function signalThread({ kernel, process }: Thread, id: number, signal: number): number {
  const target = kernel.threads.find((thread) => thread.id === (id | 0));
  if (target === undefined) return E.SRCH;
  if (!isSignal(signal | 0)) return E.INVAL;
  if ((signal | 0) !== 0) raiseInThread(target, sentBy(process.pid, signal | 0, SI_TKILL));
  return 0;
}

export const signalCalls = {
  rt_sigaction(thread, signal, wanted, old) {
    const { actions, memory } = thread.process;
    if (signal === 0 || !isSignal(signal) || (wanted !== 0 && (bitOf(signal) & UNBLOCKABLE) !== 0n))
      return E.INVAL;
    const { handler = 0, flags = 0, restorer = 0, mask = 0n } = actions[signal] ?? {};
    if (wanted !== 0) {
      const bytes = memory.read(wanted, 32);
      actions[signal] = {
        handler: wordAt(bytes),
        flags: bytes.readUInt32LE(8),
        restorer: wordAt(bytes, 16),
        mask: bytes.readBigUInt64LE(24) & ~UNBLOCKABLE,
      };
    }
    return old === 0
      ? 0
      : give(thread, old, Buffer.concat([words(handler, flags, restorer), maskBytes(mask)]));
  },
  rt_sigprocmask(thread, how, wanted, old) {
    const before = thread.blocked;
    if (wanted !== 0) {
      const mask = readMask(thread, wanted);
      const after = [before | mask, before & ~mask, mask][how | 0];
      if (after === undefined) return E.INVAL;
      thread.blocked = after;
    }
    return old === 0 ? 0 : give(thread, old, maskBytes(before));
  },
  rt_sigreturn(thread) {
    const { memory } = thread.process;
    const frame = memory.read(
      memory.readWord(thread.registers + REG.rsp) - FRAME.context,
      FRAME.info,
    );
    const fpu = wordAt(frame, FRAME.fpu);
    const fpuSize = memory.readInt(thread.registers + REG.fpu + XSAVE_SIZE_AT);
    memory.write(thread.registers + REG.fpu, memory.read(fpu, fpuSize));
    memory.write(
      thread.registers,
      frame.subarray(FRAME.registers, FRAME.registers + REG.threadPointer),
    );
    thread.blocked = frame.readBigUInt64LE(FRAME.mask) & ~UNBLOCKABLE;
    return NO_RESULT;
  },
  sigaltstack(thread, wanted, old) {
    const { base, size } = thread.signalStack;
    if (wanted !== 0) {
      const bytes = thread.process.memory.read(wanted, 24);
      const isOff = (bytes.readInt32LE(8) & SS_DISABLE) !== 0;
      thread.signalStack = isOff ? NO_STACK : { base: wordAt(bytes), size: wordAt(bytes, 16) };
    }
    return give(thread, old, words(base, size === 0 ? SS_DISABLE : 0, size));
  },
  rt_sigsuspend: (thread, mask) => (maskDuringWait(thread, mask) ? E.INTR : wait(thread, 'time')),
  rt_sigtimedwait(thread, set, info, timeout) {
    const mask = readMask(thread, set);
    const pending = takePending(thread, ({ signal }) => (mask & bitOf(signal)) !== 0n);
    if (pending === null) return wait(thread, 'change', readDuration(thread, timeout), E.AGAIN);
    return give(thread, info, infoOf(pending), pending.signal);
  },
  pause: (thread) => wait(thread, 'time'),
  tkill: signalThread,
  tgkill: (thread, _pid, id, signal) => signalThread(thread, id, signal),
  kill({ kernel, process }, pid, signal) {
    if ((pid | 0) <= 0) notModelled('a signal to a group of processes');
    const target = kernel.processes.find((one) => one.pid === (pid | 0));
    if (target === undefined) return E.SRCH;
    if (!isSignal(signal | 0)) return E.INVAL;
    if ((signal | 0) !== 0) raiseInProcess(kernel, target, sentBy(process.pid, signal | 0));
    return 0;
  },
} satisfies Calls;
