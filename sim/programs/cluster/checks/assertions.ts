/**
 * Says what a failed assertion means. The message that `assert` or `expect` makes up, such as
 * "Expected values to be strictly equal", names neither the thing nor its values.
 */
import { inspect, isDeepStrictEqual } from 'node:util';

/** An error of node:assert, Vitest or Jest. */
export interface Thrown extends Partial<Error> {
  readonly actual?: unknown;
  readonly expected?: unknown;
  readonly operator?: string;
  readonly generatedMessage?: boolean;
  readonly matcherResult?: { readonly actual?: unknown; readonly expected?: unknown };
}

const LONGEST = 80;
const MOST_ITEMS = 3;
const NODE_EQUAL = /^(?:deep)?(?:strict)?equal$|^==$/i;
const VITEST_EQUAL = /^expected .* to (?:(?:deeply|strictly) equal |be .*Object\.is equality$)/;
const JEST_EQUAL = /^expect\(received\)\.to(?:Be|Equal|StrictEqual)\(/;

function isOfChai(error: Thrown): boolean {
  return error.name === 'AssertionError' && error.generatedMessage === undefined;
}

function isOfJest(error: Thrown, first: string): boolean {
  return error.matcherResult !== undefined && first.startsWith('expect(');
}

/** Whether the assertion library wrote the message, whose first line is `first`. */
export function hasGeneratedMessage(error: Thrown, first: string): boolean {
  if (error.generatedMessage === true || isOfJest(error, first)) return true;
  return isOfChai(error) && first.startsWith('expected ');
}

/**
 * `rows.length is 7, but should be 8`. Null if the user wrote the message, or if nothing better is
 * known. `first` is the message's first line, and `source` the line of the assertion.
 */
export function assertionText(error: Thrown, first: string, source: string): string | null {
  if (!hasGeneratedMessage(error, first)) return null;
  const subject = subjectIn(source);
  const isEquality = error.generatedMessage
    ? NODE_EQUAL.test(error.operator ?? '') && !/falsy|^\S+ == true$/.test(first)
    : (isOfJest(error, first) ? JEST_EQUAL : VITEST_EQUAL).test(first);
  if (isEquality) {
    const { actual, expected } = error.matcherResult ?? error;
    return differenceText(subject ?? 'the value', actual, expected);
  }
  if (subject === null) return null;
  if (isOfChai(error)) return `${cut(subject)}: ${first}`;
  return `this does not hold: ${cut(source.trim().replace(/;$/, ''))}`;
}

function differenceText(subject: string, actual: unknown, expected: unknown): string {
  if (Array.isArray(actual) && Array.isArray(expected)) {
    const [missing, extra] = [without(expected, actual), without(actual, expected)];
    const parts = [
      ...(missing.length > 0 ? [`lacks ${itemsText(missing)}`] : []),
      ...(extra.length > 0 ? [`has the extra items [${itemsText(extra)}]`] : []),
    ];
    if (parts.length > 0) return `${subject} ${parts.join(', and ')}`;
  } else if (isPlain(actual) && isPlain(expected)) {
    const key = Object.keys({ ...actual, ...expected }).find(
      (name) => !isSame(actual[name], expected[name]),
    );
    if (key !== undefined) return differenceText(`${subject}.${key}`, actual[key], expected[key]);
  }
  return `${subject} is ${shown(actual)}, but should be ${shown(expected)}`;
}

const isPlain = (value: unknown): value is Record<string, unknown> =>
  Object.prototype.toString.call(value) === '[object Object]';

/** Under Jest the two values may come from different realms, whose prototypes differ. */
const isSame = (a: unknown, b: unknown): boolean =>
  isDeepStrictEqual(a, b) || keyOf(a) === keyOf(b);

const WHOLE = { depth: 20, maxArrayLength: null, maxStringLength: null, sorted: true };
const keyOf = (value: unknown): string => inspect(value, WHOLE);

/** Each value of `others` removes one equal value, so a duplicate remains. */
function without(values: readonly unknown[], others: readonly unknown[]): unknown[] {
  const left = new Map<string, number>();
  for (const key of others.map(keyOf)) left.set(key, (left.get(key) ?? 0) + 1);
  return values.filter((value) => {
    const key = keyOf(value);
    const count = left.get(key) ?? 0;
    left.set(key, count - 1);
    return count <= 0;
  });
}

function itemsText(items: readonly unknown[]): string {
  const more = items.length > MOST_ITEMS ? ` and ${items.length - MOST_ITEMS} more` : '';
  return `${items.slice(0, MOST_ITEMS).map(shown).join(', ')}${more}`;
}

const cut = (text: string) => (text.length > LONGEST ? `${text.slice(0, LONGEST)}…` : text);
const shown = (value: unknown) =>
  cut(inspect(value, { breakLength: Infinity, compact: true, depth: 4 }).replaceAll(/\s+/g, ' '));

/** The first argument of the line's only assertion, if it ends on that line. */
function subjectIn(source: string): string | null {
  const calls = [
    ...source.matchAll(/\b(?:assert(?:\.\w+)*|expect)\(|(?<![.\w])(?:\w*[eE]qual|ok)\(/g),
  ];
  const [call] = calls;
  if (call === undefined || calls.length > 1) return null;
  const rest = source.slice(call.index + call[0].length);
  let depth = 0;
  for (const { 0: token, index } of rest.matchAll(/(['"`])(?:\\.|(?!\1).)*\1|[()[\]{},]/g)) {
    if ('([{'.includes(token)) depth++;
    else if (depth === 0 && '),'.includes(token)) {
      return (
        cut(
          rest
            .slice(0, index)
            .trim()
            .replace(/^await /, ''),
        ) || null
      );
    } else if (')]}'.includes(token)) depth--;
  }
  return null;
}

/**
 * `at client.ts:12: 7 !== 8`, from the stack of an uncaught error of node:assert. Null for any
 * other error, and if the user wrote its message.
 */
export function uncaughtAssertionText(stack: string): string | null {
  const [first = '', ...rest] = stack.split('\n');
  if (
    !/^AssertionError\b.*?: (?:Expected (?:values|"actual") |The expression evaluated )/.test(first)
  ) {
    return null;
  }
  const frames = rest.flatMap((line) => /^ {4}at (?:.* \()?(.+:\d+):\d+\)?$/.exec(line)?.[1] ?? []);
  const place = frames.find((frame) => !frame.includes('node_modules/'));
  const body = rest.filter((line) => !/^ {4}at |^\+ actual|^\s*\^?$/.test(line));
  const side = (sign: string) =>
    cut(body.flatMap((line) => (line.startsWith(sign) ? [line.slice(1).trim()] : [])).join(' '));
  const [, left = side('+'), right = side('-')] = /^(.+) !== (.+)$/.exec(body[0] ?? '') ?? [];
  const parts = [left && `got ${left}`, right && `expected ${right}`].filter(Boolean).join(', ');
  if (place === undefined) return null;
  return `at ${place}${first.includes('strictly') && parts !== '' ? `: ${parts}` : ''}`;
}

const MOST_LINES = 20;

/** The first lines up to the one that closes all parentheses, without layout or comments. */
export function statementIn(lines: readonly string[]): string {
  let text = '';
  for (const line of lines.slice(0, MOST_LINES)) {
    text += ` ${line.replace(/\s\/\/ .*/, '')}`;
    if (text.split('(').length <= text.split(')').length) break;
  }
  return text
    .replaceAll(/\s+/g, ' ')
    .replaceAll(/(?<=\() |,? (?=\))|;\s*$/g, '')
    .trim();
}
