/** Copies and compares plain data, for trees that only the recorder may change. */
import { isForkable, ModuleError, type Plain } from '../engine/index.ts';

type Fields = Readonly<Record<string, unknown>>;

/**
 * A deep copy. Frozen parts are shared, because they are deeply immutable. Forkable values become
 * plain data, and undefined fields are dropped.
 */
export function own(value: unknown): Plain {
  return copyOf(value, true);
}

/** Like `own`, but it also copies frozen parts, which may hold forkable values. */
export function plainCopy(value: unknown): Plain {
  return copyOf(value, false);
}

function copyOf(value: unknown, sharesFrozen: boolean): Plain {
  if (typeof value !== 'object' || value === null) return scalar(value ?? null);
  if (isForkable(value)) return copyOf(value.toPlain(), sharesFrozen);
  if (sharesFrozen && Object.isFrozen(value) && isPlain(value)) return value as Plain;
  if (Array.isArray(value)) return value.map((item) => copyOf(item, sharesFrozen));
  const copy: Record<string, Plain> = {};
  for (const field in value) {
    const content = (value as Fields)[field];
    if (content === undefined) continue;
    if (field === '__proto__') define(copy, copyOf(content, sharesFrozen));
    else copy[field] = copyOf(content, sharesFrozen);
  }
  return copy;
}

/** An assignment to __proto__ would not create a field. */
function define(copy: object, value: Plain): void {
  const common = { writable: true, enumerable: true, configurable: true };
  Object.defineProperty(copy, '__proto__', { ...common, value });
}

/** The registry's guard checks states. This checks all other values. */
function scalar(value: unknown): Plain {
  const kind = typeof value;
  if (kind === 'bigint' || kind === 'function' || kind === 'symbol') {
    const cause = new Error(`a ${kind} is not plain data: use a number, a string or null`);
    throw new ModuleError('the protocol', 'a message or log entry', cause);
  }
  return value as Plain;
}

/** Deep equality. An undefined field counts as absent, and `b` may contain forkable values. */
export function same(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) {
    return a !== a && b !== b;
  }
  if (isForkable(b)) return same(a, b.toPlain());
  if (Array.isArray(a) || Array.isArray(b)) {
    if (!Array.isArray(a) || !Array.isArray(b) || a.length !== b.length) return false;
    for (let i = 0; i < a.length; i++) if (!same(a[i], b[i])) return false;
    return true;
  }
  let count = 0;
  for (const field in a) {
    const content = (a as Fields)[field];
    if (content === undefined) continue;
    const other = fieldOf(b, field);
    if (content !== other && !same(content, other)) return false;
    count++;
  }
  for (const field in b) if ((b as Fields)[field] !== undefined) count--;
  return count === 0;
}

/** Ignores inherited properties such as `constructor`. */
function fieldOf(value: object, field: string): unknown {
  const content = (value as Fields)[field];
  return typeof content === 'function' || content === Object.prototype ? undefined : content;
}

function isPlain(value: object): boolean {
  return Array.isArray(value) || Object.getPrototypeOf(value) === Object.prototype;
}
