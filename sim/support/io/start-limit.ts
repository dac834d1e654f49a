/**
 * Lets real time and Ctrl-C end a start of programs. A start is synchronous and lies deep within
 * the loading of a scenario, so an entry point states its limit here, and the start asks for it.
 */

export interface StartLimit {
  /** For one start, in real time. */
  readonly ms: number;
  /** Only a command owns the signals of its process. */
  readonly takesCtrlC: boolean;
}

export type StartEnding = 'time' | 'interrupt';

/** Its cause says who was not ready. It is no error of a run, so that no trial run excuses it. */
export class StartEndedError extends Error {
  readonly ending: StartEnding;

  constructor(ending: StartEnding, cause: Error) {
    super(cause.message, { cause });
    this.ending = ending;
  }
}

/** The tests of one thread may load at the same time. */
const limits = new Set<StartLimit>();

export async function withStartLimit<Result>(
  limit: StartLimit,
  load: () => Result | Promise<Result>,
): Promise<Result> {
  limits.add(limit);
  try {
    return await load();
  } finally {
    limits.delete(limit);
  }
}

/** The REPL's means to notice Ctrl-C without a turn of the event loop. Node has no public one. */
interface Watchdog {
  startSigintWatchdog?(): boolean;
  watchdogHasPendingSigint(): boolean;
  stopSigintWatchdog(): boolean;
}

/** Null if this Node has none. Ctrl-C then gives no report of the start. */
function startedWatchdog(): Watchdog | null {
  try {
    const found = (process as unknown as { binding(name: string): Watchdog }).binding('contextify');
    return found.startSigintWatchdog?.() === true ? found : null;
  } catch {
    return null;
  }
}

/** Applies the current limits to one start. */
export class StartGuard {
  private watchdog: Watchdog | null;

  constructor() {
    const isWanted = [...limits].some(({ takesCtrlC }) => takesCtrlC);
    this.watchdog = isWanted ? startedWatchdog() : null;
  }

  endingAfter(passedMs: number): StartEnding | null {
    if (this.watchdog?.watchdogHasPendingSigint() === true) return 'interrupt';
    return limits.size > 0 && [...limits].every(({ ms }) => passedMs >= ms) ? 'time' : null;
  }

  /** Returns whether Ctrl-C was pressed. */
  close(): boolean {
    const { watchdog } = this;
    this.watchdog = null;
    if (watchdog === null) return false;
    const wasPressed = watchdog.stopSigintWatchdog();
    // The watchdog has replaced Node's handler, which only a first listener installs again.
    const listeners = process.rawListeners('SIGINT') as (() => void)[];
    process.removeAllListeners('SIGINT');
    for (const listener of listeners) process.on('SIGINT', listener);
    return wasPressed;
  }
}
