/** Checks a fix: asks whether one past failure is still there. */
import { nodeKindOf } from '../../scenario/index.ts';
import { Activity, drive } from '../../support/io/index.ts';
import { printable } from '../../support/values/index.ts';
import { withUsualRun } from '../ending/usual-run.ts';
import type { Work } from '../../engine/index.ts';
import { settlerOf } from '../../load/run/index.ts';
import { searchAnew, type AnewOptions, type Searched } from './anew.ts';
import { repeatedEvents } from './course.ts';
import { Inquiry, LEAST_RUNS, type Answer, type Listener } from './inquiry.ts';
import { isSameFailure, type Regression } from './known.ts';
import { openOrigin, SINGLE_RUN } from './origin.ts';
import { SHARE_OF_TEST } from './share.ts';

/** The saved run, and the one whose faults only move with their events. */
const CLOSEST_RUNS = 2;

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

/**
 * Tries runs near the saved one, and if none fails, repeats the test. Together they have the runs
 * of one passing test, unless `goesPastOthers` says that the caller needs the failure itself.
 */
export async function recheck(
  saved: Regression,
  isOver = () => false,
  options: Listener & Pick<AnewOptions, 'goesPastOthers'> = {},
): Promise<Answer> {
  const origin = await openOrigin(saved.search, saved.subject);
  const known = { ...saved, subject: withUsualRun(saved.subject, origin?.test) };
  const inquiry = new Inquiry(known, isOver, options);
  const isLimited = options.goesPastOthers !== true;
  const testRuns = isLimited ? (saved.search?.testRuns ?? Infinity) : Infinity;
  const share = Math.floor(SHARE_OF_TEST * Math.min(testRuns, LEAST_RUNS / SHARE_OF_TEST));
  // Without a new search, the short runs of a class may have the whole cost of the test.
  const isCostly = origin ? inquiry.hasCostlyStart : nodeKindOf(known.subject).runsPrograms;
  const nearRuns = isLimited && isCostly ? Math.max(CLOSEST_RUNS, share) : Infinity;
  const near = await drive(askNear(inquiry, nearRuns, isOver), settlerOf(known.subject));
  if (origin === null || !isMissed(known, near)) return near;
  const { test } = origin;
  if (origin.runs === SINGLE_RUN) return afterOwnRun({ ...known, subject: test }, near, isOver);

  // Costly runs lower the least size of the search, as they do the number of nearby runs.
  const limits = { affordableRuns: inquiry.affordableRuns, mostRuns: testRuns - share };
  const searched = await searchAnew(test, [known], { ...options, ...limits, isOver });
  const answer = afterSearch(known, near, searched);
  return searched?.isCut && answer.failure === null ? { ...answer, outcome: 'cut' } : answer;
}

/** Also after a repeated run: a short one can be the same although the bug has only moved. */
export function needsSearch(known: Regression, near: Answer): boolean {
  return isMissed(known, near) && known.search !== undefined && known.search.runs !== SINGLE_RUN;
}

function isMissed({ isLost }: Regression, { outcome }: Answer): boolean {
  return outcome === 'not-found' || (outcome === 'untested' && !isLost);
}

/** For a test that does not search: plays its own run, with all its nodes and invariants. */
async function afterOwnRun(test: Regression, near: Answer, isOver: () => boolean): Promise<Answer> {
  const inquiry = new Inquiry({ ...test, anchors: undefined }, isOver);
  await drive(inquiry.trySavedRun(), settlerOf(test.subject));
  const own = inquiry.answer();
  const totals = { runs: near.runs + own.runs, work: near.work + own.work };
  const isNews = own.failure !== null || own.outcome === 'cut' || near.outcome === 'untested';
  return { ...(isNews ? own : near), ...totals };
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

/** Makes `wanted` runs, and more while none has tested the invariant, or new names are left. */
function* askNear(inquiry: Inquiry, wanted: number, isOver: () => boolean): Work<Answer> {
  const { subject, seed, course } = inquiry.known;
  const activity = new Activity();
  const needsRun = () => inquiry.triesNewNames || inquiry.answer().outcome === 'untested';
  try {
    while (inquiry.isOpen && (inquiry.runs < wanted || needsRun())) {
      const most = Math.min(inquiry.mostRuns, inquiry.runs < wanted ? wanted : Infinity);
      activity.show(`near the saved run: run ${inquiry.runs + 1} of at most ${most}`);
      yield* inquiry.tryNext();
    }
  } finally {
    activity.clear();
  }
  const answer = inquiry.answer();
  if (answer.failure !== null || answer.outcome === 'no-rule') return answer;
  if (isOver()) return { ...answer, outcome: 'cut' };
  if (course === undefined || inquiry.known.isLost) return answer;
  if (answer.mayBeAccepted || answer.excuse) return answer;
  const repeated = repeatedEvents(course, subject, seed);
  // The `finally` check of that run may be pending.
  yield;
  return { ...answer, repeated };
}
