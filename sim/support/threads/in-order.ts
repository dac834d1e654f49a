/** Yields the results of a task's parts in order, whichever thread computed them. */
import { nextTurn, realMs } from '../io/index.ts';
import { Pool } from './pool.ts';
import type { Perform, Reply, Task } from './task.ts';

export interface Jobs {
  /** Including this thread. */
  readonly threads: number;
  /** If true, workers start only when the task proves long. Otherwise they start immediately. */
  readonly isLazy: boolean;
}

interface Options<Result> {
  /** The number of parts. With Infinity, they continue until the caller leaves the loop. */
  readonly count: number;
  readonly jobs: Jobs;
  /** Lets this thread skip `open`, if the caller already has its result. */
  readonly perform?: Perform<Result>;
  /**
   * Polled between parts and while waiting for a worker. Once it is true, `perform` must return
   * soon with a partial result, also when it repeats a part that a worker left unfinished.
   */
  readonly isOver?: () => boolean;
  /**
   * Sees each result as it arrives, in any order. True means that the caller will leave the loop at
   * this result at the latest, so this thread takes no further part.
   */
  readonly isLast?: (result: Result) => boolean;
  /** `index` is the worker's unfinished part, which this thread will repeat. */
  readonly onDeath?: (why: string, index: number | null) => void;
}

/** Roughly the time a worker needs to load and warm up. None is started for less work. */
const START_MS = 1000;

/** The interval at which an idle thread polls `isOver`. */
const WAIT_MS = 50;

/**
 * This thread performs parts too. A part's error is thrown in order, as with one thread. Leaving
 * the loop ends the workers. After `isOver`, results continue up to the last part that any thread
 * has finished, and this thread fills the gaps.
 */
export async function* inOrder<Input, Result>(
  task: Task<Input, Result>,
  input: Input,
  options: Options<Result>,
): AsyncGenerator<Result, void> {
  const { count, jobs, isOver, isLast, onDeath = () => {} } = options;
  const perform = options.perform ?? (await task.open(input));
  const ready = new Map<number, () => Result | Promise<Result>>();
  let wake = () => {};
  let hasLast = false;
  const onReply = (reply: Reply<Result>) => {
    if ('result' in reply && isLast?.(reply.result) === true) hasLast = true;
    ready.set(reply.index, () => ('result' in reply ? reply.result : perform(reply.index, tick)));
    wake();
  };
  const pool = new Pool(task, input, count, { onReply, onDeath });
  const since = realMs();
  let ownCount = 0;
  let isStopping = false;
  const tick = () => {
    if (isStopping || hasLast) return;
    while (pool.size + 1 < jobs.threads && pool.left > 0) {
      if (jobs.isLazy && !needsWorker(pool, realMs() - since, ownCount)) return;
      pool.start(jobs.isLazy ? null : pool.take());
    }
  };
  const work = async (index: number) => {
    ownCount++;
    // See `Perform` for why `tick` follows an `await`.
    await Promise.resolve();
    tick();
    const result = (async () => perform(index, tick))();
    ready.set(index, () => result);
    const [settled] = await Promise.allSettled([result]);
    if (settled.status === 'rejected' || isLast?.(settled.value) === true) hasLast = true;
    // Signals and replies are handled only between ticks of the event loop.
    await nextTurn();
  };
  const wait = (resume: () => void) => {
    wake = resume;
    setTimeout(resume, WAIT_MS).unref();
  };
  /** Does not wait for the workers, which may still be loading or have long parts. */
  async function* remaining(first: number): AsyncGenerator<Result, void> {
    isStopping = true;
    // Replies that were already sent arrive before this resolves.
    await pool.close();
    for (let turn = first; ready.size > 0; turn++) {
      const result = ready.get(turn);
      ready.delete(turn);
      yield await (result === undefined ? perform(turn, tick) : result());
    }
  }
  try {
    for (let turn = 0; turn < count; turn++) {
      let result;
      while ((result = ready.get(turn)) === undefined) {
        if (turn > 0 && isOver?.() === true) return yield* remaining(turn);
        const index = hasLast ? null : pool.take();
        await (index === null ? new Promise<void>(wait) : work(index));
      }
      ready.delete(turn);
      yield await result();
    }
  } finally {
    await pool.close();
  }
}

/** Whether, with one more worker, each thread would still have more work than a start costs. */
function needsWorker(
  { size, left }: { readonly size: number; readonly left: number },
  passedMs: number,
  ownCount: number,
): boolean {
  const leftMs = (left * passedMs) / ownCount;
  return passedMs > START_MS && size < left && leftMs / (size + 2) > START_MS;
}
