/** What changed in the state that a program passes to `observe`. */
import { isDeepStrictEqual } from 'node:util';
import { isObject, type Plain } from '../../engine/index.ts';
import { valueText } from '../../trace/index.ts';

export type View = Readonly<Record<string, Plain>>;

/** Of a longer value only the change is shown. */
const LONGEST = 60;
/** `shorten.ts` decides what remains of such a value. */
const KEPT = 2000;
const MOST_FIELDS = 4;

/** `holding = true, of = "account"`; '' when nothing has changed. */
export function shownText(before: View, now: View, omitted: readonly string[] = []): string {
  return Object.entries(now)
    .filter(([name]) => !omitted.includes(name))
    .flatMap(([name, value]) => changes(name, before[name], value))
    .join(', ');
}

/** The names of the fields that differ. */
export const changedFields = (before: View, now: View): string[] =>
  Object.keys(now).filter((name) => !isDeepStrictEqual(before[name], now[name]));

/** ` (unchanged: orders = 2)`; '' when every field has changed. */
export function unchangedText(before: View, now: View): string {
  const same = Object.entries(now).filter(([name, value]) =>
    isDeepStrictEqual(before[name], value),
  );
  const text = shownText({}, Object.fromEntries(same.slice(0, MOST_FIELDS)));
  return text === '' ? '' : ` (unchanged: ${text}${same.length > MOST_FIELDS ? ', …' : ''})`;
}

/** Truncating a long value could hide the change, so only the difference is shown. */
function changes(name: string, before: Plain | undefined, now: Plain | undefined): string[] {
  if (isDeepStrictEqual(before, now)) return [];
  const whole = [`${name} = ${now === undefined ? 'absent' : valueText(now, KEPT)}`];
  if (!isObject(before) || !isObject(now) || JSON.stringify(now).length <= LONGEST) return whole;
  if (Array.isArray(before) && Array.isArray(now)) {
    const first = now.findIndex((one, i) => !isDeepStrictEqual(one, before[i]));
    if (first < 0) return [`${name}.length = ${now.length}`];
    return first === 0 ? whole : [`${name} = […, ${valueText(now.slice(first), KEPT).slice(1)}`];
  }
  const keys = [...new Set([...Object.keys(before), ...Object.keys(now)])];
  const parts = keys.flatMap((key) => changes(`${name}.${key}`, before[key], now[key]));
  return parts.length > MOST_FIELDS ? whole : parts;
}
