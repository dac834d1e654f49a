/**
 * Lets worker threads help with a long shrink. Each makes the same shrink, and only notes which
 * candidates pass; see `loop/verdicts.ts`. The result is always that of the calling thread.
 */
import { reopen, settlerOf, sourceOf, type SubjectSource } from '../load/run/index.ts';
import type { Failure } from '../play/index.ts';
import { drive, realMs } from '../support/io/index.ts';
import { Pool, type Jobs, type Task } from '../support/threads/index.ts';
import { sharedVerdicts, Verdicts } from './loop/index.ts';
import { minimizing, type StageOptions } from './stages.ts';

type Limits = Pick<StageOptions, 'budget' | 'allowance'>;

interface Input {
  readonly subject: SubjectSource;
  readonly run: Omit<Failure, 'subject'>;
  readonly before: number;
  readonly limits: Limits;
  readonly table: Int32Array;
}

/** A worker has to load the nodes and to catch up, so by default none joins a shorter shrink. */
const ALONE_MS = 1500;

/** Every thread holds the run and replays each accepted candidate, so more only add memory. */
const MOST_THREADS = 8;
const MOST_EVENTS_HELD = 1_000_000;

export class Helpers {
  /** Undefined if no thread can help. */
  readonly verdicts: Verdicts | undefined;
  private readonly pool: Pool<Input, void> | undefined;
  private readonly startsAt: number;

  constructor(
    { subject, ...run }: Failure,
    before: number,
    { jobs, budget, allowance }: Limits & { readonly jobs?: Jobs | undefined },
  ) {
    this.startsAt = realMs() + (jobs?.isLazy === true ? ALONE_MS : 0);
    const threads = Math.min(
      jobs?.threads ?? 1,
      MOST_THREADS,
      Math.ceil(MOST_EVENTS_HELD / before),
    );
    // A worker cannot load a rule that is a function in a test.
    if (threads === 1 || (subject.scenario.test?.rules.length ?? 0) > 0) return;
    const limits = { allowance, ...(budget !== undefined && { budget }) };
    const input = { subject: sourceOf(subject), run, before, limits, table: sharedVerdicts() };
    this.verdicts = new Verdicts(input.table);
    this.pool = new Pool(task, input, threads - 1, { onReply() {} });
  }

  /** Call it right after an `await`. In a run, a worker would inherit this thread's one core. */
  startIfDue(): void {
    const { pool } = this;
    if (pool === undefined || realMs() < this.startsAt) return;
    while (pool.left > 0) pool.start(pool.take());
  }

  async close(): Promise<void> {
    await this.pool?.close();
  }
}

/** @public The worker task. */
export const task: Task<Input, void> = {
  module: 'sim/shrink/threads.ts',
  async open({ subject: source, run, before, limits, table }) {
    const subject = await reopen(source);
    const options = { ...limits, verdicts: new Verdicts(table) };
    return async () => {
      await drive(minimizing({ ...run, subject }, before, options), settlerOf(subject));
    };
  },
};
