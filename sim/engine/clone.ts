/** Copies of plain data: frozen parts are shared, forkable parts copy themselves. */
import type { Forkable } from './protocol.ts';

export function isForkable(value: object): value is Forkable {
  return typeof (value as Partial<Forkable>).fork === 'function';
}

/**
 * A copy that shares nothing mutable with `value` (see `Forkable` for what counts as immutable).
 */
export function clone<T>(value: T): T {
  if (typeof value !== 'object' || value === null) return value;
  if (isForkable(value)) return value.fork() as unknown as T;
  if (Object.isFrozen(value)) return value;
  if (Array.isArray(value)) {
    // `slice` keeps V8's element kind. `new Array` would create an array with holes.
    const copy: unknown[] = value.slice();
    for (let i = 0; i < copy.length; i++) {
      const item = copy[i];
      if (typeof item === 'object' && item !== null) copy[i] = clone(item);
    }
    return copy as T;
  }
  // If it were built field by field, V8 would turn an object of about 20 fields into a hash table.
  const copy = { ...value } as Record<string, unknown>;
  for (const field of Object.keys(copy)) {
    const content = copy[field];
    if (typeof content === 'object' && content !== null) copy[field] = clone(content);
  }
  return copy as T;
}

/**
 * `{ ...base, ...more }` for hot paths. V8 may give a spread object a shape of its own once it
 * gains a field or is frozen, which slows all code that reads it.
 */
export function merged<Base extends object, const More extends object>(
  base: Base,
  more: More,
): Omit<Base, keyof More> & More {
  return Object.assign({}, base, more);
}

/** A copy of the named fields only: what persist() writes. */
export function pick<T extends object>(value: T, fields: readonly string[]): Partial<T> {
  const copy: Record<string, unknown> = {};
  for (let i = 0; i < fields.length; i++) {
    const field = fields[i] as string;
    const content = (value as Record<string, unknown>)[field];
    copy[field] = typeof content === 'object' ? clone(content) : content;
  }
  return copy as Partial<T>;
}

/** Freezes plain data deeply, so that a handler that mutates a message throws. */
export function deepFreeze<T>(value: T): T {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return value;
  if (isForkable(value)) return value;
  for (const part of Object.values(value)) deepFreeze(part);
  return Object.freeze(value);
}
