/** How many workers a property should have. fast-check tells no plugin how many values are left. */
import { UsageError } from '../../support/io/index.ts';
import { Ahead, FreeCores, MOST_JOBS, threadsOfMachine } from '../../support/threads/index.ts';
import { lcovFolder } from '../../programs/node/index.ts';

/** What the runs of a property have been so far. */
export interface Effort {
  runs: number;
  /** The real time of those that this thread has made. */
  ms: number;
  /** How many worlds the predicate has read. This thread must make those runs in any case. */
  worldsRead: number;
}

/**
 * A property is taken to go on for as long as it has lasted. A new worker needs a few seconds to
 * load and to compile, and the tests of the guides end after 200 runs.
 */
const LONG = { runs: 200, ms: 2000 };
/** With runs this slow, even a few more pay for a worker. */
const VERY_LONG_MS = 60_000;

/** This thread also repeats some runs, and calls the predicate, so more would only wait. */
const MOST_THREADS = 8;

const VARIABLE = 'SCHISM_PROPERTY_JOBS';

export class Staffing {
  private readonly cores = new FreeCores();
  private readonly stated = statedThreads();

  /** `workers` is their present number. */
  wanted({ runs, ms, worldsRead }: Effort, workers: number): number {
    if (this.stated !== null) return this.stated - 1;
    if (2 * worldsRead > runs) return 0;
    const isLong = (runs > LONG.runs && ms > LONG.ms) || ms > VERY_LONG_MS;
    // One at a time, because other test files may see the same idle core.
    const most = Ahead.keptWorkers + Number(isLong);
    const free = most === 0 ? null : this.cores.poll(workers + 1);
    if (free === null) return workers;
    return Math.max(0, Math.min(most + 1, free, threadsOfMachine(), MOST_THREADS) - 1);
  }
}

function statedThreads(): number | null {
  // Breakpoints and the file of lines would miss the runs of a worker.
  const isWatched = process.getBuiltinModule('node:inspector').url() !== undefined;
  if (isWatched || lcovFolder() !== null) return 1;
  const text = process.env[VARIABLE];
  if (!text) return null;
  const threads = Number(text);
  if (Number.isInteger(threads) && threads >= 1 && threads <= MOST_JOBS) return threads;
  throw new UsageError(`${VARIABLE}: expected a number from 1 to ${MOST_JOBS}, found "${text}"`);
}
