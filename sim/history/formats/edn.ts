/** A parser for EDN, the notation of Jepsen's histories (github.com/edn-format/edn). */
import { canonical } from '../../engine/index.ts';
import { type Value } from '../index.ts';
import { exactNumber } from './numbers.ts';
import { DEEPEST } from './problem.ts';

/** Thrown on text that is not EDN. */
export class EdnError extends Error {
  readonly line: number;

  constructor(line: number, message: string) {
    super(message);
    this.line = line;
  }
}

/**
 * Calls `visit` with each value and its first line, until it returns false. If the text is one
 * vector or list, the values are its members.
 *
 * Keywords keep their colon. A value that JSON lacks becomes an object with one field, so that it
 * equals nothing else: `{ '#set': […] }` with sorted elements, `{ '#inst': … }` for a tagged value.
 */
export function eachEdn(text: string, visit: (line: number, value: Value) => boolean): void {
  const reader = new Reader(text);
  const close = closing[reader.peek()];
  const isOne = close === ')' || close === ']';
  if (isOne) reader.next();
  for (let next = reader.peek(); next !== (isOne ? close : ''); next = reader.peek()) {
    const { line } = reader;
    if (!visit(line, reader.value())) return;
  }
  if (!isOne) return;
  reader.next();
  if (reader.peek() !== '') {
    throw new EdnError(reader.line, `expected nothing after the ${close} that ends the history`);
  }
}

/** The first values of a text, and what follows them. */
export function firstEdn(text: string, count: number): { values: Value[]; rest: string } {
  const reader = new Reader(text);
  const values = Array.from({ length: count }, () => reader.value());
  return { values, rest: text.slice(reader.position) };
}

const closing: Readonly<Record<string, string>> = { '(': ')', '[': ']', '{': '}' };
const escapes: Readonly<Record<string, string>> = {
  n: '\n',
  t: '\t',
  r: '\r',
  b: '\b',
  f: '\f',
  '"': '"',
  '\\': '\\',
};

class Reader {
  position = 0;
  line = 1;
  private readonly text: string;
  private depth = 0;

  constructor(text: string) {
    this.text = text;
  }

  /** The next character that is not blank or comment; '' at the end. */
  peek(): string {
    for (;;) {
      const character = this.text[this.position] ?? '';
      if (character === '\n') this.line += 1;
      if (character === ';') {
        const end = this.text.indexOf('\n', this.position);
        this.position = end < 0 ? this.text.length : end;
      } else if (character === ' ' || character === ',' || /\s/.test(character)) this.next();
      else if (character === '#' && this.text[this.position + 1] === '_') {
        this.position += 2;
        this.value();
      } else return character;
    }
  }

  next(): void {
    this.position += 1;
  }

  value(): Value {
    this.depth += 1;
    if (this.depth > DEEPEST) throw this.error(`at most ${DEEPEST} levels of nesting`);
    const value = this.bareValue();
    this.depth -= 1;
    return value;
  }

  private bareValue(): Value {
    const character = this.peek();
    if (character === '"') return this.string();
    if (character === '{') return this.map();
    if (character === '(' || character === '[') return this.sequence(character);
    if (character === '#') return this.tagged();
    if (character === '\\') return this.character();
    if (character === '') throw this.error('a value, but the text ends here');
    if (character === ')' || character === ']' || character === '}') {
      throw this.error(`a value, not ${character}`);
    }
    return this.atom();
  }

  private sequence(open: string): Value[] {
    const from = this.line;
    const close = closing[open] ?? '';
    this.next();
    const members: Value[] = [];
    for (let character = this.peek(); character !== close; character = this.peek()) {
      if (character === '') throw this.error(`${close} to close the ${open} of line ${from}`);
      members.push(this.value());
    }
    this.next();
    return members;
  }

