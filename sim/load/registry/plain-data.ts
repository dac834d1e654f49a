/** The fast test that a user's value is plain data. Only if it fails does the engine say why. */
import { DEEPEST, deepFreeze, isForkable, isRecord, isScalar } from '../../engine/index.ts';
import { oddityIn } from '../../engine/index.ts';

/** As `oddityIn`. It also freezes the contents of frozen parts. */
export function problemIn(value: unknown, place: string): string | null {
  const isObject = typeof value === 'object' && value !== null;
  return isObject && isPlainObject(value, 0) ? null : oddityIn(value, place);
}

/**
 * For a state or a message around every call of a user's handler. It stops at the first problem,
 * builds no text, and does not ask whether the value itself is frozen.
 */
export function isPlainData(value: object): boolean {
  return isPlainObject(value, 0, false);
}

/** Frozen values that have passed, each with the depth at which it did. They cannot change. */
const passed = new WeakMap<object, number>();

function isPlainObject(value: object, depth: number, mayBeFrozen = true): boolean {
  if (depth > DEEPEST) return false;
  // Asking is slow, and needless for the many objects that hold only scalars.
  let isFrozen: boolean | undefined = mayBeFrozen ? undefined : false;
  if (Array.isArray(value)) {
    for (let i = 0; i < value.length; i++) {
      const part: unknown = value[i];
      if (isScalar(part) || part === null) continue;
      if (isFrozen === undefined) {
        isFrozen = Object.isFrozen(value);
        if (isFrozen && hasPassed(value, depth)) return true;
      }
      if (typeof part !== 'object' || !isPlainObject(part, depth + 1)) return false;
    }
  } else {
    // Reading a prototype is slow, so the loop looks for inherited fields instead.
    if (value.constructor !== Object) {
      if (isForkable(value)) return true;
      if (!isRecord(value)) return false;
    }
    // The order does not matter here. `Object.values` makes the whole search slower.
    for (const field in value) {
      if (!Object.prototype.hasOwnProperty.call(value, field)) return isForkable(value);
      const part = (value as Readonly<Record<string, unknown>>)[field];
      if (isScalar(part) || part === null || part === undefined) continue;
      if (isFrozen === undefined) {
        isFrozen = Object.isFrozen(value);
        if (isFrozen && hasPassed(value, depth)) return true;
      }
      if (typeof part !== 'object' || !isPlainObject(part, depth + 1)) return isForkable(value);
    }
  }
  if (isFrozen === true) {
    // Frozen values are shared and never copied, so their contents must not change either.
    for (const part of Object.values(value)) deepFreeze(part);
    passed.set(value, depth);
  }
  return true;
}

function hasPassed(value: object, depth: number): boolean {
  return depth <= (passed.get(value) ?? -1);
}
