/** An estimate of the memory that a copy of a world holds on to. */
import { DEEPEST, isForkable, type World } from '../../engine/index.ts';

const CHARACTERS_PER_VALUE = 16;

/** The number of values in states, disks and messages. Infinity if it exceeds `limit`. */
export function weightOf({ nodes, clients, schedule }: World, limit: number): number {
  const roots: unknown[] = clients.map(({ state }) => state);
  for (const { state, durable, twin } of nodes) roots.push(state, durable, twin?.state);
  // The messages of a broadcast share their payload.
  const payloads = new Set<unknown>();
  schedule.each(({ payload }) => payloads.add(payload));
  return schedule.size + weightOfValue([...roots, ...payloads], limit - schedule.size);
}

/** The number of values within this one. Infinity if it exceeds `limit`. */
export function weightOfValue(value: unknown, limit: number): number {
  const left = leftAfter(value, limit, 0);
  return left < 0 ? Infinity : limit - left;
}

/** What is left of `budget` after the weight of a value. It stops counting below zero. */
function leftAfter(value: unknown, budget: number, depth: number): number {
  let left = budget - 1;
  if (typeof value === 'string') return left - Math.floor(value.length / CHARACTERS_PER_VALUE);
  if (typeof value !== 'object' || value === null || left < 0) return left;
  if (depth > DEEPEST) return -1;
  if (Array.isArray(value)) {
    for (let i = 0; i < value.length && left >= 0; i++) left = leftAfter(value[i], left, depth + 1);
    return left;
  }
  if (isForkable(value)) return leftAfter(value.toPlain(), left, depth + 1);
  // The order does not matter here, and `Object.values` is several times slower.
  for (const field in value) {
    left = leftAfter((value as Readonly<Record<string, unknown>>)[field], left, depth + 1);
  }
  return left;
}
