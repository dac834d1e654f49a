/** A lesson's captions and question, for a terminal. */
import type { Scenario } from '../../scenario/index.ts';
import { widthOf, wrapped } from '../../support/io/index.ts';
import { printable } from '../../support/values/index.ts';
import { quoted, type Session } from '../terminal/index.ts';

type Lesson = NonNullable<Scenario['lesson']>;

export function lessonText(lesson: Lesson, file: string, session: Session): string {
  const line = (lead: string, text: string): string =>
    wrapped(lead, printable(text.trim()), widthOf(session));
  // A beat with a `part` explains the picture, which a terminal does not show.
  const beats = lesson.beats.filter(({ say, part }) => say.trim() !== '' && part === undefined);
  const turn = lesson.beats.findIndex(({ restored }) => restored === true);
  const firstRestored =
    turn < 0 ? null : lesson.beats.slice(turn).find((one) => beats.includes(one));
  const captions = beats.map((beat, i) => {
    const heading = beat === firstRestored ? '\n  With the rule restored:\n' : '';
    return heading + line(`  ${String(i + 1).padStart(2)}. `, beat.say);
  });
  const { question, choices = [], answer = 0 } = lesson;
  const solution = choices[answer - 1];
  return [
    `${session.paint.bold(`Lesson: ${printable(lesson.title)}`)}\n`,
    ...captions,
    '\n',
    question === undefined ? '' : line('  Question  ', question),
    solution === undefined ? '' : line('  Answer    ', solution),
    file === '-' ? '' : `  Watch it  ${session.call} view --lessons ${quoted(file)}\n`,
    '\n',
  ].join('');
}
