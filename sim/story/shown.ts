/** What a program shows by `observe`, as far as it is new. */
import type { Plain } from '../engine/index.ts';
import { valueText } from '../trace/index.ts';

type View = Readonly<Record<string, Plain>>;

/** `holding: true, of: "account"`; '' when nothing has changed. */
export function shownText(before: View, now: View): string {
  return Object.entries(now)
    .filter(([name, value]) => JSON.stringify(value) !== JSON.stringify(before[name]))
    .map(([name, value]) => `${name}: ${valueText(value)}`)
    .join(', ');
}
