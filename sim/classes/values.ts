/** Copies values between a node's objects and the engine's frozen plain data. */
import { types } from 'node:util';
import { isMapping, type Plain } from '../engine/index.ts';
import {
  contentOf,
  distinctEntries,
  errorFields,
  expectContentInFields,
  UncopyableError,
} from '../programs/node/index.ts';
import { hasHiddenFields, hiddenFieldsIn, keepHiddenFields } from './hidden-fields.ts';

export type Fields = { readonly [field: string]: Plain | undefined };

/** The realm's own constructors. A promise of the host would not settle within an event. */
export interface Builtins {
  readonly Promise: PromiseConstructor;
  readonly Map: MapConstructor;
  readonly Set: SetConstructor;
  readonly Date: DateConstructor;
  readonly RegExp: RegExpConstructor;
  object(): Record<string, unknown>;
  array(): unknown[];
}

/** Below the engine's limit, which also counts what contains the value. */
const DEEPEST = 60;
/** The depth of an observed field, such as `decisions`. Invariants compare what is deeper. */
const FIELD_DEPTH = 1;

export function isFields(value: unknown): value is Fields {
  return isMapping(value);
}

/** For messages and the disk: `restored` gives the value back. Equal parts of `old` are reused. */
export function stored(value: unknown, old?: Plain): Plain {
  return copy(value, old, tagged, 0);
}

/** For observations, which people and invariants read. It returns `old` if nothing differs. */
export function shown(value: unknown, old?: Plain): Plain {
  return copy(value, old, simplified, 0);
}

/** Replaces a value that is not plain data. Returns the value itself to have its fields copied. */
type Replace = (value: unknown, depth: number) => unknown;

function copy(value: unknown, old: Plain | undefined, replace: Replace, depth: number): Plain {
  if (typeof value === 'number' || typeof value === 'string') return value;
  if (typeof value === 'boolean' || value === null) return value;
  if (depth > DEEPEST) {
    throw new UncopyableError(`the value contains itself, or has more than ${DEEPEST} levels`);
  }
  if (Array.isArray(value)) return copyList(value, old, replace, depth + 1);
  const other = isOrdinary(value) ? value : replace(value, depth);
  return isFields(other)
    ? copyFields(other, old, replace, depth + 1)
    : copy(other, old, replace, depth + 1);
}

/** The fast test for the usual case. */
function isOrdinary(value: unknown): boolean {
  if (typeof value !== 'object') return false;
  const fields = value as Readonly<Record<PropertyKey, unknown>>;
  return (
    fields[Symbol.toStringTag] === undefined &&
    fields['toJSON'] === undefined &&
    fields['stack'] === undefined &&
    fields['exec'] === undefined &&
    fields['$'] === undefined
  );
}

function copyList(list: unknown[], old: Plain | undefined, replace: Replace, depth: number): Plain {
  const before = Array.isArray(old) ? (old as readonly Plain[]) : undefined;
  const { length } = list;
  let items: Plain[] | undefined = before?.length === length ? undefined : [];
  for (let i = 0; i < length; i++) {
    const known = before !== undefined && i < before.length ? before[i] : undefined;
    const item = copy(list[i], known, replace, depth);
    if (items === undefined && Object.is(item, known)) continue;
    (items ??= firstItems(before as readonly Plain[], i)).push(item);
  }
  return items === undefined ? (before as Plain) : Object.freeze(items);
}

function firstItems(from: readonly Plain[], count: number): Plain[] {
  const items: Plain[] = [];
  for (let i = 0; i < count; i++) items.push(from[i] as Plain);
  return items;
}

