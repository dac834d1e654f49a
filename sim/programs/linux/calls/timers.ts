/** Timers: those of `timerfd_create` are read, and the others send a signal. */
import { E, ints, MICROSECOND, O, POLL, SECOND, SIG, words } from '../abi.ts';
import { fail, refuse, refuseFlags } from '../errors.ts';
import { addDescriptor, BaseFile, expectFlags, fileOf } from '../files/open-file.ts';
import { give, threadsOf } from '../kernel.ts';
import type { Calls, Kernel, PendingSignal, Process, Thread, Timer } from '../kernel.ts';
import { raiseInProcess, raiseInThread } from './signals.ts';
import { isProcessorClock, isWallClock } from './time.ts';
import { readDuration, timeBytes, TIMER_ABSTIME, timeUntil } from './time.ts';

const SIGEV = { SIGNAL: 0, NONE: 1, THREAD: 2, THREAD_ID: 4 };
const [SI_TIMER, SI_KERNEL, ITIMER_REAL, ITIMER_PROF, CLOCK_MONOTONIC] = [-2, 0x80, 0, 2, 1];
/** The id of the timer of `alarm` and `setitimer`. */
const ALARM = -1;

abstract class Countdown implements Timer {
  expiry = Infinity;
  private period = 0;
  private readonly isWall: boolean;

  constructor(kernel: Kernel, clock: number) {
    // Computing takes no virtual time.
    if (isProcessorClock(clock)) refuse('a timer of processor time', E.INVAL);
    this.isWall = isWallClock(clock);
    kernel.timers = [...kernel.timers, this];
  }
  protected abstract fire(kernel: Kernel, count: number): void;

  expire(kernel: Kernel): void {
    const count = this.period === 0 ? 1 : 1 + Math.floor((kernel.now - this.expiry) / this.period);
    this.expiry += count * this.period || Infinity;
    this.fire(kernel, count);
  }
  left({ now }: Kernel): number {
    return this.expiry === Infinity ? 0 : Math.max(this.expiry - now, MICROSECOND);
  }
  /** Writes an `itimerspec`, or an `itimerval` if `unit` is a microsecond. */
  report(thread: Thread, to: number, unit = 1): number {
    const times = [this.period, this.left(thread.kernel)];
    return give(thread, to, Buffer.concat(times.map((time) => timeBytes(time, unit))));
  }
  start(kernel: Kernel, delay: number, period: number): void {
    [this.expiry, this.period] = [kernel.now + delay, period];
    kernel.deadline = Math.min(kernel.deadline, this.expiry);
  }
  /** Takes the setting at `from`, and writes the former one to `old`. */
  set(thread: Thread, flags: number, from: number, old: number, unit = 1): number {
    refuseFlags('a timer', flags, TIMER_ABSTIME);
    const period = readDuration(thread, from || fail(E.FAULT), unit);
    const value = readDuration(thread, from + 16, unit);
    const delay = (flags & TIMER_ABSTIME) === 0 ? value : timeUntil(thread, from + 16, this.isWall);
    this.report(thread, old, unit);
    this.start(thread.kernel, value === 0 ? Infinity : delay, period);
    return 0;
  }
  remove(kernel: Kernel): void {
    kernel.timers = kernel.timers.filter((timer) => timer !== this);
  }
}

class CountingTimer extends Countdown {
  count = 0;
  file: BaseFile | null = null;

  protected fire(kernel: Kernel, count: number): void {
    this.count += count;
    this.file?.notify(kernel);
  }
}

class TimerFile extends BaseFile {
  readonly hasNoData = true;
  readonly timer: CountingTimer;

  constructor(timer: CountingTimer, flags: number) {
    super(O.RDWR | (flags & O.NONBLOCK));
    this.timer = timer;
    timer.file = this;
  }
  override read(_thread: Thread, length: number): Uint8Array | number {
    if (length < 8) return E.INVAL;
    const { count } = this.timer;
    this.timer.count = 0;
    return count === 0 ? E.AGAIN : words(count);
  }
  override readiness(): number {
    return this.timer.count > 0 ? POLL.IN : 0;
  }
  override close(kernel: Kernel): void {
    this.timer.remove(kernel);
  }
}

interface Notice {
  readonly id: number;
  readonly process: Process;
  /** 0 for none. */
  readonly signal: number;
  readonly value: Buffer;
  /** The thread that gets the signal, if not any of the process. */
  readonly thread?: Thread;
}

class SignalTimer extends Countdown {
  readonly notice: Notice;
  /** How many expiries the last signal stands for, beyond the first. */
  overrun = 0;
  private sent: PendingSignal | null = null;

