/** The failure that a run of a search has found. */
import { begin, type Failure } from '../play/index.ts';
import { timed } from '../engine/index.ts';
import { changed, tryChanged, withFields, type Subject } from '../load/run/index.ts';
import { PROGRESS } from '../progress/index.ts';
import { formatDuration } from '../support/values/index.ts';
import { checksOnlyListed, setting } from '../scenario/index.ts';
import type { Found, Played, RunTimeline } from '../search/index.ts';
import { withUsualRun } from './ending/usual-run.ts';
import { tuned } from './find/tuning.ts';

/** Writes into the scenario which checks the run ends early, so that every shrunk run does too. */
export function withEndedChecks(subject: Subject, timeline?: RunTimeline): Subject {
  const ended = Object.entries(timeline?.checkedUntil ?? {});
  if (ended.length === 0) return subject;
  const { usual_run: usual } = subject.scenario;
  const ids = new Set([...(usual?.ended_early ?? []), ...ended.map(([id]) => id)]);
  const edits = [
    ...ended.map(([id, us]) => ({ path: ['checked_until', id], value: formatDuration(us) })),
    ...(usual === undefined ? [] : setting({ ended_early: [...ids] }, 'usual_run')),
  ];
  return withFields(subject, changed(subject, edits));
}

/** The scenario of a searched run. That of a failure also states the checks that the run had. */
export function subjectOfRun(
  searched: Subject,
  { worldSeed, violation, timeline }: Pick<Played, 'worldSeed' | 'violation' | 'timeline'>,
): Subject {
  const ran = tuned(searched, worldSeed);
  if (violation === null) return ran;
  if (timeline !== undefined) return withEndedChecks(withUsualRun(ran), timeline);
  return violation.invariant === PROGRESS ? withProgress(ran, worldSeed) : ran;
}

/** A search makes this check although the scenario may not list it. */
function withProgress(subject: Subject, seed: string): Subject {
  const checked = subject.prepare(seed).world.invariants.map(({ id }) => id);
  if (checked.includes(PROGRESS)) return subject;
  const { scenario } = subject;
  // If a violation is expected, a list takes the place of the defaults.
  const others = checksOnlyListed({ ...scenario, invariants: checked })
    ? checked
    : (scenario.invariants ?? []);
  const listing = tryChanged(subject, setting({ invariants: [...others, PROGRESS] }));
  return listing === null ? subject : withFields(subject, listing);
}

/** Converts a search result to a failure, prepending the events of the scenario's schedule. */
export function failureOf(searched: Subject, found: Omit<Found, 'run' | 'strategy'>): Failure {
  const { worldSeed: seed, violation, atEnd, timeline } = found;
  const subject = subjectOfRun(searched, found);
  const { steps } = begin(subject, seed, timed, timeline);
  const all = [...steps, ...found.steps];
  return { subject, seed, steps: all, violation, atEnd, ...(timeline && { timeline }) };
}
