/** Estimates of memory, by which the adversary bounds all that it keeps. */
import { isForkable } from '../../engine/index.ts';

const POINTER_BYTES = 8;
export const OBJECT_BYTES = 48;
/** Anything deeper is taken to be cyclic. */
const DEEPEST = 64;

/** Infinity if it exceeds `limit`. Shared parts count each time. */
export function bytesOf(value: unknown, limit: number): number {
  const left = leftAfter(value, limit, 0);
  return left < 0 ? Infinity : limit - left;
}

function leftAfter(value: unknown, budget: number, depth: number): number {
  if (typeof value === 'string') return budget - POINTER_BYTES - value.length;
  if (typeof value !== 'object' || value === null) return budget - POINTER_BYTES;
  if (depth > DEEPEST) return -1;
  let left = budget - OBJECT_BYTES;
  if (Array.isArray(value)) {
    for (let i = 0; i < value.length && left >= 0; i++) left = leftAfter(value[i], left, depth + 1);
    return left;
  }
  if (isForkable(value)) return leftAfter(value.toPlain(), left, depth + 1);
  for (const key in value) {
    if (left < 0) break;
    left = leftAfter((value as Record<string, unknown>)[key], left, depth + 1);
  }
  return left;
}