function copyFields(value: Fields, old: Plain | undefined, replace: Replace, depth: number): Plain {
  const before = isFields(old) ? old : undefined;
  const oldNames = before === undefined ? [] : Object.keys(before);
  // The copy begins at the first difference, because most of a log has none.
  let fields: Record<string, Plain> | undefined;
  let same = 0;
  let count = 0;
  const isObserved = replace === simplified && depth === FIELD_DEPTH;
  // Only in this form of loop does V8 read the fields of any shape without a lookup.
  for (const name in value) {
    if (!Object.prototype.hasOwnProperty.call(value, name)) continue;
    count++;
    const part: unknown = value[name];
    if (part === undefined || typeof part === 'function' || name === '__proto__') continue;
    const known = before?.[name];
    const item =
      typeof part === 'number' || typeof part === 'string'
        ? part
        : copy(part, known, isObserved ? replaceFor(value, name) : replace, depth);
    if (fields === undefined && oldNames[same] === name && Object.is(item, known)) same++;
    else (fields ??= firstFields(before, oldNames, same))[name] = item;
  }
  const isCompared = replace !== tagged && depth > FIELD_DEPTH;
  const mustAgree = replace === decided || replace === logged;
  expectContentInFields(value, count, isCompared, mustAgree);
  const isSame = fields === undefined && before !== undefined && same === oldNames.length;
  if (isSame && replace === logged && hasHiddenFields(before, undefined)) return before;
  const hidden = mustAgree ? hiddenFieldsIn(value, count, shown) : undefined;
  if (isSame && (!mustAgree || hasHiddenFields(before, hidden))) return before;
  const copied = Object.freeze(fields ?? firstFields(before, oldNames, same));
  if (hidden !== undefined) keepHiddenFields(copied, hidden);
  return copied;
}

/** Schism's own invariants compare decisions, applied data and Raft's logs between nodes. */
function replaceFor(observation: Fields, name: string): Replace {
  if (name === 'decisions') return decided;
  if (name === 'appliedData') return applied;
  return name === 'log' && 'commitIndex' in observation ? logged : simplified;
}

function firstFields(from: Fields | undefined, names: readonly string[], count: number) {
  const fields: Record<string, Plain> = {};
  for (let i = 0; i < count; i++) fields[names[i] as string] = from?.[names[i] as string] as Plain;
  return fields;
}

function tagged(value: unknown): unknown {
  if (value === undefined) return { $: 'undefined' };
  if (typeof value === 'bigint') return { $: 'bigint', value: String(value) };
  if (Buffer.isBuffer(value)) return { $: 'Buffer', value: hexOf(value) };
  if (isBinary(value)) return { $: Reflect.get(value, Symbol.toStringTag), value: hexOf(value) };
  if (types.isMap(value)) return { $: 'Map', value: [...value] };
  if (types.isSet(value)) return { $: 'Set', value: [...value] };
  if (types.isDate(value)) return { $: 'Date', value: value.getTime() };
  if (types.isNativeError(value)) return { $: 'Error', value: errorEntries(value) };
  if (types.isRegExp(value)) return { $: 'RegExp', value: [value.source, value.flags] };
  expectCloneable(value);
  const data = asData(value);
  return isFields(data) && '$' in data ? { $: 'Object', value: Object.entries(data) } : data;
}

/** Stands for the `cause` that an error's constructor has set, which is not enumerable. */
const HIDDEN_CAUSE = '[cause]';

function errorEntries(error: Error): [string, unknown][] {
  const fields = errorFields(error);
  const entries = Object.entries(fields);
  const hasHiddenCause = error.cause !== undefined && !('cause' in fields);
  return hasHiddenCause ? [...entries, [HIDDEN_CAUSE, error.cause]] : entries;
}

function simplified(value: unknown, depth: number): unknown {
  if (value === undefined) return null;
  if (typeof value === 'symbol') return value.description ?? '';
  if (typeof value === 'bigint') {
    return Number.isSafeInteger(Number(value)) ? Number(value) : String(value);
  }
  if (isBinary(value)) return hexOf(value);
  if (types.isSet(value)) return depth > FIELD_DEPTH ? sortedMembers(value) : [...value];
  if (types.isNativeError(value)) return errorFields(value);
  if (!types.isMap(value)) return asData(value);
  const entries = [...value].map(([key, item]) => [keyText(key), item] as const);
  return Object.fromEntries(distinctEntries(entries));
}

/** As `simplified`. For decisions, `copyFields` also notes what it leaves out. */
function decided(value: unknown, depth: number): unknown {
  if (!types.isNativeError(value)) return simplified(value, depth);
  const fields = errorFields(value);
  if ('cause' in fields || value.cause === undefined) return fields;
  // It stays hidden as in the error, and is compared like any other hidden field.
  return Object.defineProperty(fields, 'cause', { value: causesOf(value) });
}

