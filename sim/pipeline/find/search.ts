/** Runs the parts of a search, on several threads if asked, until a run fails. */
import { warningIdsIn, type Violation, type World } from '../../engine/index.ts';
import { drive, RunError, UsageError } from '../../support/io/index.ts';
import { addTally, type Tally } from '../../evidence/index.ts';
import {
  reopen,
  settlerOf,
  sourceOf,
  type Subject,
  type SubjectSource,
} from '../../load/run/index.ts';
import { nodeKindOf } from '../../scenario/index.ts';
import { BATCH, runBatch, SHAPE_CYCLE } from '../../search/index.ts';
import type { Found, IsWanted, Probe, Search } from '../../search/index.ts';
import { inOrder, type Jobs, type Perform, type Task } from '../../support/threads/index.ts';
import { isRepeatOf, type SeenFailure } from './grouping.ts';
import { endsSearch, firstLimit, isLimit, limitedRun, MOST_LIMITED_RUNS } from './limited-runs.ts';
import type { LimitedRun } from './limited-runs.ts';
import { assertListed } from '../verdict/listed.ts';
import { countParts, partAt, type Division } from './thread-parts.ts';
import { SearchTotals, type PartResult } from './totals.ts';
import { withChosenSeeds } from './run-seeds.ts';
import { withAttacks } from './search-harm.ts';
import { searchFor, type Target } from '../target.ts';

export interface SearchOptions {
  /** The search ends before the run with this number. May be Infinity. */
  readonly runs: number;
  /** It also ends with the batch in which it reaches this work; see `Search.batchWork`. */
  readonly work?: number;
  /** The number of the first run; default 0. */
  readonly from?: number;
  /** Default: this thread only. Other threads load the scenario from its text. */
  readonly jobs?: Jobs;
  readonly signal?: AbortSignal;
  /** Whether the time for the search is used up. The first run is completed regardless. */
  readonly isOutOfTime?: () => boolean;
  /** Called after each part: a batch, or one run of programs if there are several threads. */
  readonly onProgress?: (totals: SearchTotals) => void;
  /** Called after `onProgress`. The search waits for it. */
  readonly afterPart?: (totals: SearchTotals) => Promise<void>;
  /** Called within and after the runs in this thread, with the number of the run. */
  readonly onWorld?: (world: World, run: number) => void;
  /** Called when a worker dies. `part` names its runs, which this thread repeats. */
  readonly onDeath?: (why: string, part: string | null) => void;
  /** Called for each run in this thread. Returns whether its violation ends the search. */
  readonly isWanted?: IsWanted;
  /** A run that repeats one of these does not end the search, in any thread. */
  readonly seen?: readonly SeenFailure[];
  /** Its early warnings, which the target skips, aim attacks in this thread. */
  readonly aimedBy?: Subject | undefined;
  /** More probes for the runs in this thread. */
  readonly probes?: readonly Probe[];
  /** Without this, a search that finds nothing throws the error of its first run at a limit. */
  readonly returnsAtLimit?: boolean;
}

/** Whether the search may end with the runs that it has finished so far. */
export type IsEnough = (soFar: () => SearchTotals) => boolean;

interface Input extends Omit<Target, 'subject'>, Division {
  readonly subject: SubjectSource;
  readonly work: number;
  readonly seen: readonly SeenFailure[];
}

const oneThread: Jobs = { threads: 1, isLazy: true };

function wholeSearch(target: Target, aimedBy?: Subject): Search {
  return withAttacks(target, withChosenSeeds(target, searchFor(target)), aimedBy);
}

/** The result's `found` is the lowest-numbered failing run, for any number of threads. */
export async function search(
  target: Target,
  options: SearchOptions,
  isEnough?: IsEnough,
): Promise<SearchTotals> {
  const { runs, jobs = oneThread, signal, isOutOfTime, probes = [] } = options;
  const { work = Infinity, seen = [] } = options;
  const isByRun = jobs.threads > 1 && nodeKindOf(target.subject).runsPrograms === true;
  const subject = sourceOf(target.subject);
  const input: Input = {
    ...target,
    subject,
    from: options.from ?? 0,
    to: runs,
    isByRun,
    work,
    seen,
  };
  const own = wholeSearch(target, options.aimedBy);
  const totals = new SearchTotals();
  let ofBatch: Readonly<Tally> = {};
  const soFar = (): SearchTotals => {
    const all = new SearchTotals();
    all.runs = totals.runs + (ofBatch.runs ?? 0);
    for (const tally of [totals.tally, ofBatch]) addTally(all.tally, tally);
    return all;
  };
  const isOver = (hasRun = true) =>
    signal?.aborted === true ||
    (hasRun && (isOutOfTime?.() === true || isEnough?.(soFar) === true));
  const withProbes = { ...own, probes: [...(own.probes ?? []), ...probes] };
  let firstFailing = Infinity;
  const parts = inOrder(task, input, {
    count: countParts(input),
    jobs,
    perform: partRunner(withProbes, input, {
      ...options,
      mustStop: (run) => run > firstFailing || isOver(run > input.from),
      settle: settlerOf(target.subject),
      skipsLimits: true,
      onTally(tally) {
        // With several threads, a part counts only once those before it have ended.
        if (jobs.threads === 1) ofBatch = tally;
      },
    }),
    isOver,
    isLast({ found }) {
      firstFailing = Math.min(firstFailing, found?.run ?? Infinity);
      return found !== null;
    },
    onDeath(why, index) {
      const { from, to } = partAt(index ?? 0, input);
      const which = to - from > 1 ? `runs ${from} to ${to - 1}` : `run ${from}`;
      options.onDeath?.(why, index === null ? null : `${which} of seed ${target.seed}`);
    },
  });
  let workOfBatch = 0;
  for await (const part of parts) {
    totals.take(part);
    ofBatch = {};
    options.onProgress?.(totals);
    await options.afterPart?.(totals);
    // The work must end the search at the same run as if one thread had made the whole batch.
    const runsOfBatch = totals.runs % BATCH;
    workOfBatch = runsOfBatch === 0 ? 0 : workOfBatch + (part.work ?? 0);
    const hasBatchEnded = runsOfBatch === 0 || (workOfBatch >= work && runsOfBatch >= SHAPE_CYCLE);
    const isSpent = totals.work >= work || totals.limited.length >= MOST_LIMITED_RUNS;
    const hasGivenUp = endsSearch(totals.limited, input.from);
    if (totals.found !== null || hasGivenUp || (hasBatchEnded && isSpent)) break;
  }
  if (totals.found !== null) {
    const { world } = target.subject.prepare(target.seed);
    assertListed(totals.found.violation, world, own.scope.checksProgress);
  } else if (options.returnsAtLimit !== true) {
    const limit = firstLimit(totals.limited, totals.runs);
    if (limit !== null) throw limit.error;
  }
  return totals;
}

