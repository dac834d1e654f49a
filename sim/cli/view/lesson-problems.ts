/** The mistakes in a lesson that only its run reveals. */
import { applyAttempt, type Played } from '../../report/viewer/index.ts';
import { Draft, type Problem } from '../../scenario/index.ts';
import { printable } from '../../support/values/index.ts';
import { scenarioText } from '../input/index.ts';
import type { Session } from '../terminal/index.ts';

export function lessonProblems(played: Played, session: Session): Problem[] {
  const { entry, lesson, events, script, violation } = played;
  const at = (path: (string | number)[], message: string) =>
    Draft.of(scenarioText(entry.file, session))
      .source(entry.file)
      .locate({ path, at: 'value', message });
  const problems: Problem[] = [];
  // Each beat waits for the one before it, so only the first that is missed says anything.
  const missed = lesson.beats
    .filter(({ isQuestion }) => isQuestion !== true)
    .findIndex(({ event }) => event === null);
  if (script !== null) problems.push(at(['schedule', script.step], script.reason));
  else if (missed >= 0) {
    const since = missed === 0 ? '' : ' after the beat before it';
    const end = events === 0 ? 'has no events' : `ends with event ${events - 1}`;
    const cause = violation ? `, because of a violation (${printable(violation.message)})` : '';
    const message =
      `this never happens${since}; the run ${end}${cause}. ` +
      'Change the condition, or remove the beat';
    problems.push(at(['lesson', 'beats', missed, 'when'], message));
  }
  for (const [i, attempt] of lesson.try.entries()) {
    if (attempt.replace === null || applyAttempt(entry.text, attempt) !== null) continue;
    const message = 'the scenario does not contain this text; copy it from above the lesson';
    problems.push(at(['lesson', 'try', i, 'replace'], message));
  }
  return problems;
}
