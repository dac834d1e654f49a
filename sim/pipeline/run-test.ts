/** A whole test, in its stages: find, shrink, explain, save, verdict. */
import { setAside } from '../engine/index.ts';
import { rememberChosen } from '../load/registry/index.ts';
import { nodeKindOf } from '../scenario/index.ts';
import type { Found } from '../search/index.ts';
import { during } from '../support/io/index.ts';
import { Confirmation } from './confirm/confirmation.ts';
import { failedRunOf } from './confirm/failed-run.ts';
import { retesting } from './confirm/retest.ts';
import { Deadline } from './deadline.ts';
import { examineFinally } from './explain/harm.ts';
import { failureOf } from './failure.ts';
import type { Failure } from '../play/index.ts';
import { passingRuns } from './find/budget.ts';
import { withFurtherFailures } from './find/distinct.ts';
import { shrinkFound, type FindOptions } from './find/find.ts';
import { searchFirst } from './find/first-search.ts';
import { followThrough, looksForHarm } from './find/follow-through.ts';
import type { SearchTotals } from './find/totals.ts';
import { regressionsFirst, type Findings } from './recheck/first.ts';
import { SHARE_OF_TEST } from './recheck/share.ts';
import { addStory, removeFound, removeLeftOver, saveFound } from './save/save-found.ts';
import type { FoundTrace } from './save/save-found.ts';
import { isShortRun, LateSave, LONG_SHRINK_MS } from './save/late-save.ts';
import { unfinished } from './save/place.ts';
import { saveFailures, standalone, throwWithFiles, withEvidence } from './save/test-files.ts';
import type { Explained } from './save/test-files.ts';
import type { ShrunkFailure } from '../shrink/index.ts';
import type { Target } from './target.ts';
import { testBudget, type Test, type TestListener, type TestResult } from './test.ts';
import { testVerdict } from './verdict/test-verdict.ts';

/** What all stages of a test share. */
interface Running {
  readonly test: Test;
  readonly listener: TestListener;
  readonly deadline: Deadline;
  readonly options: FindOptions;
  readonly confirmation: Confirmation;
  readonly provisional: FoundTrace[];
  readonly lateSaves: LateSave[];
}

export async function runTest(test: Test, listener: TestListener): Promise<TestResult> {
  const deadline = new Deadline(test.limit, test.options.signal, test.clock);
  const { subject: own } = test.target;
  if (nodeKindOf(own).runsPrograms === true) await rememberChosen(own.text, own.file);
  return retesting(test.target, listener.tell, (subject) =>
    runStages({ ...test, target: { ...test.target, subject } }, listener, deadline),
  );
}

async function runStages(
  test: Test,
  listener: TestListener,
  deadline: Deadline,
): Promise<TestResult> {
  const options = optionsOf(test, listener, deadline);
  const confirmation = new Confirmation(test.target.subject, {
    signal: options.signal,
    isOutOfTime: deadline.isOutOfTime,
    hasThreads: (options.jobs?.threads ?? 1) > 1,
    tell: listener.tell,
  });
  const running: Running = {
    test,
    listener,
    deadline,
    options,
    confirmation,
    provisional: [],
    lateSaves: [],
  };
  const { totals, failures: shrunk } = await keptOrNew(test.target, running)
    .catch((error: unknown) => {
      // No report follows, so this is the last chance to save what was found.
      for (const late of running.lateSaves) late.start();
      throw error;
    })
    .finally(() => Promise.all(running.lateSaves.map((late) => late.end())))
    .catch((error: unknown) => throwWithFiles(error, test));
  const reached = deadline.isOutOfTime() ? test.limit : null;
  const explained = await during('explaining the failure', () => explain(shrunk, running));
  const testRuns = passingRuns(testBudget(test), totals);
  const sized = explained.map((one) => ({ ...one, testRuns }));
  const failures = await during('writing the report', () => saveFailures(sized, test));
  const saved = failures.flatMap(({ paths }) => paths?.trace ?? []);
  if (saved.length > 0)
    running.provisional.filter(({ path }) => !saved.includes(path)).forEach(removeFound);
  // After a signal, the saved failure is itself unfinished.
  if (saved.length > 0 && running.lateSaves.length > 0 && options.signal?.aborted !== true)
    removeLeftOver(test.placeOf(shrunk[0]?.found?.run ?? 0));
  const bare = testVerdict(test, totals, failures);
  const verdict = await withEvidence(bare, totals, test, deadline);
  return { verdict, totals, failures, reached };
}

/** The failures of the test's regression files, or else new ones. */
function keptOrNew(target: Target, running: Running): Promise<Findings> {
  const { test, listener, options } = running;
  const regressions = {
    folder: test.options.regressions,
    tell: listener.tell,
    isShareOver: shareOfTime(running),
    confirm: (failure: Failure) => confirm(failure, running),
    announce: (failure: Failure) => announce({ failure, run: 0, next: 'shrinking' }, running),
  };
  return regressionsFirst(target, { ...options, regressions }, () =>
    findAndShrink(target, running),
  );
}

/** If only time limits the search: whether the regression files have had their share of it. */
function shareOfTime({ test, deadline }: Running): (() => boolean) | undefined {
  const { runs, work } = testBudget(test);
  if (Math.min(runs, work) < Infinity) return undefined;
  const shareMs = ((test.limit?.searchMs ?? Infinity) * SHARE_OF_TEST) / (1 + SHARE_OF_TEST);
  return () => deadline.spentMs() >= shareMs;
}

