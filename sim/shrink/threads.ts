/** Shrinks a run by its events; a long shrink moves to worker threads and can be interrupted. */
import type { ShrinkProgress } from '../report/index.ts';
import { nodeKindOf } from '../scenario/index.ts';
import { sharedVerdicts, shrink, type ShrinkRequest, type Shrunk } from './steps/index.ts';
import { firstResult, type Jobs, type Task } from '../support/threads/index.ts';
import { shrinkRequestOf } from './request.ts';
import type { Failure } from '../play/index.ts';
import { reopen, sourceOf, type SubjectSource } from '../load/run/index.ts';
import { realMs } from '../support/io/index.ts';

export interface InThreads {
  readonly jobs: Jobs;
  /** Ends the shrink with the best run so far. */
  readonly signal?: AbortSignal | undefined;
  readonly onShrink?: ((progress: ShrinkProgress) => void) | undefined;
}

/** A failure to shrink by its events, and the limits of that. */
export interface EventShrink {
  readonly failure: Failure;
  readonly effort: Pick<ShrinkRequest, 'budget' | 'inVain' | 'isBrief' | 'skipsDetours'>;
  readonly isOutOfTime: () => boolean;
}

interface Input extends Omit<Failure, 'subject'> {
  readonly effort: EventShrink['effort'];
  readonly subject: SubjectSource;
  readonly verdicts: Int32Array;
  /** Shared; indexed by `Status`. */
  readonly status: Int32Array;
}

const Status = { interrupted: 0, length: 1, replays: 2 } as const;

/**
 * This thread cannot receive signals while it shrinks. After this time the shrink continues in
 * workers, which skip the candidates already rejected here. The timing does not affect the result.
 */
const HERE_MS = 1000;
/** A worker needs seconds to load programs or a class, and to repeat what was accepted here. */
const HERE_WITH_SLOW_TRIES_MS = 4000;

/** After an interruption, workers have this long to return their best result. */
const GRACE_MS = 500;

/** A run with more events than this goes straight to the workers. */
const LONGEST_HERE = 20_000;

/** Every thread holds the run and replays each accepted candidate, so more only add memory. */
const MOST_THREADS = 8;
const MOST_EVENTS_HELD = 1_000_000;

/** Null when the steps do not lead to the violation again. */
export async function shrinkInThreads(
  { failure, effort, isOutOfTime }: EventShrink,
  { jobs, signal, onShrink }: InThreads,
): Promise<Shrunk | null> {
  const { length } = failure.steps;
  const verdicts = sharedVerdicts();
  const request = { ...shrinkRequestOf(failure), ...effort, verdicts };
  const { leastAllowance, allowance } = nodeKindOf(failure.subject).budgets;
  const hasSlowTries = (leastAllowance ?? allowance) !== undefined;
  const until = realMs() + (hasSlowTries ? HERE_WITH_SLOW_TRIES_MS : HERE_MS);
  let isTooLong = false;
  const here = () => shrinkUntil(request, () => (isTooLong = realMs() > until) || isOutOfTime());
  const first = length > LONGEST_HERE ? undefined : here();
  if (first === null || first?.isMinimal === true) return first;
  if (first !== undefined && (!isTooLong || isOutOfTime())) return first;
  const status = new Int32Array(new SharedArrayBuffer(12));
  status[Status.length] = length;
  const giveUp = new AbortController();
  const timer = setInterval(() => {
    const [now, replays] = [Status.length, Status.replays].map((at) => Atomics.load(status, at));
    onShrink?.({ before: length, now: now ?? length, replays: replays ?? 0 });
    const isOver = signal?.aborted === true || isOutOfTime();
    if (!isOver || Atomics.exchange(status, Status.interrupted, 1) === 1) return;
    setTimeout(() => giveUp.abort(), GRACE_MS).unref();
  }, 100);
  try {
    const threads = Math.min(jobs.threads, MOST_THREADS, Math.ceil(MOST_EVENTS_HELD / length));
    const input = { ...failure, subject: sourceOf(failure.subject), effort, verdicts, status };
    const reply = await firstResult(task, input, threads, giveUp.signal);
    if (reply === null && giveUp.signal.aborted) return first ?? null;
    // If the workers failed, shrinking in this thread throws the original error.
    const last = reply === null ? shrinkUntil(request, isOutOfTime) : reply.result;
    // Workers that are interrupted early may have made less progress than this thread.
    return first !== undefined && first.events > (last?.events ?? 0) ? first : last;
  } finally {
    clearInterval(timer);
  }
}

/** Ignores `isOver` until the run has been reproduced once, so that there is a result. */
export function shrinkUntil(request: ShrinkRequest, isOver: () => boolean): Shrunk | null {
  let hasBegun = false;
  return shrink({
    ...request,
    interrupted: () => isOver() && hasBegun,
    onProgress(progress) {
      hasBegun = true;
      request.onProgress?.(progress);
    },
  });
}

/** @public The worker task. Every worker runs the whole shrink. */
export const task: Task<Input, Shrunk | null> = {
  module: 'sim/shrink/threads.ts',
  async open({ subject, effort, verdicts, status, ...run }) {
    const request: ShrinkRequest = {
      ...shrinkRequestOf({ ...run, subject: await reopen(subject) }),
      ...effort,
      verdicts,
      onProgress({ now, replays }) {
        if (replays < Atomics.load(status, Status.replays)) return;
        status.set([now, replays], Status.length);
      },
    };
    return () => shrinkUntil(request, () => Atomics.load(status, Status.interrupted) !== 0);
  },
};
