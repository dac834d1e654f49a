/** Writes data as JavaScript. Users' text stays text: every string is escaped. */

export const WIDTH = 100;

const escaped = (text: string) =>
  JSON.stringify(text)
    .slice(1, -1)
    .replaceAll(/[\u2028\u2029]/g, (one) => `\\u${one.charCodeAt(0).toString(16)}`)
    .replaceAll(/\\./g, (one) => (one === '\\"' ? '"' : one));

export const quote = (text: string): string => `'${escaped(text).replaceAll("'", "\\'")}'`;

/** A part of a string: text, or an expression. */
export type Piece = string | { readonly code: string };

export function template(pieces: readonly Piece[]): string {
  if (pieces.every((one) => typeof one === 'string')) return quote(pieces.join(''));
  const [only] = pieces;
  if (pieces.length === 1 && typeof only === 'object') return only.code;
  const inner = pieces.map((one) =>
    typeof one === 'string' ? escaped(one).replaceAll(/[`$]/g, '\\$&') : `\${${one.code}}`,
  );
  return `\`${inner.join('')}\``;
}

const isName = (key: string) => /^[a-z_$][\w$]*$/i.test(key);

const keyOf = (key: string) =>
  key === '__proto__' ? `[${quote(key)}]` : isName(key) ? key : quote(key);

/** `.name`, `[0]` or `['x-token']` */
export const member = (key: string): string =>
  isName(key) ? `.${key}` : `[${/^(?:0|[1-9]\d{0,8})$/.test(key) ? key : quote(key)}]`;

/** Plain data, in one line if that is at most `room` long. `write` makes the code of a string. */
export function literal(value: unknown, room: number, write = quote): string {
  if (typeof value === 'string') return write(value);
  if (typeof value !== 'object' || value === null) return String(value);
  if (Array.isArray(value)) {
    return `[${value.map((one) => literal(one, Infinity, write)).join(', ')}]`;
  }
  const line = `{ ${fields(value, Infinity, write).join(', ')} }`.replace(/^\{ {2}\}$/, '{}');
  if (line.length <= Math.max(room, 2)) return line;
  return `{\n${indented(fields(value, Math.max(room - 2, WIDTH - 20), write))}\n}`;
}

export function fields(value: object, room: number, write = quote): string[] {
  return Object.entries(value).map(
    ([key, one]) => `${keyOf(key)}: ${literal(one, room - key.length - 3, write)}`,
  );
}

export const indent = (text: string): string => text.replaceAll(/^(?=.)/gm, '  ');

export const indented = (items: readonly string[]): string =>
  items.map((item) => indent(`${item},`)).join('\n');
