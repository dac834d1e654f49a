/** The mistakes in a lesson that only its run reveals. */
import { applyAttempt, type LessonRun, type Played } from '../../report/viewer/index.ts';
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
  const { beats } = entry.lesson;
  const turn = restored === null ? beats.length : beats.findIndex((beat) => beat.restored);
  // Each beat waits for the one before it, so only the first that is missed says anything.
  const checkBeats = (run: LessonRun, from: number, to: number): void => {
    const missed = from + run.moments.length;
    if (missed < to) problems.push(at(['lesson', 'beats', missed, 'when'], missedText(run)));
  };
  if (played.script === null) checkBeats(played, 0, turn);
  else problems.push(at(['schedule', played.script.step], played.script.reason));
  if (restored !== null && entry.subject.scenario.mutants.length === 0) {
    const message = 'the scenario has no "mutants", so no rule is broken; remove "restored"';
    problems.push(at(['lesson', 'beats', turn, 'restored'], message));
  } else if (restored !== null) checkBeats(restored, turn, beats.length);
  for (const [i, attempt] of lesson.try.entries()) {
    if (attempt.replace === null || applyAttempt(entry.text, attempt) !== null) continue;
    const message = 'the scenario does not contain this text; copy it from above the lesson';
    problems.push(at(['lesson', 'try', i, 'replace'], message));
  }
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
