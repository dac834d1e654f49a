/** Inserts probes into code, and hides them again from stack traces and from `toString`. */

/** Text around a range of the code. It has no line break, so only columns move. */
export interface Wrapping {
  readonly start: number;
  readonly end: number;
  readonly before: string;
  /** Closing brackets only. */
  readonly after: string;
}

/** For each changed line, its insertions from left to right. Lines and columns count from 0. */
export type Insertions = ReadonlyMap<number, readonly Insertion[]>;

interface Insertion {
  /** In the code without probes. */
  readonly column: number;
  readonly length: number;
}

/** The text of an arrow function ends with its last bracket, so no mark can follow a bracket. */
const INSERTED = /\/\*<probe\*\/.*?\/\*probe>\*\/|\/\*probe\*\/./g;
const LINE_BREAK = /\r\n|[\n\r\u2028\u2029]/;

export const withoutProbes = (code: string): string => code.replace(INSERTED, '');

/** Of two wrappings with the same range, the later one is the outer one. */
export function insert(
  code: string,
  wrappings: readonly Wrapping[],
): { readonly code: string; readonly insertions: Insertions } {
  const innerFirst = wrappings.toSorted((a, b) => a.end - a.start - (b.end - b.start));
  const ends = innerFirst.map(({ end, after }) => ({
    at: end,
    text: after.replaceAll(/./g, '/*probe*/$&'),
  }));
  const starts = innerFirst.toReversed().map(({ start, before }) => ({
    at: start,
    text: `/*<probe*/${before}/*probe>*/`,
  }));
  const insertions = new Map<number, Insertion[]>();
  let result = '';
  let copied = 0;
  let line = 0;
  let column = 0;
  for (const { at, text } of [...ends, ...starts].toSorted((a, b) => a.at - b.at)) {
    const between = code.slice(copied, at);
    const lines = between.split(LINE_BREAK);
    line += lines.length - 1;
    column = (lines.length === 1 ? column : 0) + (lines.at(-1) ?? '').length;
    const ofLine = insertions.get(line) ?? [];
    ofLine.push({ column, length: text.length });
    insertions.set(line, ofLine);
    result += between + text;
    copied = at;
  }
  return { code: result + code.slice(copied), insertions };
}

/** The column that a position would have without the probes. */
export function columnWithout(
  insertions: Insertions | undefined,
  line: number,
  column: number,
): number {
  let result = column;
  for (const one of insertions?.get(line) ?? []) {
    if (result <= one.column) break;
    result = Math.max(one.column, result - one.length);
  }
  return result;
}
