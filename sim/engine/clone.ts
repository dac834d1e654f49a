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
    // Of the same kind as the original: `new Array` would make one with holes.
    const copy: unknown[] = value.slice();
    for (let i = 0; i < copy.length; i++) {
      const item = copy[i];
      if (typeof item === 'object' && item !== null) copy[i] = clone(item);
    }
    return copy as T;
  }
  // Built field by field, an object of some twenty fields would become a hash table.
  const copy = { ...value } as Record<string, unknown>;
  for (const field of Object.keys(copy)) {
    const content = copy[field];
    if (typeof content === 'object' && content !== null) copy[field] = clone(content);
  }
  return copy as T;
}

/**
 * `{ ...base, ...more }` for hot paths. Node 20 gives such an object a shape that no other has, as
 * soon as it gains a field or is frozen: that takes ten times as long, and slows all who read it.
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

/** Freezes plain data in depth, so that a handler that keeps and changes a message is found out. */
export function deepFreeze<T>(value: T): T {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return value;
  if (isForkable(value)) return value;
  for (const field of Object.keys(value)) {
    deepFreeze((value as Record<string, unknown>)[field]);
  }
  return Object.freeze(value);
}
