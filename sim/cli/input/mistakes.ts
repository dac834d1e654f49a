/** Mistakes of the user as an answer: one way for all commands, as text and as JSON. */
import { formatProblems, type Problem } from '../../scenario/index.ts';
import { UsageError } from '../terminal/index.ts';

/** All that is wrong with files and flags, at once. */
export class Mistakes extends UsageError {
  override readonly problems: UsageError['problems'];

  /** `places`: mistakes inside of files; `sentences`: all others. */
  constructor(places: readonly Problem[], sentences: readonly string[] = []) {
    const inside = places.length === 0 ? [] : [formatProblems(places).trimEnd()];
    super([...sentences, ...inside].join('\n'));
    this.problems = [
      ...sentences.map((message) => ({ message })),
      ...places.map(({ file, line, column, message }) => ({ file, line, column, message })),
    ];
  }
}
