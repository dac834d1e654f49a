/** The calls that send, block, catch and wait for signals. `signals.ts` delivers them. */
import { E, O, POLL, SIG, wordAt, words } from '../abi.ts';
import { fail, notModelled } from '../errors.ts';
import { addDescriptor, expectFlags, fileOf } from '../files/open-file.ts';
import { give, NO_RESULT, threadsOf, wait } from '../kernel.ts';
import type { Calls, OpenFile, PendingSignal, Status, Thread } from '../kernel.ts';
import { REG } from '../stepper.ts';
import { bitOf, FRAME, infoOf, isIgnored, maskBytes, maskDuringWait, NO_STACK } from './signals.ts';
import { raiseInProcess, raiseInThread, readMask, sentBy, SS_DISABLE } from './signals.ts';
import { takePending, UNBLOCKABLE, XSAVE_SIZE_AT } from './signals.ts';
import { readDuration } from './time.ts';

const [SI_TKILL, SI_TIMER, SS_ONSTACK] = [-6, -2, 1];
const [MASK_SIZE, INFO_SIZE, SMALLEST_STACK] = [8, 128, 2048];

const isSignal = (signal: number) => signal >>> 0 <= SIG.LAST;
const isIn =
  (mask: bigint) =>
  ({ signal }: PendingSignal) =>
    (mask & bitOf(signal)) !== 0n;

/** It is ready by the signals of the process that has made it, whichever process waits for it. */
class SignalFile implements OpenFile {
  readonly hasNoData = true;
  flags: number;
  users = 0;
  permissions = undefined;
  readonly lockTarget = 'signalfd';
  mask = 0n;
  private readonly maker: Thread;

  constructor(maker: Thread, flags: number) {
    this.maker = maker;
    this.flags = O.RDWR | (flags & O.NONBLOCK);
  }
  get edges(): number {
    return this.maker.process.signalsRaised;
  }
  read(thread: Thread, length: number): Uint8Array | number {
    if (length < INFO_SIZE) return E.INVAL;
    const pending = takePending(thread, isIn(this.mask));
    if (pending === null) return E.AGAIN;
    // `struct signalfd_siginfo` has a place of its own for each member of the union.
    const [from, info] = [infoOf(pending), Buffer.alloc(INFO_SIZE)];
    from.copy(info, 0, 0, 12);
    from.copy(info, pending.code === SI_TIMER ? 24 : 12, 16, pending.code === SI_TIMER ? 20 : 24);
    from.copy(info, pending.signal === SIG.CHLD ? 40 : 44, 24, 28);
    if (pending.code < 0) from.copy(info, 48, 24, 32);
    return info;
  }
  write(): number {
    return E.INVAL;
  }
  readiness(): number {
    const { kernel, process } = this.maker;
    const queues = [process, ...threadsOf(kernel, process)];
    return queues.some(({ pending }) => pending.some(isIn(this.mask))) ? POLL.IN : 0;
  }
  status(): Status {
    return { mode: 0o600 };
  }
  close(): void {}
}

function signalFile(
  thread: Thread,
  descriptor: number,
  mask: number,
  size: number,
  flags: number,
): number {
  expectFlags(flags, O.NONBLOCK | O.CLOEXEC);
  const isNew = (descriptor | 0) === -1;
  const file = isNew ? new SignalFile(thread, flags) : fileOf(thread, descriptor);
  if (size !== MASK_SIZE || !(file instanceof SignalFile)) return E.INVAL;
  file.mask = readMask(thread, mask);
  thread.kernel.hasChanged = true;
  return isNew ? addDescriptor(thread.process, file, flags) : descriptor | 0;
}

/** `pid`: the process in which the thread must be; null for any. */
function signalThread(
  { kernel, process }: Thread,
  pid: number | null,
  id: number,
  signal: number,
): number {
  if (id <= 0 || (pid ?? 1) <= 0) return E.INVAL;
  const target = kernel.threads.find(
    (one) => one.id === id && one.process.pid === (pid ?? one.process.pid),
  );
  if (target === undefined) return E.SRCH;
  if (!isSignal(signal)) return E.INVAL;
  if (signal !== 0) raiseInThread(target, sentBy(process.pid, signal, SI_TKILL));
  return 0;
}

/** `pid` is a process, a group if it is negative, the own group if 0, and all others if -1. */
function signalProcesses({ kernel, process }: Thread, pid: number, pending: PendingSignal): number {
  const targets = kernel.processes.filter((one) =>
    pid > 0
      ? one.pid === pid || threadsOf(kernel, one).some(({ id }) => id === pid)
      : pid === -1
        ? one !== process
        : one.group === (-pid || process.group),
  );
  if (targets.length === 0 && pid === 1)
    return pending.signal === 0 ? 0 : notModelled('a signal to the process that has started it');
  if (targets.length === 0) return E.SRCH;
  if (!isSignal(pending.signal)) return E.INVAL;
  if (pending.signal !== 0) for (const target of targets) raiseInProcess(kernel, target, pending);
  return 0;
}

