/** The error that all commands throw for invalid input. It can be printed as text or JSON. */
import { formatProblems, type Problem } from '../../scenario/index.ts';
import { UsageError } from '../terminal/index.ts';

/** All problems with the files and flags of a command. */
export class InputError extends UsageError {
  override readonly problems: UsageError['problems'];

  /** `places` are problems at a position in a file; `sentences` are all others. */
  constructor(places: readonly Problem[], sentences: readonly string[] = []) {
    const inside = places.length === 0 ? [] : [formatProblems(places).trimEnd()];
    super([...sentences, ...inside].join('\n'));
    this.problems = [
      ...sentences.map((message) => ({ message })),
      ...places.map(({ file, line, column, message }) => ({ file, line, column, message })),
    ];
  }
}