  constructor(kernel: Kernel, clock: number, notice: Notice) {
    super(kernel, clock);
    this.notice = notice;
  }
  protected fire(kernel: Kernel, count: number): void {
    const { id, process, signal, value, thread } = this.notice;
    if (signal === 0) return;
    const holder = [process, ...threadsOf(kernel, process)].find(
      ({ pending }) => this.sent !== null && pending.includes(this.sent),
    );
    this.overrun = holder === undefined ? count - 1 : this.overrun + count;
    if (holder !== undefined) holder.pending = holder.pending.filter((one) => one !== this.sent);
    const details = id === ALARM ? ints() : Buffer.concat([ints(id, this.overrun), value]);
    this.sent = { signal, code: id === ALARM ? SI_KERNEL : SI_TIMER, details };
    if (thread === undefined) raiseInProcess(kernel, process, this.sent);
    else if (kernel.threads.includes(thread)) raiseInThread(thread, this.sent);
  }
}

const timersOf = ({ timers }: Kernel, process: Process) =>
  timers.filter(
    (timer): timer is SignalTimer =>
      timer instanceof SignalTimer && timer.notice.process === process,
  );

/** The alarm outlasts `execve`. */
export function deleteTimers(kernel: Kernel, process: Process, hasEnded: boolean): void {
  for (const timer of timersOf(kernel, process))
    if (hasEnded || timer.notice.id !== ALARM) timer.remove(kernel);
}

const timerOf = ({ kernel, process }: Thread, id: number) =>
  timersOf(kernel, process).find(({ notice }) => notice.id === id >>> 0) ?? fail(E.INVAL);

function alarmOf({ kernel, process }: Thread, which: number): SignalTimer {
  if (which >>> 0 > ITIMER_PROF) fail(E.INVAL);
  if ((which | 0) !== ITIMER_REAL) refuse('a timer of processor time', E.INVAL);
  const known = timersOf(kernel, process).find(({ notice }) => notice.id === ALARM);
  return (
    known ??
    new SignalTimer(kernel, CLOCK_MONOTONIC, {
      id: ALARM,
      process,
      signal: SIG.ALRM,
      value: ints(),
    })
  );
}

function timerIn(thread: Thread, descriptor: number): CountingTimer {
  const file = fileOf(thread, descriptor);
  return file instanceof TimerFile ? file.timer : fail(E.INVAL);
}

export const timerCalls = {
  timerfd_create({ kernel, process }, clock, flags) {
    expectFlags(flags, O.NONBLOCK | O.CLOEXEC);
    return addDescriptor(process, new TimerFile(new CountingTimer(kernel, clock), flags), flags);
  },
  timerfd_settime(thread, descriptor, flags, setting, old) {
    const timer = timerIn(thread, descriptor);
    timer.count = 0;
    return timer.set(thread, flags, setting, old);
  },
  timerfd_gettime: (thread, descriptor, to) => timerIn(thread, descriptor).report(thread, to),
  alarm(thread, seconds) {
    const timer = alarmOf(thread, ITIMER_REAL);
    const left = timer.left(thread.kernel);
    timer.start(thread.kernel, (seconds >>> 0) * SECOND || Infinity, 0);
    return left === 0 ? 0 : Math.max(Math.round(left / SECOND), 1);
  },
  setitimer: (thread, which, setting, old) =>
    alarmOf(thread, which).set(thread, 0, setting, old, MICROSECOND),
  getitimer: (thread, which, to) => alarmOf(thread, which).report(thread, to, MICROSECOND),
  timer_create(thread, clock, address, to) {
    const { kernel, process } = thread;
    const id = Math.max(-1, ...timersOf(kernel, process).map(({ notice }) => notice.id)) + 1;
    const event = address === 0 ? ints(id, 0, SIG.ALRM, 0, 0) : process.memory.read(address, 20);
    const [signal = 0, how = 0, target] = [8, 12, 16].map((offset) => event.readInt32LE(offset));
    if (!Object.values(SIGEV).includes(how)) return E.INVAL;
    if (how !== SIGEV.NONE && (signal < 1 || signal > SIG.LAST)) return E.INVAL;
    const notice = {
      id,
      process,
      signal: how === SIGEV.NONE ? 0 : signal,
      value: event.subarray(0, 8),
    };
    const only = how === SIGEV.THREAD_ID && {
      thread: threadsOf(kernel, process).find((one) => one.id === target) ?? fail(E.INVAL),
    };
    return give(thread, to, ints(new SignalTimer(kernel, clock, { ...notice, ...only }).notice.id));
  },
  timer_settime: (thread, id, flags, setting, old) =>
    timerOf(thread, id).set(thread, flags & TIMER_ABSTIME, setting, old),
  timer_gettime: (thread, id, to) => timerOf(thread, id).report(thread, to),
  timer_getoverrun: (thread, id) => timerOf(thread, id).overrun,
  timer_delete(thread, id) {
    timerOf(thread, id).remove(thread.kernel);
    return 0;
  },
} satisfies Calls;
