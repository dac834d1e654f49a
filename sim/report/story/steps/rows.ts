/** How many rows a part of a story takes where a test runner prints it, at 80 columns. */
import type { StoryLine } from '../../../trace/index.ts';

/** What the runner's margin and the column of times leave. */
const COLUMNS = 62;

export function rowsOfText(text: string): number {
  let rows = 1;
  let used = -1;
  for (const { length } of text.split(' ')) {
    const isFull = used > 0 && used + 1 + length > COLUMNS;
    if (isFull) rows++;
    used = isFull ? length : used + 1 + length;
  }
  return rows;
}

export function rowsOfLines(lines: readonly Pick<StoryLine, 'text' | 'details'>[]): number {
  const texts = lines.flatMap(({ text, details }) => [text, ...details]);
  return texts.reduce((rows, text) => rows + rowsOfText(text), 0);
}
