/**
 * A fast path for large objects with integer keys, such as log slots, which mostly grow at the end.
 * Indexing by number is several times as fast as iterating over string keys.
 */
import type { Part } from './part.ts';

const LONG = 16;
/** How far beyond the last key new ones are looked for. */
const REACH = 64;

/** The keys that were appended, if all of `parts` are unchanged. Otherwise null. */
export function appendedNumbers(
  parts: readonly Part[],
  fields: Readonly<Record<string, unknown>>,
): string[] | null {
  if (parts.length < LONG) return null;
  const lastKey = (parts[parts.length - 1] as Part).key;
  // Objects list integer keys first, so if the last key is an integer, all are.
  if (!/^[1-9]\d{0,8}$/.test(lastKey as string)) return null;
  for (const { key, value, isMutable } of parts) {
    if (isMutable || fields[+key] !== value) return null;
  }
  const wanted = Object.values(fields).length - parts.length;
  const added: string[] = [];
  for (let i = +lastKey + 1; added.length < wanted && i <= +lastKey + REACH; i++) {
    if (fields[i] !== undefined) added.push(`${i}`);
  }
  return added.length === wanted ? added : null;
}