  private map(): Readonly<Record<string, Value>> {
    const { line } = this;
    const map: Record<string, Value> = {};
    this.next();
    while (this.peek() !== '}') {
      if (this.peek() === '') throw this.error(`} to close the { of line ${line}`);
      const key = this.value();
      if (this.peek() === '}') throw new EdnError(line, 'a map has a key without a value');
      const name = typeof key === 'string' ? key : canonical(key);
      if (Object.hasOwn(map, name)) throw new EdnError(line, 'a map has a key twice');
      if (name === '__proto__') Object.defineProperty(map, name, { value: null, ...ordinary });
      map[name] = this.value();
    }
    this.next();
    return map;
  }

  /** Sorts the elements, because equal sets may be written in different orders. */
  private set(): Value {
    const elements = new Map(this.sequence('{').map((each) => [canonical(each), each]));
    const order = [...elements].sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0));
    return { '#set': order.map(([, element]) => element) };
  }

  private tagged(): Value {
    this.next();
    if (this.text[this.position] === '{') return this.set();
    const tag = this.token();
    if (tag.startsWith(':') && this.peek() === '{') return qualified(tag, this.map());
    // ##Inf, ##-Inf and ##NaN
    return tag.startsWith('#') ? { '##': tag.slice(1) } : { [`#${tag}`]: this.value() };
  }

  private string(): string {
    const from = this.line;
    let end = this.text.indexOf('"', this.position + 1);
    while (end > 0 && isEscaped(this.text, end)) end = this.text.indexOf('"', end + 1);
    if (end < 0) throw new EdnError(from, 'expected " to close the string that begins here');
    const text = this.text.slice(this.position + 1, end);
    this.position = end + 1;
    if (text.includes('\n')) this.line += text.split('\n').length - 1;
    if (!text.includes('\\')) return text;
    return text.replace(/\\(u[\da-fA-F]{4}|[^])/g, (written, name: string) => {
      if (name.length > 1) return String.fromCharCode(Number.parseInt(name.slice(1), 16));
      const character = escapes[name];
      if (character === undefined)
        throw new EdnError(from, `${written}: expected an escape such as \\n`);
      return character;
    });
  }

  private character(): Value {
    const name = this.text.slice(this.position + 1, this.position + 2);
    this.position += 2;
    return { '#char': /\w/.test(name) ? name + this.token() : name };
  }

  private token(): string {
    tokenPattern.lastIndex = this.position;
    const [token] = tokenPattern.exec(this.text) ?? [''];
    this.position += token.length;
    return token;
  }

  private atom(): Value {
    const token = this.token();
    if (token.startsWith(':')) return token;
    // As a symbol it would silently differ from the string that was meant.
    if (/^[“”„‘’]/.test(token)) throw this.error('a straight quote ("), found a smart quote');
    if (token === 'nil') return null;
    if (token === 'true' || token === 'false') return token === 'true';
    return exactNumber(token.replace(/[NM]$/, '')) ?? { '#symbol': token };
  }

  private error(expected: string): EdnError {
    return new EdnError(this.line, `expected ${expected}`);
  }
}

/** `#:a{:b 1}` is how Clojure shortens `{:a/b 1}`; there `:_/c` has no namespace. */
function qualified(namespace: string, map: Readonly<Record<string, Value>>): Value {
  const fields = Object.entries(map).map(([name, value]) => {
    const isBare = name.startsWith(':') && !name.includes('/');
    const whole = isBare ? `${namespace}/${name.slice(1)}` : name.replace(/^:_\//, ':');
    return [whole, value] as const;
  });
  return Object.fromEntries(fields);
}

/** Defines `__proto__` as an ordinary own property. */
const ordinary = { configurable: true, enumerable: true, writable: true };

const tokenPattern = /[^\s,()[\]{}";]*/y;

/** Whether an odd number of backslashes precedes the quote. */
function isEscaped(text: string, quote: number): boolean {
  let from = quote;
  while (text[from - 1] === '\\') from -= 1;
  return (quote - from) % 2 === 1;
}
