/** Signals. The driver builds a handler's frame on the thread's stack, as Linux does. */
import { E, ints, MICROSECOND, setWord, SIG, SIGNALS, USER, wordAt, words } from '../abi.ts';
import { callName, callNumber } from '../call-names.ts';
import { occasionOf } from '../choices.ts';
import { noteCaught } from '../crash-handler.ts';
import { CallError, notModelled } from '../errors.ts';
import { classifyFault } from '../files/mappings.ts';
import { finish, give, setRegisters, threadsOf } from '../kernel.ts';
import type { Kernel, PendingSignal, Process, SignalAction, Thread } from '../kernel.ts';
import { INITIAL_FLAGS } from '../loader.ts';
import { Socket } from '../net/socket.ts';
import { REG, THREAD_SIZE } from '../stepper.ts';
import { timeBytes } from './time.ts';

const BUS_ADRERR = 2;
export const [IGNORE, SS_DISABLE] = [1, 2];
export const NO_STACK = { base: 0, size: 0 };
export const SA = {
  NOCLDWAIT: 2,
  ONSTACK: 0x0800_0000,
  RESTART: 0x1000_0000,
  NODEFER: 0x4000_0000,
  RESETHAND: 0x8000_0000,
};
const [DEFAULT, SI_USER, FIRST_REAL_TIME] = [0, 0, 32];
const IGNORED_BY_DEFAULT = new Set<number>([SIG.CHLD, SIG.CONT, SIG.URG, SIG.WINCH]);
const STOPPING = new Set<number>([SIG.STOP, SIG.TSTP, SIG.TTIN, SIG.TTOU]);
const RESTARTABLE = new Set(
  `read readv write writev recvfrom recvmsg recvmmsg sendto sendmsg sendmmsg accept accept4 connect
  wait4 waitid futex flock fcntl sendfile preadv2 pwritev2`
    .split(/\s+/)
    .map(callNumber),
);

const [CLOCK_NANOSLEEP, SIGTIMEDWAIT, SELECT] = [
  'clock_nanosleep',
  'rt_sigtimedwait',
  'select',
].map(callNumber);
/** The argument through which an interrupted call reports the time that was left. */
const TIME_LEFT = new Map(
  Object.entries({ nanosleep: 2, clock_nanosleep: 4, ppoll: 3, select: 5, pselect6: 5 }).map(
    ([name, index]) => [callNumber(name), index],
  ),
);

/** Offsets in `struct rt_sigframe`, which begins with the return address. */
export const FRAME = { context: 8, registers: 48, fpu: 232, mask: 304, info: 312, size: 456 };
export const XSAVE_SIZE_AT = 468;
const [RED_ZONE, SYSCALL_LENGTH, CONTEXT_FLAGS] = [128, 2, 7];

export const bitOf = (signal: number) => 1n << BigInt(signal - 1);
export const UNBLOCKABLE = bitOf(SIG.KILL) | bitOf(SIG.STOP);
const isBlocked = ({ blocked }: Thread, signal: number) => (blocked & bitOf(signal)) !== 0n;
export const maskBytes = (mask: bigint) => Buffer.from(BigUint64Array.of(mask).buffer);
export const readMask = ({ process }: Thread, address: number) =>
  process.memory.read(address, 8).readBigUInt64LE() & ~UNBLOCKABLE;

export function isIgnored({ actions }: Process, signal: number): boolean {
  const handler = actions[signal]?.handler ?? DEFAULT;
  return handler === IGNORE || (handler === DEFAULT && IGNORED_BY_DEFAULT.has(signal));
}

export function sentBy(pid: number, signal: number, code = SI_USER): PendingSignal {
  return { signal, code, details: ints(pid, USER) };
}

