/** Requests with references to earlier answers. `try` both sends them and writes them as code. */

export interface Step {
  /** `GET /orders/{id}` */
  readonly operation: string;
  /** The variable for its answer. */
  readonly name: string;
  readonly method: string;
  /** With its query. It may contain references, and so may the strings of `body`. */
  readonly path: string;
  /** A string is sent as it is. */
  readonly body?: unknown;
  readonly isForm?: boolean;
  readonly headers?: Readonly<Record<string, string>>;
}

export type Sample = Omit<Step, 'operation' | 'name'>;

/** A variable, and the keys that lead to a value within it. */
export type Reference = readonly string[];

/** Private-use characters delimit a reference within a text. */
const REFERENCE = /\uE000([\da-f]+)\uE001/;

export const reference = (...keys: Reference): string =>
  `\uE000${Buffer.from(JSON.stringify(keys)).toString('hex')}\uE001`;

/** Digits that make a name new. Each sequence of steps has its own. */
export const KEY = reference('key');
/** A key that `unique()` never returns. */
export const SHARED_KEY = '1000';

/** A reference to a whole step has no text. It only says that the step comes first. */
export const isOrder = ([name, ...keys]: Reference): boolean => name !== 'key' && keys.length === 0;

/** The literal texts and the references of a text, in turn. */
export function partsOf(text: string): (string | Reference)[] {
  return text
    .split(REFERENCE)
    .map((part, i) => (i % 2 === 0 ? part : referenceIn(part)))
    .filter((part) => part !== '');
}

function referenceIn(hex: string): string | Reference {
  const keys = jsonIn(Buffer.from(hex, 'hex').toString());
  return Array.isArray(keys) ? keys.map(String) : `\uE000${hex}\uE001`;
}

export function jsonIn(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

export type Leaf = readonly [keys: readonly string[], value: unknown];

/** Bounds the work on a large or deeply nested answer. */
const MOST_DEPTH = 6;

/** The values that are no containers, the shallowest first. */
export function leavesOf(value: unknown, keys: readonly string[] = []): Leaf[] {
  if (typeof value !== 'object' || value === null) return [[keys, value]];
  if (keys.length === MOST_DEPTH) return [];
  return Object.entries(value)
    .slice(0, Array.isArray(value) ? 20 : 200)
    .flatMap(([key, one]) => leavesOf(one, [...keys, key]))
    .toSorted(([a], [b]) => a.length - b.length);
}

export function mapLeaves(value: unknown, change: (...leaf: Leaf) => unknown, keys: string[] = []) {
  const inner = (one: unknown, key: unknown): unknown =>
    mapLeaves(one, change, [...keys, String(key)]);
  if (Array.isArray(value)) return value.map(inner);
  if (typeof value !== 'object' || value === null) return change(keys, value);
  return Object.fromEntries(Object.entries(value).map(([key, one]) => [key, inner(one, key)]));
}

export const valueAt = (value: unknown, keys: Reference): unknown =>
  keys.reduce(
    (inner: unknown, key) =>
      Object(inner) === inner && Object.hasOwn(inner as object, key)
        ? Reflect.get(inner as object, key)
        : undefined,
    value,
  );

export function referencesIn(value: unknown): Reference[] {
  const found: Reference[] = [];
  mapLeaves(value, (_, one) => {
    if (typeof one === 'string') found.push(...partsOf(one).filter((part) => Array.isArray(part)));
  });
  return found;
}

/** Replaces the references. One that is a whole string keeps its type, such as a numeric id. */
export function filled<Value>(value: Value, scope: object): Value {
  return mapLeaves(value, (_, one) => {
    if (typeof one !== 'string') return one;
    const parts = partsOf(one).map((part) =>
      typeof part === 'string' ? part : isOrder(part) ? '' : valueAt(scope, part),
    );
    return parts.length === 1 ? parts[0] : parts.map(String).join('');
  }) as Value;
}

/** The fields of a form, with nested ones as `user[name]`. */
export const formFields = (body: unknown): Record<string, string> =>
  Object.fromEntries(
    leavesOf(body ?? {}).map(([[first = '', ...rest], value]) => [
      first + rest.map((key) => `[${key}]`).join(''),
      String(value),
    ]),
  );

/** For comparing names: `user_id` and `userId` are the same. */
export const plainName = (name: string): string => name.toLowerCase().replaceAll(/[^a-z\d]/g, '');

export const singular = (word: string): string =>
  word.replace(/ies$/, 'y').replace(/(?<=ss|x|ch|sh)es$|(?<![su])s$/, '');