async function findAndShrink(target: Target, running: Running): Promise<Findings> {
  const { test, deadline, options, confirmation } = running;
  const totals = await searchFirst(target, running);
  if (totals.found === null) return { totals, failures: [] };

  await confirm(failureOf(target.subject, totals.found), running);
  await announceWarning(target, totals.found, running);
  const harm = await followThrough(target, totals.found, options);
  const failure = failureOf(harm.target.subject, harm.found);
  if (harm.found !== totals.found) await confirm(failure, running);
  const isCostly = isCostlyToShrink(failure, totals);
  await announce({ failure, run: harm.found.run, next: 'shrinking', isCostly }, running);

  const first = await during('shrinking', () => shrinkFound(harm, totals, options));
  // A shrink can turn a real failure into one that only `Math` causes.
  await confirm(first.failure, running);
  const further = { ...options, deadline, confirmation, maxFailures: test.options.maxFailures };
  const failures = await withFurtherFailures(first, target, totals, further);
  announceReplacement(failures[0] ?? first, running);
  return { totals, failures };
}

function confirm(failure: Failure, { confirmation, options }: Running): Promise<void> {
  return confirmation.confirm(failedRunOf(failure, options.signal));
}

/** A further failure may take the place of the one whose run `announce` has named. */
function announceReplacement({ found, failure }: ShrunkFailure, { listener }: Running): void {
  if (found?.runsMade === undefined) return;
  const { invariant } = failure.violation;
  listener.tell(`Run ${found.runsMade} violates ${invariant}; the report tells this run instead`);
}

async function explain(
  failures: readonly ShrunkFailure[],
  { test, deadline }: Running,
): Promise<Explained[]> {
  const explained: Explained[] = [];
  for (const one of failures) {
    const asFound = () => (one.found ? failureOf(test.target.subject, one.found) : one.failure);
    const examined = await examineFinally(one, asFound, deadline.isOver).catch(setAside);
    explained.push({ ...one, examined });
  }
  return explained;
}

function optionsOf(test: Test, listener: TestListener, { isOutOfTime }: Deadline): FindOptions {
  const { signal, jobs: threads, shrinkAttempts = 1 } = test.options;
  const jobs = threads === undefined ? test.defaultJobs : { threads, isLazy: false };
  return {
    ...listener,
    ...testBudget(test),
    ...(jobs && { jobs }),
    ...(signal && { signal }),
    attempts: shrinkAttempts,
    triesShorterRun: true,
    isOutOfTime,
    shrink: { isOutOfTime, onShrink: listener.onShrink },
  };
}

/** Each planned request before the violation may take the shrink another run. */
function isCostlyToShrink({ subject, seed, violation }: Failure, totals: SearchTotals): boolean {
  const { requests, budgets } = nodeKindOf(subject);
  const made = requests?.of(subject.scenario, seed).filter(({ at }) => at <= violation.at) ?? [];
  const workOfRun = totals.work / totals.runs;
  return workOfRun * (1 + made.length) > (budgets.costlyRun ?? Infinity);
}

interface Announcement {
  readonly failure: Failure;
  readonly run: number;
  readonly next: 'shrinking' | 'looking for the harm after';
  readonly isCostly?: boolean;
}

/** Names a failure as it was found, and saves it unless its report is likely to come soon. */
async function announce(found: Announcement, running: Running): Promise<void> {
  const { test, listener, deadline } = running;
  const { failure, run, next, isCostly = false } = found;
  const violates = `Run ${run + 1} violates ${failure.violation.invariant}`;
  // The report follows at once.
  if (deadline.isOver() || deadline.isOutOfTime()) return listener.tell(violates);
  const isWanted = isCostly || test.style.isVerbose === true || deadline.isWithin(LONG_SHRINK_MS);
  if (isWanted || !isShortRun(failure))
    return saveUnshrunk(found, running, (path) =>
      listener.tell(`${violates}; ${next} ${path ?? 'it'}`),
    );
  const tellLate = (path?: string): void => {
    if (path !== undefined) listener.tell(`Saved the run as it was found: ${path}`);
  };
  const save = (): Promise<void> => saveUnshrunk(found, running, tellLate);
  running.lateSaves.push(new LateSave(save, test.options.signal));
  listener.tell(`${violates}; ${next} it`);
}

/** The user may not wait for the report. `tell` gets the path, if the run could be saved. */
async function saveUnshrunk(
  { failure, run, isCostly = false }: Announcement,
  { test, listener, deadline, provisional }: Running,
  tell: (path?: string) => void,
): Promise<void> {
  const place = unfinished(test.placeOf(run));
  const whole = await standalone(failure, place, test);
  const trace = deadline.reserving(() => saveFound(whole, place));
  if (trace !== null) provisional.push(trace);
  tell(trace?.path);
  const { violation } = failure;
  listener.onFound?.({ violation, isCostly, tellStory: () => trace && addStory(whole, trace) });
}

/** Only programs take long to get from an early warning to its harm. */
async function announceWarning({ subject }: Target, found: Found, running: Running): Promise<void> {
  const { listener, deadline } = running;
  if (nodeKindOf(subject).runsPrograms !== true || listener.onFound === undefined) return;
  if (deadline.isOver() || deadline.isOutOfTime() || !looksForHarm(subject, found)) return;
  const failure = failureOf(subject, found);
  await announce({ failure, run: found.run, next: 'looking for the harm after' }, running);
}
