/** Words the answer to whether a past failure is still there. */
import { missingRules } from '../../evidence/index.ts';
import { count } from '../../report/story/index.ts';
import { number } from '../../support/io/index.ts';
import type { Answer } from './inquiry.ts';
import { failedInRun, type Regression } from './known.ts';
import type { Excuse } from './player.ts';

/** Whether the very run that failed has happened again, so that "not found" is no guess. */
export function isRepeated({ course }: Regression, { repeated }: Answer): boolean {
  return course !== undefined && repeated === course.events;
}

const EXCUSES: Record<Excuse, string> = {
  'late-exit': 'in the saved run, a program now gives up late in the outage and exits',
  'stops-without-faults': 'the service also stops without faults',
};

const ACCEPTED = 'the saved run has a failure that `known` accepts';

/** The answer in one sentence, without counts. */
export function answerText(known: Regression, answer: Answer): string {
  const { invariant } = known;
  if (answer.failure !== null || answer.outcome === 'still-fails') {
    const where = answer.searched === undefined ? '' : ' in a run of a new search';
    return `The code ${failsText(known, answer)}${where}.`;
  }
  if (answer.outcome !== 'not-found')
    return `The check is inconclusive: ${whyOpen(known, answer, false)}.`;
  return isRepeated(known, answer)
    ? `The code repeats the saved run, and no longer violates ${invariant}.`
    : `The violation of ${invariant} was not found again.`;
}

function failsText({ invariant }: Regression, { outcome, failure }: Answer): string {
  if (outcome === 'still-fails') return `still fails: ${invariant} is violated`;
  const now = failure?.violation.invariant;
  return now === invariant
    ? `fails differently: ${now} is violated in another way`
    : `fails differently: instead of ${invariant}, ${now} is violated`;
}

/** Why "not found" proves little. Null for every other answer. */
export function doubtText(known: Regression, answer: Answer): string | null {
  if (answer.outcome !== 'not-found' || isRepeated(known, answer)) return null;
  const change = answer.repeated === undefined ? 'may no longer repeat' : 'no longer repeats';
  const reason = answer.mayBeAccepted ? ACCEPTED : `the code ${change} the saved run`;
  return `That does not prove a fix, because ${answer.excuse ? EXCUSES[answer.excuse] : reason}.`;
}

/** `runs` counts the saved run too. */
function nearText({ runs }: Answer): string {
  return runs > 1 ? `the saved run and ${count(runs - 1, 'run')} near it` : 'the saved run';
}

/** For a test, whose own search stands beside the answer. */
export function fileText(known: Regression, answer: Answer): string {
  const { outcome, failure, searched } = answer;
  if (failure !== null || outcome === 'still-fails') {
    const where = searched === undefined ? '' : ` in run ${number(searched)} of a new search`;
    return failsText(known, answer) + where;
  }
  if (outcome !== 'not-found') return `inconclusive: ${whyOpen(known, answer)}`;
  const doubt = doubtOfFile(answer);
  const worth = doubt ? `; ${doubt}, so this does not prove a fix` : '';
  return `${known.invariant}: not found in ${nearText(answer)}${worth}`;
}

function doubtOfFile({ excuse, mayBeAccepted, missedEvent }: Answer): string | null {
  if (excuse) return EXCUSES[excuse];
  if (mayBeAccepted) return ACCEPTED;
  if (missedEvent === undefined) return null;
  return `the saved run cannot be followed at "${missedEvent}"`;
}

/** The counts behind the answer, as sentences. */
export function countSentences(known: Regression, answer: Answer): string[] {
  const { runs, searched, repeated } = answer;
  const before = failedInRun(known);
  const anew = searched === undefined ? '' : `, and ${count(searched, 'run')} of a new search`;
  const saved = count(known.course?.events ?? 0, 'saved event');
  const same = isRepeated(known, answer) ? 'all' : `at least the first ${repeated}`;
  return [
    before !== null && `The original search first failed in run ${number(before)}.`,
    runs > 0 && `This check tried ${nearText(answer)}${anew}.`,
    repeated === 0 && `The run differs near the start of the ${saved}.`,
    Boolean(repeated) && `The code repeats ${same} of the ${saved}.`,
  ].filter((sentence) => sentence !== false);
}

/** `withCounts` is for a regression file, which has no other place for them. */
export function whyOpen(known: Regression, answer: Answer, withCounts = true): string {
  const { invariant, subject, isLost } = known;
  const { outcome, runs, searched } = answer;
  const anew = searched === undefined ? '' : ` and ${count(searched, 'run')} of a new search`;
  const tried = withCounts ? `${count(runs, 'run')} of the saved scenario${anew}` : 'its runs';
  if (outcome === 'cut')
    return `it stopped ${withCounts ? `after ${tried}` : 'early'}; allow more time`;
  if (isLost) return 'no schedule can express the saved run; search again';
  if (outcome === 'untested')
    return `none of ${tried} tested ${invariant}; check that the code still gets that far`;
  return missingRules(subject.scenario)?.message ?? `${invariant} is not checked here; restore it`;
}
