/** Parses command arguments: numbers by Redis' rules, and options in any order. */
import { ReplyError } from './reply.ts';

export const syntaxError = () => new ReplyError('ERR syntax error');

const minInteger = -(2n ** 63n);
const maxInteger = 2n ** 63n - 1n;
const notInteger = 'ERR value is not an integer or out of range';

/** Parses a 64-bit integer. Like Redis, it rejects a plus sign and leading zeros. */
export function bigInteger(text: string, errorText = notInteger): bigint {
  if (!/^(?:0|-?[1-9]\d{0,18})$/.test(text)) throw new ReplyError(errorText);
  const value = BigInt(text);
  if (value < minInteger || value > maxInteger) throw new ReplyError(errorText);
  return value;
}

/** Like `bigInteger`, for counts and indexes, where precision beyond 15 digits does not matter. */
export function integer(text: string, errorText = notInteger): number {
  if (/^(?:0|-?[1-9]\d{0,14})$/.test(text)) return Number(text);
  return Number(bigInteger(text, errorText));
}

export function inRange(value: bigint, errorText: string): bigint {
  if (value < minInteger || value > maxInteger) throw new ReplyError(errorText);
  return value;
}

export function positive(text: string, errorText = 'ERR value is out of range, must be positive') {
  const value = integer(text, errorText);
  if (value < 0) throw new ReplyError(errorText);
  return value;
}

const notFloat = 'ERR value is not a valid float';

export function float(text: string, errorText = notFloat): number {
  if (/^[+-]?inf(?:inity)?$/i.test(text)) return text.startsWith('-') ? -Infinity : Infinity;
  if (!/^[+-]?(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d+)?$/i.test(text)) throw new ReplyError(errorText);
  return Number(text);
}

/**
 * Parses options. `known`, such as `{ NX: 0, EX: 1 }`, gives the number of values after each name.
 * The result has only the options that were given. If an option is repeated, the last one wins.
 */
export function options<Name extends string>(
  args: readonly string[],
  known: Readonly<Record<Name, number>>,
): Partial<Record<Name, string[]>> {
  const found: Partial<Record<Name, string[]>> = {};
  for (let index = 0; index < args.length; index++) {
    const name = (args[index] ?? '').toUpperCase() as Name;
    const count = Object.hasOwn(known, name) ? known[name] : undefined;
    if (count === undefined || index + count >= args.length) throw syntaxError();
    found[name] = args.slice(index + 1, index + 1 + count);
    index += count;
  }
  return found;
}

/** Groups items into pairs: `a 1 b 2`. */
export function pairs(items: readonly string[]): [string, string][] {
  const found: [string, string][] = [];
  for (let index = 0; index + 1 < items.length; index += 2) {
    found.push([items[index] ?? '', items[index + 1] ?? '']);
  }
  return found;
}

/** Converts an inclusive range to the arguments of `slice`. Negative indexes count from the end. */
export function slice(start: string, end: string, length: number): [from: number, to: number] {
  const from = integer(start);
  const to = integer(end);
  const first = from < 0 ? Math.max(0, length + from) : from;
  const last = to < 0 ? length + to : Math.min(to, length - 1);
  return first > last ? [0, 0] : [first, last + 1];
}

/** Like `slice`, for strings: an end before the first character is clamped to that character. */
export function sliceOfText(start: string, end: string, length: number): [number, number] {
  const [from, to] = [integer(start), integer(end)];
  if (from < 0 && to < 0 && from > to) return [0, 0];
  return slice(start, to < -length ? '0' : end, length);
}

/** Compiles a Redis glob pattern (`*`, `?`, `[a-c]`, `[^x]`, `\*`) to a predicate. */
export function glob(pattern: string): (text: string) => boolean {
  if (pattern === '*') return () => true;
  if (!/[*?[\\]/.test(pattern)) return (text) => text === pattern;
  const source = pattern.replace(
    /\\([^])|\[(\^?)((?:\\[^]|[^\]\\])*)\]?|\*+|\?|[^]/g,
    (part, escaped: string | undefined, not: string | undefined, members: string | undefined) => {
      if (escaped !== undefined) return RegExp.escape(escaped);
      if (members !== undefined) return choice(not === '^', members);
      if (part.startsWith('*')) return '[^]*';
      return part === '?' ? '[^]' : RegExp.escape(part);
    },
  );
  const expression = new RegExp(`^${source}$`);
  return (text) => expression.test(text);
}

function choice(not: boolean, members: string): string {
  const quoted = members.replace(
    /\\([^])|([^\\])-([^])|[^]/g,
    (part, escaped: string | undefined, from: string | undefined, to: string | undefined) => {
      if (from === undefined || to === undefined) return RegExp.escape(escaped ?? part);
      return from < to
        ? `${RegExp.escape(from)}-${RegExp.escape(to)}`
        : `${RegExp.escape(to)}-${RegExp.escape(from)}`;
    },
  );
  if (quoted === '') return not ? '[^]' : '[]';
  return `[${not ? '^' : ''}${quoted}]`;
}
