/** Asks whether a past failure is still there. Every entry point asks through this file. */
import { WARNING_GROUP, type Violation } from '../../engine/index.ts';
import { missingRules } from '../../evidence/index.ts';
import { count } from '../../report/story/index.ts';
import { mayBeEntryFor } from '../../scenario/index.ts';
import { Activity, number } from '../../support/io/index.ts';
import { printable } from '../../support/values/index.ts';
import { drive } from '../interruptible.ts';
import type { Failure } from '../failure.ts';
import type { Work } from '../shrink/play.ts';
import { settlerOf } from '../target.ts';
import { searchAnew, type AnewOptions, type Searched } from './anew.ts';
import { repeatedEvents } from './course.ts';
import { isSameFailure, type Regression } from './known.ts';
import { nearSchedule } from './near-schedule.ts';
import { nearTimeline } from './near-timeline.ts';
import { openOrigin } from './origin.ts';
import { Player } from './player.ts';

export interface Answer {
  /** The last three leave the question open. */
  readonly outcome: 'still-fails' | 'different' | 'not-found' | 'no-rule' | 'untested' | 'cut';
  readonly failure: Failure | null;
  /** The runs near the saved one. */
  readonly runs: number;
  readonly work: number;
  /** How many of the saved events the code still repeats, if that was measured. */
  readonly repeated?: number;
  /** The saved run went on after a failure that `known` accepts, which may be the saved one. */
  readonly mayBeAccepted?: true;
  /** The runs of the new search, if there was one. */
  readonly searched?: number;
}

/** Between these numbers of runs, the work decides. */
const [LEAST_RUNS, MOST_RUNS] = [40, 400];
const WORK = 200_000;

export interface Listener {
  /** Called at once if the saved run has no violation. */
  readonly onSavedRunPassed?: (() => void) | undefined;
  /** Called at once with the first other failure of a run near the saved one. */
  readonly onOtherFailure?: (violation: Violation) => void;
  /** Called before each run near the saved one, with the most that there may be. */
  readonly onRun?: (run: number, most: number) => void;
}

/** Tells the user what the runs near the saved one show, without waiting for the answer. */
export function telling(tell: (line: string) => void): Listener {
  return {
    onSavedRunPassed: () => tell('the saved run no longer fails; trying further runs'),
    onOtherFailure({ invariant, message }) {
      const what = `${invariant} (${printable(message.split('\n', 1).join(''))})`;
      tell(`found another failure, of ${what}; still looking for the saved one`);
    },
  };
}

/** Tries runs near the saved one, and if none fails, searches anew. */
export async function recheck(
  known: Regression,
  isOver = () => false,
  options: Listener & Pick<AnewOptions, 'goesPastOthers'> = {},
): Promise<Answer> {
  const near = await recheckNear(known, isOver, options);
  const origin = needsSearch(known, near) ? await openOrigin(known.search, known.subject) : null;
  // Work has limited the nearby runs. With as many new ones, both cost about one passing test.
  const anew = { ...options, isOver, affordableRuns: near.runs };
  const searched = origin && (await searchAnew(origin.test, [known], anew));
  const answer = afterSearch(known, near, searched);
  return searched?.isCut && answer.failure === null ? { ...answer, outcome: 'cut' } : answer;
}

/** Whether the very run that failed has happened again, so that "not found" is no guess. */
export function isRepeated({ course }: Regression, { repeated }: Answer): boolean {
  return course !== undefined && repeated === course.events;
}

/** Also after a repeated run: a short one can be the same although the bug has only moved. */
export function needsSearch(known: Regression, near: Answer): boolean {
  const isMissed = near.outcome === 'not-found' || (near.outcome === 'untested' && !known.isLost);
  return isMissed && known.search !== undefined;
}

export function afterSearch(known: Regression, near: Answer, searched: Searched | null): Answer {
  if (searched === null) return near;
  const { failure, runs, work } = searched;
  const answer = { ...near, failure, searched: runs, work: near.work + work };
  if (failure === null)
    return searched.tested.has(known.invariant) ? { ...answer, outcome: 'not-found' } : answer;
  return {
    ...answer,
    outcome: isSameFailure(known, failure.violation) ? 'still-fails' : 'different',
  };
}

export function recheckNear(
  known: Regression,
  isOver = () => false,
  listener: Listener = {},
): Promise<Answer> {
  const activity = new Activity();
  const onRun = (run: number, most: number): void =>
    activity.show(`near the saved run: run ${run} of at most ${most}`);
  const work = asking(known, isOver, { ...listener, onRun });
  return drive(work, settlerOf(known.subject)).finally(() => activity.clear());
}

/** Like `recheckNear`, but synchronous, as fast-check requires. */
export function recheckNow(known: Regression): Answer {
  for (const work = asking(known, () => false); ;) {
    const { done, value } = work.next();
    if (done === true) return value;
  }
}

