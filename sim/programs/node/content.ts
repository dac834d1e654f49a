/**
 * What an object holds outside its enumerable fields. A copy of those fields alone would make
 * different values equal, so programs and classes convert or refuse such an object.
 */
import { types } from 'node:util';
import { Script } from 'node:vm';

export class UncopyableError extends TypeError {}

/** The data that stands for an object, or the object itself if its fields are its data. */
export function contentOf(value: object): unknown {
  if (types.isPromise(value)) throw new UncopyableError('a promise is not data: await it');
  const hasNext = typeof Reflect.get(value, 'next') === 'function';
  if (hasNext && (Symbol.iterator in value || Symbol.asyncIterator in value)) {
    throw new UncopyableError('an iterator is not data: spread it into an array');
  }
  const { toJSON } = value as { readonly toJSON?: unknown };
  if (typeof toJSON === 'function') return toJSON.call(value);
  if (types.isNativeError(value)) return errorFields(value);
  if (types.isRegExp(value)) return String(value);
  return types.isBoxedPrimitive(value) ? value.valueOf() : value;
}

export function errorFields(error: Error): object {
  return Object.assign({ name: error.name, message: error.message }, error);
}

/**
 * Throws if a copy of these `count` fields would lack the content of their object. Private fields
 * may accompany public ones, unless the copy `isCompared` as a whole. A caller that `readsHidden`
 * compares getters and fields that are not enumerable by itself.
 */
export function expectContentInFields(
  value: object,
  count: number,
  isCompared: boolean,
  readsHidden = false,
): void {
  if (count > 0 && !isCompared) return;
  const { constructor: Class } = value;
  if (typeof Class === 'function' && hasPrivateFields(Class)) {
    throw new UncopyableError(`a ${Class.name} has private fields: copy them, or add toJSON`);
  }
  if (count > 0) return;
  const hides = hidesContent(value, readsHidden) || (isCompared && !readsHidden && hasData(value));
  if (!hides) return;
  const name = (Reflect.get(value, Symbol.toStringTag) as string | undefined) ?? Class?.name;
  throw new UncopyableError(`a ${name || 'value'} has no fields to copy: convert it to plain data`);
}

/** Without the last, which is `Object.prototype` of whichever realm. */
function prototypesOf(value: object): object[] {
  const prototypes: object[] = [];
  for (let one = Reflect.getPrototypeOf(value); one !== null; one = Reflect.getPrototypeOf(one)) {
    prototypes.push(one);
  }
  return prototypes.slice(0, -1);
}

/** For an object without fields: whether it is more than an empty record or a marker. */
function hidesContent(value: object, readsHidden: boolean): boolean {
  const prototypes = prototypesOf(value);
  if (prototypes.length === 0) return false;
  if (Symbol.toStringTag in value || Symbol.iterator in value) return true;
  if (types.isBoxedPrimitive(value)) return true;
  return !readsHidden && (Reflect.ownKeys(value).length > 0 || prototypes.some(hasGetter));
}

function hasGetter(prototype: object): boolean {
  return Object.values(Object.getOwnPropertyDescriptors(prototype)).some((one) => 'get' in one);
}

/** Whether it has data under a symbol or in a hidden field, or inherits data. */
function hasData(value: object): boolean {
  const inherited = prototypesOf(value).flatMap(
    (prototype) => Object.values(prototype) as unknown[],
  );
  return Reflect.ownKeys(value).length > 0 || inherited.some((one) => typeof one !== 'function');
}

/** The entries of a `Map` whose keys have become text. Two keys must not become one. */
export function distinctEntries<Entry extends readonly [string, unknown]>(
  entries: Entry[],
): Entry[] {
  if (new Set(entries.map(([name]) => name)).size === entries.length) return entries;
  throw new UncopyableError('two keys of a Map read alike: spread it into an array');
}

/** The second form is what TypeScript makes of the first for older targets. */
const PRIVATE_FIELD = /this\.#\w+\b(?!\()|PrivateField/g;
const publicClasses = new WeakSet<object>();

function hasPrivateFields(Class: object): boolean {
  if (publicClasses.has(Class)) return false;
  for (let one: unknown = Class; typeof one === 'function'; one = Object.getPrototypeOf(one)) {
    const text = Function.prototype.toString.call(one);
    // A syntax error in place of each match does no harm if all are in comments or strings.
    const broken = text.replaceAll(PRIVATE_FIELD, '@@');
    if (broken !== text && !compiles(broken)) return true;
  }
  publicClasses.add(Class);
  return false;
}

function compiles(expression: string): boolean {
  try {
    void new Script(`(${expression})`);
    return true;
  } catch {
    return false;
  }
}
