/** Asks whether a past failure is still there. Every entry point asks through this file. */
import { missingRules } from '../../load/run/index.ts';
import { count } from '../../report/story/index.ts';
import { drive } from '../drive.ts';
import type { Failure } from '../failure.ts';
import type { Work } from '../shrink/play.ts';
import { settlerOf } from '../target.ts';
import { maskedKindOf, type Regression } from './known.ts';
import { nearSchedule } from './near-schedule.ts';
import { nearTimeline } from './near-timeline.ts';
import { Player } from './player.ts';

export interface Answer {
  /** The last three leave the question open. */
  readonly outcome: 'still-fails' | 'different' | 'not-found' | 'no-rule' | 'untested' | 'cut';
  readonly failure: Failure | null;
  readonly runs: number;
  readonly work: number;
}

/** Between these numbers of runs, the work decides. */
const [LEAST_RUNS, MOST_RUNS] = [40, 400];
const WORK = 200_000;

export function recheck(known: Regression, isOver = () => false): Promise<Answer> {
  return drive(asking(known, isOver), settlerOf(known.subject));
}

/** Like `recheck`, but synchronous, as fast-check requires. */
export function recheckNow(known: Regression): Answer {
  for (const work = asking(known, () => false); ;) {
    const { done, value } = work.next();
    if (done === true) return value;
  }
}

function* asking(known: Regression, isOver: () => boolean): Work<Answer> {
  const { subject, seed, invariant, kind } = known;
  const near = subject.scenario.schedule.length > 0 ? nearSchedule : nearTimeline;
  const player = new Player(invariant, isOver);
  let runs = 0;
  let other: Failure | null = null;
  const answer = (outcome: Answer['outcome'], failure: Failure | null = null): Answer => {
    return { outcome, failure, runs, work: player.work };
  };
  const isListed = subject.prepare(seed).world.invariants.some(({ id }) => id === invariant);
  const hasRule = isListed || invariant.startsWith('protocol/');
  while (!isOver() && runs < (player.work < WORK ? MOST_RUNS : LEAST_RUNS)) {
    const failure = yield* near(known, runs++, player);
    if (failure === null) continue;
    const { violation } = failure;
    if (
      violation.invariant === invariant &&
      (kind === undefined || kind === maskedKindOf(violation))
    )
      return answer('still-fails', failure);
    other ??= failure;
    // The rule may have a new name.
    if (!hasRule) break;
  }
  if (other !== null) return answer('different', other);
  if (!hasRule) return answer('no-rule');
  return answer(isOver() ? 'cut' : player.hasTested && !known.isLost ? 'not-found' : 'untested');
}

export function answerText(known: Regression, answer: Answer): string {
  const [{ invariant }, { outcome, failure }] = [known, answer];
  const missed = `not found in ${count(answer.runs, 'run')} near it`;
  if (outcome === 'still-fails') return `still fails: ${invariant} is violated`;
  if (outcome === 'not-found') return `${invariant}: ${missed}`;
  if (failure === null) return `inconclusive: ${whyOpen(known, answer)}`;
  const now = failure.violation.invariant;
  return `fails differently: ${now} is violated; the saved violation of ${invariant} was ${missed}`;
}

export function whyOpen({ invariant, subject, isLost }: Regression, answer: Answer): string {
  const runs = count(answer.runs, 'run');
  if (answer.outcome === 'cut') return `stopped after ${runs} near it; allow more time`;
  if (isLost) return 'no schedule can express the saved run; search again';
  if (answer.outcome === 'untested')
    return `none of ${runs} near it tested ${invariant}; check that the code still gets that far`;
  return missingRules(subject.scenario)?.message ?? `${invariant} is not checked here; restore it`;
}
