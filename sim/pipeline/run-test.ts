/** A whole test: tries the kept failures, searches, shrinks, saves, and decides the verdict. */
import { aside, type Violation } from '../engine/index.ts';
import type { Tally } from '../evidence/index.ts';
import type { Subject } from '../load/run/index.ts';
import type { Reason } from '../reasons/index.ts';
import type { StoryData } from '../report/story/index.ts';
import { nodeKindOf } from '../scenario/index.ts';
import { during, realMs, RunError, type Style } from '../support/io/index.ts';
import type { Jobs } from '../support/threads/index.ts';
import { budgetOf, cutOf, passingMs, type SearchBudget, type TimeLimit } from './find/budget.ts';
import { findDistinct } from './find/distinct.ts';
import { failureOf, type Failure } from './failure.ts';
import type { FindOptions } from './find/find.ts';
import { examineFinally } from './explain/harm.ts';
import { withLog } from './save/inconclusive-log.ts';
import type { TestOptions } from './options.ts';
import { addStory, recordFound, saveFound } from './save/save-found.ts';
import { stemOf, type Place } from './save/place.ts';
import { save, throwWithTrace, type SavedFailure } from './save/save.ts';
import type { MinimizeOptions, ShrunkFailure } from './shrink/minimize.ts';
import type { Target } from './target.ts';
import type { SearchTotals } from './find/totals.ts';
import { searchVerdict, type Verdict } from './verdict/verdict.ts';
import {
  saveWarning,
  warningIdsOf,
  warningInSearch,
  withWarningRuns,
} from './save/warning-runs.ts';
import type { WarningRun } from './save/warning-runs.ts';

export interface Test {
  /** Its subject has been through `withOptions`. */
  readonly target: Target;
  readonly options: TestOptions;
  /** What the entry point does without the options `runs` and `jobs`. */
  readonly defaultBudget?: SearchBudget;
  readonly defaultJobs?: Jobs;
  /** It comes from the option `time`, or from the timeout of a test runner. */
  readonly limit: TimeLimit | null;
  /** Milliseconds of real time. Default: `realMs`. */
  readonly clock?: () => number;
  /** Where the files of this run go. A further failure with the same place gets a number. */
  placeOf(run: number): Place;
  readonly style: Style;
  /** Adds what a saved scenario needs to run without the test, such as a copy of its rules. */
  standalone?(subject: Subject, place: Place): Promise<Subject>;
  /** The subject without defaults that the user did not ask for, which are therefore no gaps. */
  readonly asked?: Subject;
  /** Reasons against a pass that only the entry point can know. */
  reasonsIn?(tally: Readonly<Tally>): readonly Reason[];
}

/** How an entry point follows the progress of a test. */
export interface TestListener
  extends
    Pick<FindOptions, 'onProgress' | 'onWorld' | 'onDeath' | 'onSearched' | 'probes'>,
    Pick<MinimizeOptions, 'onShrink'> {
  /** Gets a line about each regression file, and about the failure that is being shrunk. */
  tell(line: string): void;
  /** Called after each run in this thread. */
  onRun?(run: number): void;
  /** Gets the first failure as it was found. Its story costs one more run. */
  readonly onStory?: ((violation: Violation, story: StoryData | null) => void) | undefined;
  /** Called before the shrink begins. */
  onFound?(): void;
  /** Gets the first failure when it is shrunk, if a slow search for further ones follows. */
  onShrunk?(saved: SavedFailure): void;
  /** Called when searching and shrinking have ended, even by an error, before files are written. */
  onEnd?(): void;
}

export interface TestResult {
  readonly verdict: Verdict;
  readonly totals: SearchTotals;
  /** The distinct failures, the most important first. */
  readonly failures: readonly SavedFailure[];
  /** The time limit, if it was reached. */
  readonly reached: TimeLimit | null;
}