function* asking(known: Regression, isOver: () => boolean, listener: Listener = {}): Work<Answer> {
  const { subject, seed, invariant, course } = known;
  const near = subject.scenario.schedule.length > 0 ? nearSchedule : nearTimeline;
  const player = new Player(invariant, isOver);
  let runs = 0;
  let mayBeAccepted = false;
  let accepted: Failure | null = null;
  let other: Failure | null = null;
  const answer = (outcome: Answer['outcome'], failure: Failure | null = null): Answer => {
    return { outcome, failure, runs, work: player.work };
  };
  const isListed = subject.prepare(seed).world.invariants.some(({ id }) => id === invariant);
  const hasRule =
    isListed || invariant.startsWith('protocol/') || invariant.startsWith(WARNING_GROUP);
  const mostRuns = (): number => (player.work < WORK ? MOST_RUNS : LEAST_RUNS);
  while (!isOver() && runs < mostRuns()) {
    listener.onRun?.(runs + 1, mostRuns());
    const failure = yield* near(known, runs++, player);
    const isSavedRun = runs === 1 && hasRule && !known.isLost;
    if (isSavedRun && failure === null && !isOver()) {
      mayBeAccepted = player.accepted.some((entry) => mayBeEntryFor(entry, known));
      if (!mayBeAccepted) listener.onSavedRunPassed?.();
    }
    if (failure === null) continue;
    const isSame = isSameFailure(known, failure.violation);
    if (failure.violation.isKnown === true) {
      // A file without a key matches other bugs of its rule too, so its own may still come.
      if (isSame) accepted ??= failure;
      continue;
    }
    if (isSame) return answer('still-fails', failure);
    // The rule may have a new name.
    if (!hasRule) return answer('different', failure);
    if (other === null) listener.onOtherFailure?.(failure.violation);
    other ??= failure;
  }
  if (other !== null) return answer('different', other);
  if (accepted !== null) return answer('still-fails', accepted);
  if (!hasRule) return answer('no-rule');
  if (isOver()) return answer('cut');
  if (known.isLost) return answer('untested');
  const missed = answer(player.hasTested ? 'not-found' : 'untested');
  if (mayBeAccepted) return { ...missed, mayBeAccepted };
  if (course === undefined) return missed;
  const repeated = repeatedEvents(course, subject, seed);
  // The `finally` check of that run may be pending.
  yield;
  return { ...missed, repeated };
}

function runsText({ runs, searched }: Answer): string {
  const near = `${count(runs, 'run')} near it`;
  return searched === undefined ? near : `${near} and ${count(searched, 'run')} of a new search`;
}

/** What "not found" is worth. */
function evidenceText(known: Regression, answer: Answer): string {
  const { course } = known;
  if (answer.mayBeAccepted)
    return 'the saved run has a failure that `known` accepts, so this does not prove a fix';
  if (course === undefined) return 'the code may no longer repeat the saved run';
  const saved = count(course.events, 'saved event');
  if (isRepeated(known, answer)) return `the code repeats the ${saved} without the violation`;
  const percent = Math.round((10 * (answer.repeated ?? 0)) / course.events) * 10;
  const where = percent === 0 ? 'near the start' : `after about ${percent} %`;
  return `the run differs ${where} of the ${saved}, so this does not prove a fix`;
}

export function answerText(known: Regression, answer: Answer): string {
  const [{ invariant }, { outcome, failure }] = [known, answer];
  const missed = `not found in ${runsText(answer)}`;
  const where = answer.searched === undefined ? '' : ` in run ${answer.searched} of a new search`;
  if (outcome === 'still-fails') return `still fails: ${invariant} is violated${where}`;
  if (outcome === 'not-found') return `${invariant}: ${missed}; ${evidenceText(known, answer)}`;
  if (failure === null) return `inconclusive: ${whyOpen(known, answer)}`;
  const now = failure.violation.invariant;
  return `fails differently: ${now} is violated; the saved violation of ${invariant} was ${missed}`;
}

/** The runs that it took to fail, then and now. Null without an answer. */
export function countsText({ search }: Regression, answer: Answer): string | null {
  if (answer.outcome !== 'still-fails' && answer.outcome !== 'not-found') return null;
  const now = `Now ${presentCounts(answer)}.`;
  // Only a search that has really happened has a strategy.
  if (search?.strategy === undefined) return now;
  return `A search found this failure in run ${number(search.runs)}. ${now}`;
}

/** Runs near the saved one fail far more often than those of a search, so they count apart. */
function presentCounts({ outcome, runs, searched }: Answer): string {
  const near = `${count(runs, 'run')} near the saved one`;
  if (outcome === 'not-found') {
    const anew = searched === undefined ? '' : `, and 0 of ${number(searched)} in a new search`;
    return `0 of ${near} have it${anew}`;
  }
  if (searched !== undefined) return `a new search finds it in run ${number(searched)}`;
  return runs === 1 ? 'the saved run fails' : `it is found within ${near}`;
}

export function whyOpen({ invariant, subject, isLost }: Regression, answer: Answer): string {
  const runs = runsText(answer);
  if (answer.outcome === 'cut') return `stopped after ${runs}; allow more time`;
  if (isLost) return 'no schedule can express the saved run; search again';
  if (answer.outcome === 'untested')
    return `none of ${runs} tested ${invariant}; check that the code still gets that far`;
  return missingRules(subject.scenario)?.message ?? `${invariant} is not checked here; restore it`;
}