/** The first of `takers` that does not block the signal gets it. Else it stays in `waiting`. */
function raise(waiting: PendingSignal[], takers: readonly Thread[], pending: PendingSignal): void {
  const { signal } = pending;
  const [first, taker] = [takers[0], takers.find((thread) => !isBlocked(thread, signal))];
  if (first === undefined || (taker !== undefined && isIgnored(taker.process, signal))) return;
  const queue = taker?.pending ?? waiting;
  if (signal >= FIRST_REAL_TIME || !queue.some((one) => one.signal === signal)) queue.push(pending);
  first.kernel.hasChanged = true;
  first.process.signalsRaised++;
  if (taker?.waitsFor && taker.waitsFor !== 'vfork' && taker.waitsFor !== 'disk')
    interrupt(taker, signal);
}

export function raiseInThread(thread: Thread, pending: PendingSignal): void {
  raise(thread.pending, [thread], pending);
}

export function raiseInProcess(kernel: Kernel, process: Process, pending: PendingSignal): void {
  raise(process.pending, threadsOf(kernel, process), pending);
}

export function raiseFault(thread: Thread, signal: number, code: number, address: number): void {
  const cause = signal === SIG.SEGV ? classifyFault(thread.kernel, thread.process, address) : null;
  if (cause === 'first store') return;
  const kind = cause === 'past the end' ? { signal: SIG.BUS, code: BUS_ADRERR } : { signal, code };
  thread.pending.unshift({ ...kind, details: words(address), isFault: true });
}

/** The thread makes its last call again when it continues. */
export function repeatCall(thread: Thread): void {
  const rip = thread.process.memory.readWord(thread.registers + REG.rip) - SYSCALL_LENGTH;
  setRegisters(thread, { rip });
  finish(thread, thread.call[0] as number);
}

/** Ends a wait with `EINTR`, or makes the thread repeat its call after the handler. */
function interrupt(thread: Thread, signal: number): void {
  const { kernel, process, call, deadline, progress } = thread;
  const [number = 0] = call;
  if (number === SIGTIMEDWAIT && (readMask(thread, call[1] as number) & bitOf(signal)) !== 0n)
    return;

  if (progress > 0) return finish(thread, progress);
  const restarts = ((process.actions[signal]?.flags ?? 0) & SA.RESTART) !== 0;
  if (restarts && RESTARTABLE.has(number) && deadline === Infinity) return repeatCall(thread);
  const isAbsolute = number === CLOCK_NANOSLEEP && call[2] !== 0;
  const left = isAbsolute || deadline === Infinity ? 0 : call[TIME_LEFT.get(number) ?? -1];
  if (left)
    give(
      thread,
      left,
      timeBytes(Math.max(deadline - kernel.now, 0), number === SELECT ? MICROSECOND : 1),
    );
  finish(thread, E.INTR);
}

/** The calls that signal(7) lists as interrupted by a stop, even without a handler. */
function endsAtStop({ call: [number = 0, descriptor = 0], process, deadline }: Thread): boolean {
  const [name, file] = [callName(number), process.descriptors.get(descriptor | 0)?.file];
  if (/^(?:epoll_|sem)/.test(name) || number === SIGTIMEDWAIT) return true;
  return (
    /^(?:accept|connect|recv|send|read|write)/.test(name) &&
    file instanceof Socket &&
    deadline < Infinity
  );
}

export function interruptAfterPause(kernel: Kernel): void {
  for (const thread of kernel.threads) {
    if (thread.waitsFor !== 'change' || thread.isOnlyPolling || !endsAtStop(thread)) continue;
    const occasion = occasionOf(kernel, 'interrupted_waits');
    occasion?.report(`the pause interrupted ${callName(thread.call[0] as number)}`);
    if (occasion !== null) finish(thread, thread.progress || E.INTR);
  }
}

export function takePending(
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

export const infoOf = ({ signal, code, details }: PendingSignal) =>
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
  noteCaught(thread, {
    signal,
    rip: wordAt(saved, REG.rip),
    rsp: wordAt(saved, REG.rsp),
    frame: rsp,
    restorer: action.restorer,
    lowest: switches ? base : 0,
  });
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