/** A test that has shrunk its first failure within this time will soon have its whole report. */
const QUICK_MS = 3000;

/** How long after the search's time limit runs may still be repeated for a report. */
const GRACE_MS = { flag: 10_000, option: 3000, timeout: 300, assumed: 300 };

/** `time` without `runs` asks for as many runs as fit. */
export function testBudget({
  options: { runs, time, requireAllRuns },
  defaultBudget,
}: Pick<Test, 'options' | 'defaultBudget'>): SearchBudget {
  return budgetOf(runs, time !== undefined && requireAllRuns !== true, defaultBudget);
}

export async function runTest(test: Test, listener: TestListener): Promise<TestResult> {
  const { target, options, limit, clock = realMs } = test;
  const { signal, jobs: threads, shrinkAttempts = 1, maxFailures, requireAllRuns } = options;
  const { onShrink } = listener;
  const budget = testBudget(test);
  const jobs = threads === undefined ? test.defaultJobs : { threads, isLazy: false };
  const searchMs = limit?.searchMs ?? Infinity;
  const began = clock();
  /** Saving the report repeats the failing run, so the shrink leaves time for that. */
  let reserveMs = 0;
  const isOutOfTime = (): boolean => clock() - began >= searchMs - reserveMs;
  const lastMs = searchMs + (limit === null ? 0 : GRACE_MS[limit.kind]);
  const isOver = (): boolean => signal?.aborted === true || clock() - began >= lastMs;
  const asked = { ...target, subject: test.asked ?? target.subject };
  let hasEnough = false;
  const wouldPass = (totals: SearchTotals): boolean => {
    const cut = cutOf(totals, budget, limit, clock() - began);
    const reasons = test.reasonsIn?.(totals.tally) ?? [];
    const searched = { totals, saved: null, cut, limit, requireAllRuns, reasons };
    return totals.runs > 0 && searchVerdict(asked, searched).outcome === 'passed';
  };
  const announce = async (found: Failure, run: number, next: string): Promise<void> => {
    const violates = `Run ${run + 1} violates ${found.violation.invariant}`;
    // The report follows at once.
    if (signal?.aborted === true || isOutOfTime()) return listener.tell(violates);
    const place = test.placeOf(run);
    const failure = await standalone(found, place, test);
    const since = clock();
    const trace = saveFound(failure, place);
    reserveMs = clock() - since;
    listener.tell(`${violates}; ${next} ${trace?.path ?? 'it'}`);
    listener.onStory?.(failure.violation, trace && addStory(failure, trace));
  };
  const savedEarly = new Map<ShrunkFailure, SavedFailure>();
  const { totals, failures: shrunk } = await findDistinct(target, {
    ...listener,
    ...budget,
    ...(jobs && { jobs }),
    ...(signal && { signal }),
    attempts: shrinkAttempts,
    maxFailures,
    regressions: { folder: options.regressions, tell: (line) => listener.tell(line) },
    isOutOfTime,
    isEnough(soFar) {
      hasEnough ||= limit !== null && clock() - began >= passingMs(limit) && wouldPass(soFar());
      return hasEnough;
    },
    shrink: { isOutOfTime, until: realMs() + searchMs, ...(onShrink && { onShrink }) },
    isWanted(run) {
      listener.onRun?.(run);
      return true;
    },
    async onWarning(failure, run) {
      // The runs of a protocol reach the harm within moments.
      const isSlow = nodeKindOf(target.subject).runsPrograms === true;
      if (isSlow && listener.onStory) await announce(failure, run, 'looking for the harm after');
    },
    async onFound(failure, run) {
      await announce(failure, run, 'shrinking');
      listener.onFound?.();
    },
    async onShrunk(first) {
      if (listener.onShrunk === undefined || clock() - began < QUICK_MS) return;
      const saved = await saveOne(first, test.placeOf(first.found?.run ?? 0), test, isOver);
      savedEarly.set(first, saved);
      listener.onShrunk(saved);
    },
  })
    .finally(() => listener.onEnd?.())
    .catch((error: unknown) =>
      throwWithTrace(error, target, test.placeOf(runOf(error, target)), test.style),
    );
  const spentMs = clock() - began;
  const cut = hasEnough || spentMs >= searchMs ? cutOf(totals, budget, limit, spentMs) : null;
  const reached = isOutOfTime() ? limit : null;
  const failures = await saveAll(shrunk, savedEarly, test, isOver);
  const [saved = null, ...others] = failures;
  const reasons = saved === null ? (test.reasonsIn?.(totals.tally) ?? []) : [];
  const isInterrupted = signal?.aborted === true;
  const verdict = searchVerdict(asked, {
    totals,
    saved,
    others,
    cut,
    limit,
    requireAllRuns,
    reasons,
    isInterrupted,
  });
  const logged = isOver() ? verdict : await withLog(verdict, target, test.placeOf(0), test.style);
  return { verdict: await saveWarnings(logged, totals, test, isOver), totals, failures, reached };
}

