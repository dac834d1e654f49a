/** The failure that a run of a search has found. */
import { begin, type Failure } from '../play/index.ts';
import { timed } from '../engine/index.ts';
import { changed, withFields, type Subject } from '../load/run/index.ts';
import { formatDuration } from '../support/values/index.ts';
import { setting } from '../scenario/index.ts';
import type { Found, RunTimeline } from '../search/index.ts';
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

/** Converts a search result to a failure, prepending the events of the scenario's schedule. */
export function failureOf(searched: Subject, found: Omit<Found, 'run' | 'strategy'>): Failure {
  const { worldSeed: seed, violation, atEnd, timeline } = found;
  const ran = tuned(searched, seed);
  const subject = timeline ? withEndedChecks(withUsualRun(ran), timeline) : ran;
  const { steps } = begin(subject, seed, timed, timeline);
  const all = [...steps, ...found.steps];
  return { subject, seed, steps: all, violation, atEnd, ...(timeline && { timeline }) };
}
