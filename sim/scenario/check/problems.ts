/** Problems in a file, and their formatting with the source line and a caret. */
import { printable } from '../../support/values/index.ts';

export interface Problem {
  readonly file: string;
  /** Starts at 1. */
  readonly line: number;
  readonly column: number;
  /** The number of characters to underline. */
  readonly length: number;
  /** What was expected, and the closest valid word. */
  readonly message: string;
  /** The line itself, for the code frame. */
  readonly source: string;
}

/** Sorts problems by position and removes duplicates. */
export function sortProblems(problems: readonly Problem[]): Problem[] {
  const sorted = problems.toSorted(
    (a, b) => a.line - b.line || a.column - b.column || compare(a.message, b.message),
  );
  return sorted.filter((problem, i) => {
    const last = sorted[i - 1];
    return (
      last?.line !== problem.line ||
      last.column !== problem.column ||
      last.message !== problem.message
    );
  });
}

/** Formats each problem as `file:line:column message`, the source line, and carets. */
export function formatProblems(problems: readonly Problem[]): string {
  const blocks = problems.slice(0, SHOWN).map(({ file, line, column, length, message, source }) => {
    const head = `${file}:${line}:${column} ${message}`;
    if (source.trim() === '') return `${head}\n`;
    const { text, start, size } = window(source, column, length);
    const number = String(line);
    const margin = ' '.repeat(number.length);
    const carets = `${' '.repeat(start)}${'^'.repeat(size)}`;
    return `${head}\n  ${number} | ${text}\n  ${margin} | ${carets}\n`;
  });
  const count = problems.length === 1 ? '1 problem' : `${problems.length} problems`;
  const more = problems.length > SHOWN ? `, of which the first ${SHOWN} are shown` : '';
  return `${blocks.join('\n')}\n${count}${more}\n`;
}

/** The maximum number of problems to print. */
const SHOWN = 100;

/** How much of a line is shown. */
const WIDTH = 96;

/** Cuts a long line to the part around the problem, with printable characters only. */
function window(source: string, column: number, length: number) {
  const clean = printable(source);
  const from = column - 1 < WIDTH - 20 ? 0 : column - 20;
  const text = clean.slice(from, from + WIDTH);
  const start = Math.min(column - 1 - from, text.length);
  const size = Math.max(1, Math.min(length, text.length - start));
  return { text, start, size };
}

function compare(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