async function saveWarnings(
  verdict: Verdict,
  { warnedIn }: SearchTotals,
  test: Test,
  isOver: () => boolean,
): Promise<Verdict> {
  const saved = new Map<string, WarningRun | null>();
  for (const id of warningIdsOf(verdict)) {
    const run = warnedIn.get(id);
    if (run === undefined) continue;
    const found = await during(`repeating run ${run + 1} for its warning`, () =>
      warningInSearch(test.target, id, run, isOver),
    );
    if (found === null) continue;
    const place = test.placeOf(run);
    const failure = await standalone(found, place, test);
    saved.set(id, saveWarning(recordFound(failure), failure.subject, { place, style: test.style }));
  }
  return withWarningRuns(verdict, (id) => saved.get(id) ?? null);
}

/** The number of the run that threw, or 0 if its seed does not tell. */
function runOf(error: unknown, { seed, hasConsecutiveSeeds }: Target): number {
  if (!(error instanceof RunError) || hasConsecutiveSeeds !== true) return 0;
  return Number(error.data.seed ?? seed) - Number(seed);
}

async function saveAll(
  all: readonly ShrunkFailure[],
  savedEarly: ReadonlyMap<ShrunkFailure, SavedFailure>,
  test: Test,
  isOver: () => boolean,
): Promise<SavedFailure[]> {
  const failures: SavedFailure[] = [];
  const stems = new Set<string>();
  for (const one of all) {
    const wanted = test.placeOf(one.found?.run ?? 0);
    const stem = stemOf(wanted);
    const numbered = { name: '', out: `${stem}.${failures.length + 1}.msgpack` };
    const place = stems.has(stem) ? numbered : wanted;
    stems.add(stem);
    // A failure that is no longer the first gets other files.
    const saved = failures.length === 0 ? savedEarly.get(one) : undefined;
    failures.push(saved ?? (await saveOne(one, place, test, isOver)));
  }
  return failures;
}

async function saveOne(
  one: ShrunkFailure,
  place: Place,
  test: Test,
  isOver: () => boolean,
): Promise<SavedFailure> {
  const failure = await standalone(one.failure, place, test);
  const anyOrder = one.anyOrder && {
    ...one.anyOrder,
    failure: await standalone(one.anyOrder.failure, place, test),
  };
  const asFound = () => (one.found ? failureOf(test.target.subject, one.found) : failure);
  const examined = await aside(() => examineFinally({ ...one, failure }, asFound, isOver));
  const whole = { ...one, failure, examined, ...(anyOrder && { anyOrder }) };
  return save(whole, test.target.subject, place, test.style);
}

async function standalone(failure: Failure, place: Place, test: Test): Promise<Failure> {
  const subject = await test.standalone?.(failure.subject, place);
  return subject === undefined ? failure : { ...failure, subject };
}