/** As `decided`. A log is long, so an unchanged part without hidden fields is examined once. */
function logged(value: unknown, depth: number): unknown {
  return decided(value, depth);
}

/** As `simplified`, but the field itself is compared too, so a `Set` there is sorted. */
function applied(value: unknown, depth: number): unknown {
  return simplified(value, depth + 1);
}

/** The cause of an error, the cause of that, and so on. */
function causesOf(error: Error): unknown[] {
  const causes = new Set([error.cause]);
  for (const cause of causes) if (types.isNativeError(cause)) causes.add(cause.cause);
  return [...causes];
}

/** Equal sets must have equal copies, in whatever order the nodes have filled them. */
function sortedMembers(set: ReadonlySet<unknown>): unknown[] {
  const members = [...set].map((member) => ({ member, text: keyText(member) }));
  members.sort((a, b) => Number(a.text > b.text) - Number(a.text < b.text));
  return members.map(({ member }) => member);
}

function keyText(key: unknown): string {
  const plain = shown(key);
  return typeof plain === 'string' ? plain : JSON.stringify(plain);
}

function asData(value: unknown): unknown {
  if (typeof value !== 'object') throw new UncopyableError(`a ${typeof value} is not data`);
  return contentOf(value as object);
}

/** Node refuses to send a Temporal value or a URL. Its `toJSON` would turn it into a string. */
function expectCloneable(value: unknown): void {
  const tag: unknown = Reflect.get(Object(value) as object, Symbol.toStringTag);
  if (typeof tag !== 'string' || !/^(?:Temporal\.\w+|URL)$/.test(tag)) return;
  throw new UncopyableError(`a ${tag} cannot be cloned: use its toString()`);
}

function isBinary(value: unknown): value is ArrayBufferView | ArrayBuffer {
  return ArrayBuffer.isView(value) || types.isArrayBuffer(value);
}

function hexOf(value: ArrayBufferView | ArrayBuffer): string {
  if (!ArrayBuffer.isView(value)) return Buffer.from(value).toString('hex');
  return Buffer.from(value.buffer, value.byteOffset, value.byteLength).toString('hex');
}

/** A fresh copy, which the node may change. */
export function restored(value: Plain | undefined, own: Builtins): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (!isFields(value)) {
    const items = own.array();
    for (let i = 0; i < value.length; i++) items.push(restored(value[i], own));
    return items;
  }
  if (typeof value['$'] === 'string') {
    const content = restored(value['value'], own);
    try {
      return untagged(value['$'], content as never, own);
    } catch {
      // A Byzantine node has changed it.
      return content;
    }
  }
  const fields = own.object();
  for (const name in value) fields[name] = restored(value[name], own);
  return fields;
}

function untagged(tag: string, content: never, own: Builtins): unknown {
  if (tag === 'undefined') return undefined;
  if (tag === 'bigint') return BigInt(content);
  if (tag === 'Map') return new own.Map(content);
  if (tag === 'Set') return new own.Set(content);
  if (tag === 'Date') return new own.Date(content);
  if (tag === 'Object') return Object.assign(own.object(), Object.fromEntries(content));
  if (tag === 'RegExp') return new own.RegExp(...(content as [string, string]));
  if (tag === 'Error') return restoredError(Object.fromEntries(content));
  // A small Buffer lies in a pool that all nodes share.
  const { buffer } = new Uint8Array(Buffer.from(content, 'hex'));
  if (tag === 'ArrayBuffer') return buffer;
  if (tag === 'Buffer') return Buffer.from(buffer);
  if (!/^DataView$|\d(?:Clamped)?Array$/.test(tag)) return content;
  return Reflect.construct(Reflect.get(globalThis, tag) as typeof DataView, [buffer]);
}

const ERRORS = [EvalError, RangeError, ReferenceError, SyntaxError, TypeError, URIError];

function restoredError(all: Readonly<Record<string, unknown>>): Error {
  const { [HIDDEN_CAUSE]: cause, ...fields } = all;
  const Kind = ERRORS.find(({ name }) => name === fields['name']) ?? Error;
  return Object.assign(new Kind('remote', cause === undefined ? {} : { cause }), fields);
}
