/** Clocks and sleeps. The clocks of processor time show the monotonic time. */
import { E, MICROSECOND, MILLISECOND, SECOND, words } from '../abi.ts';
import { uptimeOf } from '../choices.ts';
import { fail, refuse } from '../errors.ts';
import { sleepOf } from '../go-monitor.ts';
import { give, wait, type Calls, type Kernel, type Result, type Thread } from '../kernel.ts';
import { EPOCH } from '../stepper.ts';

const CLOCK_REALTIME = 0;
const CLOCK_REALTIME_COARSE = 5;
const CLOCK_TAI = 11;
const WALL_CLOCKS = new Set([CLOCK_REALTIME, CLOCK_REALTIME_COARSE, CLOCK_TAI]);
export const TIMER_ABSTIME = 1;
const LAST_CLOCK = CLOCK_TAI;

/** Fails for a clock that does not exist. Negative ones are those of a process or a thread. */
export const isWallClock = (clock: number): boolean =>
  (clock | 0) > LAST_CLOCK ? fail(E.INVAL) : WALL_CLOCKS.has(clock | 0);

export const isProcessorClock = (clock: number): boolean =>
  (clock | 0) < 0 || [2, 3].includes(clock | 0);

const [TICK, QUICK_READINGS] = [10 * MILLISECOND, 32];

/** A `timespec` in nanoseconds, or a `timeval` if `unit` is a microsecond. Infinity for null. */
export function readDuration({ process }: Thread, address: number, unit = 1, since = 0): number {
  if (address === 0) return Infinity;
  const seconds = process.memory.readWord(address);
  const part = process.memory.readWord(address + 8) * unit;
  if (seconds < 0 || part < 0 || part >= SECOND) fail(E.INVAL);
  return (seconds - since) * SECOND + part;
}

/** The nanoseconds until the absolute time at `address`. */
export function timeUntil(thread: Thread, address: number, isWall: boolean): number {
  const { now, wallOffset, clockShift } = thread.kernel;
  return (
    readDuration(thread, address, 1, isWall ? EPOCH : clockShift) - now - (isWall ? wallOffset : 0)
  );
}

export function timeBytes(time: number, unit = 1, since = 0): Buffer {
  const seconds = Math.floor(time / SECOND);
  return words(since + seconds, Math.floor((time - seconds * SECOND) / unit));
}

const wallBytes = ({ now, wallOffset }: Kernel, unit = 1) =>
  timeBytes(now + wallOffset, unit, EPOCH);

const sleep = (thread: Thread, duration: () => number): Result =>
  thread.waitsFor === null ? wait(thread, 'time', duration()) : 0;

export const timeCalls = {
  nanosleep: (thread, time) =>
    sleep(thread, () => (time === 0 ? fail(E.FAULT) : sleepOf(thread, readDuration(thread, time)))),
  clock_nanosleep: (thread, clock, flags, time) =>
    sleep(thread, () => {
      if (isProcessorClock(clock)) refuse('a timer of processor time', E.INVAL);
      const isWall = isWallClock(clock);
      if (time === 0) fail(E.FAULT);
      return (flags & TIMER_ABSTIME) === 0
        ? readDuration(thread, time)
        : timeUntil(thread, time, isWall);
    }),
  /** The scheduler lets the thread rest. */
  sched_yield: () => 0,
  clock_gettime(thread, clock, to) {
    const { kernel } = thread;
    if (isWallClock(clock)) return give(thread, to, wallBytes(kernel));
    return give(thread, to, timeBytes(isProcessorClock(clock) ? kernel.now : uptimeOf(kernel)));
  },
  clock_getres: (thread, clock, to) =>
    (clock | 0) > LAST_CLOCK ? E.INVAL : give(thread, to, timeBytes(1)),
  gettimeofday: (thread, to) => give(thread, to, wallBytes(thread.kernel, MICROSECOND)),
  time(thread, to) {
    const seconds = EPOCH + Math.floor((thread.kernel.now + thread.kernel.wallOffset) / SECOND);
    return give(thread, to, words(seconds), seconds);
  },
  times(thread, to) {
    // MySQL calibrates its timers at each start, with a loop that waits for some ticks.
    if (++thread.polls > QUICK_READINGS) thread.kernel.now += TICK;
    return give(thread, to, Buffer.alloc(32), Math.floor(thread.kernel.now / TICK));
  },
} satisfies Calls;
