/** Shrinks a run so that somebody who waits sees how far it is, and may end it. */
import { shrinkRequestOf, type Catch } from '../../property/index.ts';
import { sharedVerdicts, shrink, type Shrunk } from '../../shrink/index.ts';
import { count } from '../../story/index.ts';
import { firstResult, type Jobs, type Task } from '../../threads/index.ts';
import { reopen, sourceOf, type SubjectSource } from '../input/index.ts';
import { number, type LiveLine } from '../terminal/index.ts';

export interface Shrinking {
  readonly jobs: Jobs;
  readonly line: LiveLine;
  /** Called with what ends the shrink early with the best so far. */
  readonly onStart: (interrupt: () => void) => void;
}

interface Input extends Omit<Catch, 'subject'> {
  readonly subject: SubjectSource;
  readonly verdicts: Int32Array;
  /** Shared; indexed by `Status`. */
  readonly status: Int32Array;
}

const Status = { interrupted: 0, length: 1, replays: 2 } as const;

/**
 * Events that candidates may perform in this thread, during which nobody is heard: some seconds.
 * Longer shrinks go on in workers, which skip the candidates that have failed here.
 */
const HERE = 400_000;

/** A longer run would not get far here. */
const LONGEST_HERE = 20_000;

/** Every thread holds the run and repeats each accepted candidate: more would add only memory. */
const MOST_THREADS = 8;
const MOST_EVENTS_HELD = 1_000_000;

/** Null when the steps do not lead to the violation again. */
export async function shrinkCatch(
  caught: Catch,
  { jobs, line, onStart }: Shrinking,
): Promise<Shrunk | null> {
  const { length } = caught.steps;
  const verdicts = sharedVerdicts();
  const request = { ...shrinkRequestOf(caught), verdicts };
  const first = length > LONGEST_HERE ? undefined : shrink({ ...request, budget: HERE });
  if (first === null || first?.isMinimal === true) return first;
  const status = new Int32Array(new SharedArrayBuffer(12));
  status[Status.length] = length;
  onStart(() => Atomics.store(status, Status.interrupted, 1));
  const progress = () =>
    `shrinking: ${count(length, 'event')} → ${Atomics.load(status, Status.length)}  ` +
    `${number(Atomics.load(status, Status.replays))} tries`;
  const timer = setInterval(() => line.show(progress), 100);
  try {
    const threads = Math.min(jobs.threads, MOST_THREADS, Math.ceil(MOST_EVENTS_HELD / length));
    const input = { ...caught, subject: sourceOf(caught.subject), verdicts, status };
    const reply = await firstResult(task, input, threads);
    // Whatever made the workers fail shows here as it is.
    const last = reply === null ? shrink(request) : reply.result;
    // Workers that are interrupted early have not come as far as this thread.
    return first !== undefined && first.events > (last?.events ?? 0) ? first : last;
  } finally {
    clearInterval(timer);
    line.clear();
  }
}

/** @public Every part is the whole shrink. */
export const task: Task<Input, Shrunk | null> = {
  module: 'sim/cli/searching/shrinking.ts',
  async open({ subject, verdicts, status, ...run }) {
    const request = shrinkRequestOf({ ...run, subject: await reopen(subject) });
    let hasBegun = false;
    return () =>
      shrink({
        ...request,
        verdicts,
        // Before the run has been repeated once there is no best to keep.
        interrupted: () => hasBegun && Atomics.load(status, Status.interrupted) !== 0,
        onProgress({ now, replays }) {
          hasBegun = true;
          if (replays < Atomics.load(status, Status.replays)) return;
          status.set([now, replays], Status.length);
        },
      });
  },
};
