/** Lets a signal end long synchronous work, during which no listener of the process can run. */
import { Worker } from 'node:worker_threads';
import { CtrlCWatch } from './ctrl-c-watch.ts';

/** Shorter work is not worth two threads. */
const WATCH_AFTER_MS = 200;
/** Work may go on this long after a signal, because then the listeners can still save results. */
const GRACE_MS = 3000;
/** A longer time between two polls was spent on something else. */
const MOST_GAP_MS = 250;

/**
 * Node has no public way to receive a signal in a thread. If this binding is missing, the thread
 * fails, and SIGTERM waits for the end of the work.
 */
const SIGTERM_WATCHER = `
  process.noDeprecation = true;
  const watch = new (process.binding('signal_wrap').Signal)();
  watch.onsignal = () => {
    Atomics.store(require('node:worker_threads').workerData, 0, 1);
    watch.close();
  };
  watch.start(require('node:os').constants.signals.SIGTERM);`;

/** The watchers of both signals. */
class Watchers {
  private readonly ctrlC = new CtrlCWatch();
  private readonly terminated = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  private readonly thread: Worker;

  constructor() {
    const options = { eval: true, workerData: this.terminated, execArgv: [], env: {} };
    this.thread = new Worker(SIGTERM_WATCHER, options);
    this.thread.on('error', () => {}).unref();
  }

  get signal(): NodeJS.Signals | null {
    if (this.ctrlC.wasPressed) return 'SIGINT';
    return Atomics.load(this.terminated, 0) === 1 ? 'SIGTERM' : null;
  }

  /** The listeners of the process get SIGTERM anyway, but Ctrl-C has to be passed on. */
  close(): void {
    void this.thread.terminate();
    this.ctrlC.close();
    if (this.ctrlC.wasPressed) process.emit('SIGINT', 'SIGINT');
  }
}

/** The work since the event loop had its last turn. */
interface Stall {
  polledAt: number;
  busyMs: number;
  /** `busyMs` when a signal was first seen. */
  signalAt?: number;
  watchers?: Watchers;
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
      stall?.watchers?.close();
      stall = null;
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
    if (process.listenerCount('SIGINT') > 0) stall.watchers ??= new Watchers();
    const signal = received() ?? stall.watchers?.signal ?? null;
    if (signal === null) return;
    stall.signalAt ??= stall.busyMs;
    if (stall.busyMs - stall.signalAt > GRACE_MS) giveUp(signal);
  };
}
