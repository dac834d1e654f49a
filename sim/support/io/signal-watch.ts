/**
 * Lets Ctrl-C end long synchronous work, during which no listener of the process can run. Node has
 * no way to receive SIGTERM meanwhile, so that waits for the end of the work.
 */
import { CtrlCWatch } from './ctrl-c-watch.ts';

/** Shorter work is not worth a thread. */
const WATCH_AFTER_MS = 200;
/** Work may go on this long after a signal, because then the listeners can still save results. */
const GRACE_MS = 3000;
/** A longer time between two polls was spent on something else. */
const MOST_GAP_MS = 250;

/** The work since the event loop had its last turn. */
interface Stall {
  polledAt: number;
  busyMs: number;
  /** `busyMs` when a signal was first seen. */
  signalAt?: number;
  ctrlC?: CtrlCWatch;
}

/**
 * Returns the function that the work polls. `received` is the signal that a listener has already
 * had. `giveUp` must end the process.
 */
export function signalPoll(
  received: () => NodeJS.Signals | null,
  giveUp: (signal: NodeJS.Signals) => void,
): () => void {
  let stall: Stall | null = null;
  const begin = (now: number): Stall => {
    setImmediate(() => {
      const ctrlC = stall?.ctrlC;
      stall = null;
      ctrlC?.close();
      // The watch has kept it from the listeners.
      if (ctrlC?.wasPressed === true) process.emit('SIGINT', 'SIGINT');
    });
    return { polledAt: now, busyMs: 0 };
  };
  return () => {
    const now = performance.now();
    stall ??= begin(now);
    stall.busyMs += Math.min(now - stall.polledAt, MOST_GAP_MS);
    stall.polledAt = now;
    if (stall.busyMs < WATCH_AFTER_MS) return;
    // Without a listener, a signal ends the process by itself.
    if (process.listenerCount('SIGINT') > 0) stall.ctrlC ??= new CtrlCWatch();
    const signal = received() ?? (stall.ctrlC?.wasPressed === true ? 'SIGINT' : null);
    if (signal === null) return;
    stall.signalAt ??= stall.busyMs;
    if (stall.busyMs - stall.signalAt > GRACE_MS) giveUp(signal);
  };
}
