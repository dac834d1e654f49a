/** The mistakes in a lesson that only its run reveals. */
import {
  applyChange,
  type Change,
  type LessonRun,
  type Played,
} from '../../report/viewer/index.ts';
import { Draft, type Problem } from '../../scenario/index.ts';
import { printable } from '../../support/values/index.ts';
import { scenarioText } from '../input/index.ts';
import type { Session } from '../terminal/index.ts';

export function lessonProblems(played: Played, session: Session): Problem[] {
  const { entry, lesson, restored } = played;
  const at = (path: (string | number)[], message: string) =>
    Draft.of(scenarioText(entry.file, session))
      .source(entry.file)
      .locate({ path, at: 'value', message });
  const problems: Problem[] = [];
  const { beats, restore } = entry.lesson;
  const turn = beats.findIndex((beat) => beat.restored);
  // Each beat waits for the one before it, so only the first that is missed says anything.
  const checkBeats = (run: LessonRun, from: number, to: number): void => {
    const missed = from + run.moments.length;
    if (missed < to) problems.push(at(['lesson', 'beats', missed, 'when'], missedText(run)));
  };
  const checkChange = (path: (string | number)[], change: Change): void => {
    if (change.replace === null || applyChange(entry.text, change) !== null) return;
    const message = 'the scenario does not contain this text; copy it from above the lesson';
    problems.push(at(['lesson', ...path, 'replace'], message));
  };
  if (played.script === null) checkBeats(played, 0, turn < 0 ? beats.length : turn);
  else problems.push(at(['schedule', played.script.step], played.script.reason));
  if (turn >= 0 && restore === undefined && entry.subject.scenario.mutants.length === 0) {
    const message =
      'the scenario has no "mutants", so no rule is broken; remove "restored", or add "restore"';
    problems.push(at(['lesson', 'beats', turn, 'restored'], message));
  } else if (restored !== null) checkBeats(restored, turn, beats.length);
  if (restore !== undefined) checkChange(['restore'], restore);
  if (restore !== undefined && turn < 0) {
    const message = 'no beat shows this run; give one "restored: true", or remove "restore"';
    problems.push(at(['lesson', 'restore'], message));
  }
  for (const { message } of played.restoreProblems) {
    problems.push(at(['lesson', 'restore', 'by'], `with this change: ${message}`));
  }
  for (const [i, attempt] of lesson.try.entries()) checkChange(['try', i], attempt);
  return problems;
}

function missedText({ moments, events, violation }: LessonRun): string {
  const since = moments.length === 0 ? '' : ' after the beat before it';
  const end = events === 0 ? 'has no events' : `ends with event ${events - 1}`;
  const cause = violation ? `, because of a violation (${printable(violation.message)})` : '';
  return (
    `this never happens${since}; the run ${end}${cause}. ` +
    'Change the condition, or remove the beat'
  );
}
