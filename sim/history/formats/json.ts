/** Reads JSON values with their line numbers, and without rounding numbers. */
import { printParseErrorCode, visit as visitTokens } from 'jsonc-parser';
import { exactNumber } from './numbers.ts';
import { DEEPEST, type Problem, isFull } from './problem.ts';
import { formatHint } from './format-hints.ts';

type Visit = (line: number, value: unknown) => void;

/** What `JSON.parse` would round or refuse, and enough brackets for too deep a nesting. */
const NEEDS_TOKENS = [
  /[\d.]{16}|\d[eE][+-]?\d|,\s*(?:[}\]]|$)/,
  new RegExp(String.raw`^(?:[^[{]*[[{]){${DEEPEST + 1}}`),
];

/**
 * Calls `visit` with each member of a top-level array, or else with the value of each line. Stops
 * when there are too many problems. Trailing commas are accepted.
 */
export function eachJson(text: string, problems: Problem[], visit: Visit): void {
  if (/^\s*\[/.test(text)) {
    readTokens(text, { line: 1, depth: 1 }, problems, visit);
    return;
  }
  let line = 1;
  for (let from = 0; from < text.length && !isFull(problems); line += 1) {
    const next = text.indexOf('\n', from);
    const end = next < 0 ? text.length : next;
    const found = text.slice(from, end);
    from = end + 1;
    if (found.trim() !== '') readLine(found, line, problems, visit);
  }
}

/** Like `JSON.parse`, but keeps the exact value of numbers that a double would round. */
export function parseExactly(text: string): unknown {
  const [problems, values]: [Problem[], unknown[]] = [[], []];
  readTokens(text, { line: 1, depth: 0 }, problems, (_line, value) => void values.push(value));
  if (problems[0] !== undefined) throw new SyntaxError(problems[0].message);
  return values[0];
}

const notJson = (text: string): string => `expected one JSON object here${formatHint(text)}`;

/** `JSON.parse` reads a usual line in a quarter of the time. */
function readLine(text: string, line: number, problems: Problem[], visit: Visit): void {
  if (NEEDS_TOKENS.some((pattern) => pattern.test(text))) {
    readTokens(text.trimEnd().replace(/,$/, ''), { line, depth: 0 }, problems, visit);
    return;
  }
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    problems.push({ line, message: notJson(text) });
    return;
  }
  visit(line, value);
}

/** The parser has no other way to stop. */
class Stop extends Error {}

/** Visits the values that lie inside `depth` brackets. The text begins on `line`. */
function readTokens(
  text: string,
  { line: first, depth }: { readonly line: number; readonly depth: 0 | 1 },
  problems: Problem[],
  visit: Visit,
): void {
  const open: (unknown[] | Record<string, unknown>)[] = [];
  let name = '';
  /** The value that is being read. It is visited once it is clear that no error follows it. */
  let current: { readonly line: number; readonly value: unknown } | null = null;
  let wrongLine = 0;

  function finish(): void {
    if (current !== null) visit(current.line, current.value);
    current = null;
    if (isFull(problems)) throw new Stop();
  }

  function refuse(line: number, message: () => string): void {
    current = null;
    if (line === wrongLine) return;
    wrongLine = line;
    problems.push({ line, message: message() });
    if (isFull(problems)) throw new Stop();
  }

  function add(value: unknown, row: number): void {
    const parent = open.at(-1);
    if (open.length === depth) {
      finish();
      if (first + row !== wrongLine) current = { line: first + row, value };
    } else if (Array.isArray(parent)) parent.push(value);
    else if (name === '__proto__')
      Object.defineProperty(parent, name, { value, enumerable: true, configurable: true });
    else if (parent !== undefined) parent[name] = value;
  }

  function begin(value: (typeof open)[number], row: number): void {
    add(value, row);
    if (open.push(value) <= DEEPEST + depth) return;
    refuse(first + row, () => `expected at most ${DEEPEST} levels of nesting`);
    throw new Stop();
  }

  function messageOf(error: string, lineStart: number): string {
    if (depth === 1 && open.length === 0) {
      return error === 'CloseBracketExpected'
        ? 'expected a ] to end the history'
        : 'expected nothing after the ] that ends the history';
    }
    const end = text.indexOf('\n', lineStart);
    return notJson(text.slice(lineStart, end < 0 ? undefined : end));
  }

  try {
    visitTokens(
      text,
      {
        onObjectBegin: (_at, _length, row) => begin({}, row),
        onArrayBegin: (_at, _length, row) => begin([], row),
        onObjectEnd: () => void open.pop(),
        onArrayEnd: () => void open.pop(),
        onObjectProperty: (property) => void (name = property),
        onLiteralValue: (value: unknown, at, length, row) =>
          add(typeof value === 'number' ? exactNumber(text.slice(at, at + length)) : value, row),
        onError: (code, at, _length, row, column) =>
          refuse(first + row, () => messageOf(printParseErrorCode(code), at - column)),
      },
      { allowTrailingComma: true, disallowComments: true },
    );
    finish();
  } catch (error) {
    if (!(error instanceof Stop)) throw error;
  }
}
