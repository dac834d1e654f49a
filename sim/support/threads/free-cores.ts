/** Measures how many cores other work leaves to this thread and its workers. */
import { realMs } from '../io/index.ts';
import { threadTimeMs } from './machine.ts';

/** The system counts in steps of 10 ms. */
const INTERVAL_MS = 500;
/** A core counts as free if others use at most this share of it. */
const TOLERATED = 0.4;

/** All times are in milliseconds. */
export interface Load {
  readonly at: number;
  /** The cores of the machine, and their idle time. */
  readonly cores: number;
  readonly idle: number;
  /** The processor time of this process, and of this thread. */
  readonly process: number;
  readonly thread: number;
}

export class FreeCores {
  private before: Load | null = null;

  /** The free cores since the last answer, or null if it is too early for one. */
  poll(ownThreads: number): number | null {
    const { before } = this;
    if (before !== null && realMs() - before.at < INTERVAL_MS) return null;
    this.before = loadNow();
    if (before === null) return null;
    const { availableParallelism } = process.getBuiltinModule('node:os');
    const { isMainThread } = process.getBuiltinModule('node:worker_threads');
    const usable = availableParallelism();
    return freeBetween(before, this.before, { usable, ownThreads, isMainThread });
  }
}

interface Situation {
  /** A container may use fewer cores than the machine has. */
  readonly usable: number;
  readonly ownThreads: number;
  /** If not, a test runner may run other files in this process. */
  readonly isMainThread: boolean;
}

export function freeBetween(before: Load, after: Load, situation: Situation): number {
  const { usable, ownThreads, isMainThread } = situation;
  // Some systems do not tell.
  if (after.cores === 0) return 0;
  const coresOf = (time: 'idle' | 'process' | 'thread'): number =>
    (after[time] - before[time]) / (after.at - before.at);
  const own = isMainThread ? coresOf('process') : ownThreads * coresOf('thread');
  const others = Math.max(0, after.cores - coresOf('idle') - own);
  return Math.max(0, Math.floor(usable - others + TOLERATED));
}

function loadNow(): Load {
  const cores = process.getBuiltinModule('node:os').cpus();
  const { user, system } = process.cpuUsage();
  return {
    at: realMs(),
    cores: cores.length,
    idle: cores.reduce((sum, { times }) => sum + times.idle, 0),
    process: (user + system) / 1000,
    thread: threadTimeMs(),
  };
}
