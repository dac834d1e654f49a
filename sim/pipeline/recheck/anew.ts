/** A new search for past failures. After a change of the code, nearby runs prove little. */
import type { Violation } from '../../engine/index.ts';
import { PROGRESS } from '../../progress/index.ts';
import { areEndedByKnown, judgedIn, type Tally } from '../../evidence/index.ts';
import type { Subject } from '../../load/run/index.ts';
import { todaysStrategy } from '../../scenario/index.ts';
import { defaultPortfolio, type IsWanted } from '../../search/index.ts';
import { Activity } from '../../support/io/index.ts';
import { failureOf } from '../failure.ts';
import type { Failure } from '../../play/index.ts';
import { goingPast, warningsIn } from '../find/early-warnings.ts';
import { search, type SearchOptions } from '../find/search.ts';
import { randomStrategies, strategiesWithinModel } from '../find/strategies.ts';
import { unsearchable, type Target } from '../target.ts';
import type { SearchTotals } from '../find/totals.ts';
import { isSameFailure, type PastFailure } from './known.ts';

/** An equal search with k times the runs of the first misses the failure once in k + 1 cases. */
const TIMES = 6;
/** Even a rare failure is sometimes found in the first few runs. */
const LEAST_RUNS = 100;

export interface AnewOptions extends Pick<SearchOptions, 'jobs'> {
  readonly isOver?: (() => boolean) | undefined;
  /** Default: as many as it takes to find the failure again. */
  readonly mostRuns?: number;
  /** For costly runs, it lowers the least number of runs. */
  readonly affordableRuns?: number;
  /** The strategy to which the test limits its search. */
  readonly strategy?: string | undefined;
  /** Without it, any failure ends the search, since the test fails whatever follows. */
  readonly goesPastOthers?: boolean;
}

export interface Searched {
  /** One of the past failures, or another one. */
  readonly failure: Failure | null;
  readonly runs: number;
  readonly work: number;
  readonly isCut: boolean;
  /** The invariants to which some run gave something to check. */
  readonly tested: ReadonlySet<string>;
}

const runsFor = (past: PastFailure, affordableRuns = Infinity): number =>
  Math.max(Math.min(LEAST_RUNS, affordableRuns), TIMES * (past.search?.runs ?? 0));

/** One search for all these failures of a test. Null if the test cannot be searched. */
export async function searchAnew(
  test: Subject,
  sought: readonly PastFailure[],
  options: AnewOptions,
): Promise<Searched | null> {
  const { isOver = (): boolean => false, mostRuns = Infinity, jobs } = options;
  const seed = `anew/${sought[0]?.seed}`;
  if (unsearchable(test, seed).length > 0) return null;
  const warnings = warningsIn(test).filter((id) => sought.every((one) => one.invariant !== id));
  const pastWarnings = warnings.length === 0 ? null : goingPast(test, warnings);
  let subject = test;
  const isSought = (violation: Violation | null): boolean =>
    violation !== null && sought.some((one) => isSameFailure(one, violation));
  const strategies = options.strategy ? [options.strategy] : strategiesFor(test, sought);
  const isPickedStrategy =
    !options.strategy && sought.every(({ invariant }) => invariant !== PROGRESS);
  const needed = Math.max(...sought.map((one) => runsFor(one, options.affordableRuns)));
  const wanted = Math.min(needed, mostRuns);
  let runs = 0;
  let work = 0;
  let other: Failure | null = null;
  const tested = new Set<string>();
  for (const [i, strategy] of strategies.entries()) {
    if (runs >= wanted || isOver()) break;
    let target = { subject, seed: `${seed}/${i}`, strategy, isPickedStrategy };
    const limits = {
      runs: Math.ceil((wanted - runs) / (strategies.length - i)),
      isOutOfTime: isOver,
    };
    const progress = { done: runs, wanted };
    let totals = await countedSearch(target, { ...limits, ...(jobs && { jobs }) }, progress);
    // An early warning fails the test too, but it may only precede the past failure.
    if (pastWarnings && totals.found && warnings.includes(totals.found.violation.invariant)) {
      other ??= failureOf(subject, totals.found);
      subject = pastWarnings;
      target = { ...target, subject };
      totals = await countedSearch(target, { ...limits, ...(jobs && { jobs }) }, progress);
    }
    if (options.goesPastOthers && totals.found !== null && !isSought(totals.found.violation)) {
      other ??= failureOf(subject, totals.found);
      // Only this thread can tell the failures apart.
      const isWanted: IsWanted = (_, found) => isSought(found);
      totals = await countedSearch(target, { ...limits, isWanted }, progress);
    }
    runs += totals.runs;
    work += totals.work;
    for (const id of testedIn(totals.tally, subject)) tested.add(id);
    if (totals.found !== null)
      return { failure: failureOf(subject, totals.found), runs, work, isCut: false, tested };
  }
  return { failure: other, runs, work, isCut: runs < wanted, tested };
}

/** Shows the number of the current run. `done` runs came before this search. */
function countedSearch(
  target: Target,
  options: SearchOptions,
  { done, wanted }: { readonly done: number; readonly wanted: number },
): Promise<SearchTotals> {
  const activity = new Activity();
  let shown = 0;
  const show = (run: number): void => {
    if (run <= shown) return;
    shown = run;
    activity.show(`new search: run ${done + run} of ${wanted}`);
  };
  show(1);
  return search(target, {
    ...options,
    onWorld: (_, run) => show(run + 1),
    onProgress: ({ runs }) => show(runs),
  }).finally(() => activity.clear());
}

/** The invariants that some run has tested, without those that are on demand. */
export function testedIn(tally: Readonly<Tally>, subject: Subject): string[] {
  if (areEndedByKnown(tally)) return [];
  const { invariants } = subject.prepare('1').world;
  const judged = judgedIn(tally);
  return invariants
    .filter(({ id, isOnDemand }) => !isOnDemand && judged.includes(id))
    .map(({ id }) => id);
}

/** A strategy that has found a failure is likely to find it again. The others get runs too. */
function strategiesFor({ scenario }: Subject, sought: readonly PastFailure[]): string[] {
  const usable = scenario.allowed_faults === undefined ? randomStrategies : strategiesWithinModel;
  const stored = sought.flatMap(({ search }) => search?.strategy ?? []).map(todaysStrategy);
  const finders = usable.filter((name) => stored.includes(name));
  return [...new Set([...finders, defaultPortfolio.name])];
}
