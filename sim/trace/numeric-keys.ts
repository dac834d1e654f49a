/**
 * A long table by numbers, such as the slots of a log, mostly grows at its end. To see that by
 * numbers is several times as fast as by a loop over names, which makes a text of each.
 */
import type { Part } from './part.ts';

const LONG = 16;
/** How far behind the last number new ones are looked for. */
const REACH = 64;

/** The names of the new fields, if all of `parts` are unchanged before them; else null. */
export function appendedNumbers(
  parts: readonly Part[],
  fields: Readonly<Record<string, unknown>>,
): string[] | null {
  if (parts.length < LONG) return null;
  const lastKey = (parts[parts.length - 1] as Part).key;
  // An object has integers before all other names: if the last is one, all are.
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