/** Performs one run of a search again. Null if it has no wanted violation. */
export async function repeatRun(
  target: Target,
  run: number,
  isWanted: (violation: Violation | null) => boolean,
  isOver: () => boolean,
): Promise<Found | null> {
  const playing = runBatch(wholeSearch(target), run, run + 1, (_, violation) =>
    isWanted(violation),
  );
  return (await drive({ next: () => playing.next(!isOver()) }, settlerOf(target.subject))).found;
}

/** @public The worker task. */
export const task: Task<Input, PartResult> = {
  module: 'sim/pipeline/find/search.ts',
  async open(input) {
    const target = { ...input, subject: await reopen(input.subject) };
    const settle = settlerOf(target.subject);
    return partRunner(wholeSearch(target), input, { settle });
  },
};

interface Hooks extends Pick<SearchOptions, 'isWanted' | 'onWorld'> {
  /** Whether to abandon the run with this number. */
  readonly mustStop?: (run: number) => boolean;
  /** Gets the tally of the current part after each run. */
  readonly onTally?: (tally: Readonly<Tally>) => void;
  readonly settle: () => Promise<void> | null;
  /** A worker cannot pass on an error, so it throws, and the main thread repeats its part. */
  readonly skipsLimits?: boolean;
}

function partRunner(search: Search, input: Input, hooks: Hooks): Perform<PartResult> {
  const { mustStop = () => false, isWanted = () => true, settle, skipsLimits } = hooks;
  const { onWorld, onTally } = hooks;
  let next = 0;
  let warnedIn = new Map<string, number>();
  let limited: LimitedRun[] = [];
  let latest: [world: World, run: number] | undefined;
  const watched: Search = {
    ...search,
    batchWork: input.work,
    makeWorld(...given) {
      latest = [search.makeWorld(...given), next];
      return latest[0];
    },
    count(world, tally) {
      latest = [world, next - 1];
      search.count?.(world, tally);
      onTally?.(tally);
      for (const id of warningIdsIn(world)) if (!warnedIn.has(id)) warnedIn.set(id, next - 1);
    },
    skipsRun(error, run) {
      if (skipsLimits !== true || !isLimit(error)) return false;
      limited.push(limitedRun(run, errorOfRun(error, run, search, input)));
      latest = undefined;
      afterRun(run, null);
      return true;
    },
  };
  const afterRun: IsWanted = (run, violation, timeline) => {
    next = run + 1;
    if (!isWanted(run, violation, timeline) || violation === null) return false;
    return !input.seen.some((one) => isRepeatOf(one, violation, timeline));
  };
  const between = (): Promise<void> | null => {
    if (latest !== undefined) onWorld?.(...latest);
    return settle();
  };
  return async (index, tick) => {
    const { from, to } = partAt(index, input);
    next = from;
    warnedIn = new Map();
    limited = [];
    // After an interruption, this thread receives the parts that workers did not finish.
    const end = index > 0 && mustStop(from) ? from : to;
    const playing = runBatch(watched, from, end, afterRun);
    const goesOn = (): boolean => !mustStop(next) && !endsSearch(limited, input.from);
    try {
      const part = await drive({ next: () => playing.next(goesOn()) }, between, tick);
      await between();
      return { ...part, warnedIn, limited };
    } catch (error) {
      if (error instanceof UsageError) throw error;
      throw errorOfRun(error, next, search, input);
    }
  };
}

function errorOfRun(error: unknown, run: number, search: Search, input: Input): RunError {
  const { subject, seed, hasConsecutiveSeeds } = input;
  const own = String(search.runSeedOf?.(run));
  if (hasConsecutiveSeeds) return new RunError(error, `seed ${own}`, { seed: own });
  return new RunError(error, `${subject.file}, seed ${seed}, run ${run + 1}`, { seed });
}
