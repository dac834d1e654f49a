/**
 * Go's monitor thread (sysmon) polls about 60 times after each message, and would cause most calls
 * and half of all events. A sleep may always take longer, so it dozes, unless it may be needed.
 */
import { MICROSECOND, MILLISECOND, SIG } from './abi.ts';
import { finish, type Kernel, type Thread } from './kernel.ts';

const [FIRST_NAP, DOZE] = [20 * MICROSECOND, 200 * MILLISECOND];
/** It takes a processor from a thread that it has seen twice in the same system call. */
const NAPS_WHEN_NEEDED = 2;

/** How long a `nanosleep` lasts. Go's own timers wait in other calls. */
export function sleepOf(thread: Thread, duration: number): number {
  // Go preempts goroutines with SIGURG.
  if (duration === FIRST_NAP && thread.process.actions[SIG.URG] !== undefined)
    thread.shortNaps ??= 0;
  if (thread.shortNaps === undefined) return duration;
  if (thread.shortNaps === 0) return Math.max(duration, DOZE);
  thread.shortNaps--;
  return Math.min(duration, FIRST_NAP);
}

export const isMonitor = ({ shortNaps }: Thread): boolean => shortNaps !== undefined;

/** Call it if a thread spins, or has blocked without waking another: goroutines may be waiting. */
export function wakeMonitors({ threads }: Kernel): void {
  for (const thread of threads) {
    if (!isMonitor(thread) || thread.waitsFor !== 'time') continue;
    thread.shortNaps = NAPS_WHEN_NEEDED;
    finish(thread, 0);
  }
}
