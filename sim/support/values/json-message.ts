/** A JSON message as its type and its fields: `AppendEntries term=3 prevLogIndex=2`. */
import { isMapping } from '../../engine/index.ts';
import { parseJson } from './json.ts';

export interface JsonMessage {
  /** '' if no field names it. */
  readonly type: string;
  readonly fields: string;
}

type Fields = Readonly<Record<string, unknown>>;

/** The fields that name a message, the most usual first. */
const TYPE_FIELDS = [
  /^[_@$]?type$/i,
  /^(?:msg|message|rpc|event)_?(?:type|kind|name)$/i,
  /^(?:kind|rpc|method)$/i,
  /^(?:t|op|cmd|action|event|tag)$/i,
];
/** The fields in which an envelope holds the message itself. */
const CONTENT_FIELD = /^(?:body|msg|message|payload|data|params|args)$/i;
const TYPE_NAME = /^[A-Za-z][\w.:/-]{0,39}$/;
const DEEPEST = 6;

/** Marks an integer that a JavaScript number cannot hold, such as a time in nanoseconds. */
const EXACT = '\uE000';

/** As `JSON.parse`, but `jsonMessage` gets all digits of a long integer. */
export const parseExactly = (text: string): unknown => parseJson(text, EXACT);

/** Null unless the text is a JSON object, or a list that begins with a type. */
export function readJsonMessage(text: string): JsonMessage | null {
  if (!/^\s*[{[]/.test(text)) return null;
  let value: unknown;
  try {
    value = parseExactly(text);
  } catch {
    return null;
  }
  if (isMapping(value)) return jsonMessage(value);
  const [type, content, ...more] = value as unknown[];
  if (!isTypeName(type) || !isMapping(content) || more.length > 0) return null;
  return { type, fields: fieldsText(Object.entries(content), 0) };
}

export function jsonMessage(message: Fields): JsonMessage {
  let entries = Object.entries(message);
  const [[tag, tagged] = []] = entries;
  // `{"AppendEntries": {…}}`, as Rust's serde writes an enum.
  if (entries.length === 1 && isTypeName(tag) && /^[A-Z]/.test(tag) && isMapping(tagged)) {
    return { type: tag, fields: fieldsText(Object.entries(tagged), 0) };
  }
  const content = entries.find(([name, value]) => CONTENT_FIELD.test(name) && isMapping(value));
  const inner = Object.entries(content?.[1] ?? {});
  const typed = typeAmong(entries) ?? typeAmong(inner);
  if (typed === undefined) return { type: '', fields: fieldsText(entries, 0) };
  if (!inner.some((entry) => entry !== typed && Object.hasOwn(message, entry[0]))) {
    entries = entries.flatMap((entry) => (entry === content ? inner : [entry]));
  }
  const others = entries.filter((entry) => entry !== typed);
  return { type: typed[1] as string, fields: fieldsText(others, 0) };
}

export const jsonMessageText = ({ type, fields }: JsonMessage): string =>
  `${type} ${fields}`.trim() || '{}';

function typeAmong(entries: readonly [string, unknown][]): [string, unknown] | undefined {
  return TYPE_FIELDS.flatMap((field) =>
    entries.filter(([name, value]) => field.test(name) && isTypeName(value)),
  )[0];
}

function fieldsText(entries: readonly [string, unknown][], depth: number): string {
  return entries
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => {
      const label = /^[\w$@.:/-]+$/.test(name) ? name : quoted(name);
      return `${label}=${valueText(value, depth)}`;
    })
    .join(' ');
}

/** A list of objects begins with its length: `1 [{term=3}]`. */
export function valueText(value: unknown, depth: number): string {
  if (typeof value === 'string') {
    if (value.startsWith(EXACT) && /^-?\d+$/.test(value.slice(1))) return value.slice(1);
    const isWord = /^[\w@/][\w@.:/+-]*$/.test(value) && Number.isNaN(Number(value));
    return isWord && !['true', 'false', 'null'].includes(value) ? value : quoted(value);
  }
  if (typeof value !== 'object' || value === null) return String(value);
  if (depth >= DEEPEST) return '…';
  if (isMapping(value)) return `{${fieldsText(Object.entries(value), depth + 1)}}`;
  const items = value as unknown[];
  const list = `[${items.map((item) => valueText(item, depth + 1)).join(', ')}]`;
  return depth === 0 && items.some(isMapping) ? `${items.length} ${list}` : list;
}

/** Control characters are escaped, so that a program's text cannot steer a terminal. */
function quoted(text: string): string {
  const escape = (one: string) => `\\u{${(one.codePointAt(0) ?? 0).toString(16)}}`;
  return JSON.stringify(text).replaceAll(/[\p{C}\p{Zl}\p{Zp}]/gu, escape);
}

const isTypeName = (value: unknown): value is string =>
  typeof value === 'string' && TYPE_NAME.test(value);

/** Checkers and stored traces have a large integer as a string. They do not see a symbol. */
const SENT = Symbol('as sent');

/** `exact` is the same message from `parseExactly`. */
export const withSent = <T extends object>(message: T, exact: unknown): T => ({
  ...message,
  [SENT]: exact,
});

/** The message for `jsonMessage` or `exactJson`. */
export const asSent = <T extends object>(message: T): T =>
  (message as { [SENT]?: T })[SENT] ?? message;

/** The inverse of `parseExactly`. */
export const exactJson = (value: unknown): string =>
  JSON.stringify(value ?? null).replaceAll(/(?<!\\)"\uE000(-?\d+)"/g, '$1');