export const signalCalls = {
  rt_sigaction(thread, given, wanted, old, size) {
    const [{ kernel, process }, signal] = [thread, given | 0];
    if (size !== MASK_SIZE || signal === 0 || !isSignal(signal)) return E.INVAL;
    const { handler = 0, flags = 0, restorer = 0, mask = 0n } = process.actions[signal] ?? {};
    if (wanted !== 0) {
      const bytes = process.memory.read(wanted, 32);
      if ((bitOf(signal) & UNBLOCKABLE) !== 0n) return E.INVAL;
      process.actions[signal] = {
        handler: wordAt(bytes),
        flags: bytes.readUInt32LE(8),
        restorer: wordAt(bytes, 16),
        mask: bytes.readBigUInt64LE(24) & ~UNBLOCKABLE,
      };
      for (const one of isIgnored(process, signal) ? [process, ...threadsOf(kernel, process)] : [])
        one.pending = one.pending.filter((pending) => pending.signal !== signal);
    }
    return old === 0
      ? 0
      : give(thread, old, Buffer.concat([words(handler, flags, restorer), maskBytes(mask)]));
  },
  rt_sigprocmask(thread, how, wanted, old, size) {
    if (size !== MASK_SIZE) return E.INVAL;
    const before = thread.blocked;
    if (wanted !== 0) {
      const mask = readMask(thread, wanted);
      thread.blocked = [before | mask, before & ~mask, mask][how | 0] ?? fail(E.INVAL);
    }
    return old === 0 ? 0 : give(thread, old, maskBytes(before));
  },
  rt_sigpending(thread, to) {
    const all = [...thread.pending, ...thread.process.pending];
    return give(
      thread,
      to,
      maskBytes(all.reduce((mask, { signal }) => mask | bitOf(signal), 0n) & thread.blocked),
    );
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
    const [{ base, size }, { memory }] = [thread.signalStack, thread.process];
    const rsp = size === 0 ? 0 : memory.readWord(thread.registers + REG.rsp);
    const isInUse = rsp > base && rsp <= base + size;
    if (wanted !== 0) {
      const bytes = memory.read(wanted, 24);
      const [flags, next] = [
        bytes.readInt32LE(8),
        { base: wordAt(bytes), size: wordAt(bytes, 16) },
      ];
      if (isInUse) return E.PERM;
      // Before Linux 4.7 there was no SS_AUTODISARM.
      if (flags >>> 0 > SS_DISABLE) return E.INVAL;
      if (flags !== SS_DISABLE && next.size < SMALLEST_STACK) return E.NOMEM;
      thread.signalStack = flags === SS_DISABLE ? NO_STACK : next;
    }
    return give(thread, old, words(base, size === 0 ? SS_DISABLE : isInUse ? SS_ONSTACK : 0, size));
  },
  rt_sigsuspend: (thread, mask) => (maskDuringWait(thread, mask) ? E.INTR : wait(thread, 'time')),
  rt_sigtimedwait(thread, set, info, timeout) {
    // Servers wait here all their life. To read the mask after every change costs a round trip.
    if (thread.waitsFor !== null && thread.pending.length + thread.process.pending.length === 0)
      return wait(thread, 'change', Infinity, E.AGAIN);
    const pending = takePending(thread, isIn(readMask(thread, set)));
    if (pending === null) return wait(thread, 'change', readDuration(thread, timeout), E.AGAIN);
    return give(thread, info, infoOf(pending), pending.signal);
  },
  pause: (thread) => wait(thread, 'time'),
  signalfd: (thread, descriptor, mask, size) => signalFile(thread, descriptor, mask, size, 0),
  signalfd4: signalFile,
  tkill: (thread, id, signal) => signalThread(thread, null, id | 0, signal | 0),
  tgkill: (thread, pid, id, signal) => signalThread(thread, pid | 0, id | 0, signal | 0),
  kill: (thread, pid, signal) =>
    signalProcesses(thread, pid | 0, sentBy(thread.process.pid, signal | 0)),
  rt_sigqueueinfo(thread, pid, signal, address) {
    const info = thread.process.memory.read(address, INFO_SIZE);
    const pending = { signal: signal | 0, code: info.readInt32LE(8), details: info.subarray(16) };
    return (pid | 0) <= 0 ? E.SRCH : signalProcesses(thread, pid | 0, pending);
  },
} satisfies Calls;
