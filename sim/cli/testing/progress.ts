/** The progress line of a search. */
import { perSecond } from '../terminal/index.ts';
import type { SearchTotals } from '../../pipeline/index.ts';
import { number as grouped } from '../../support/io/index.ts';

/** `12,288 of 20,000 runs  9,012 runs/s  880,310 events/s  40,211 states  …` */
export function progressText(
  { runs, timeMs }: { readonly runs: number; readonly timeMs: number },
  totals: SearchTotals,
  passedMs: number,
): string {
  const number = (value: number) => grouped(Math.round(value));
  const rate = totals.runs / passedMs;
  const leftMs = Math.min((runs - totals.runs) / rate, timeMs - passedMs);
  return [
    Number.isFinite(runs)
      ? `${number(totals.runs)} of ${number(runs)} runs`
      : `${number(totals.runs)} runs`,
    `${perSecond(totals.runs, passedMs)} runs/s`,
    `${perSecond(totals.events, passedMs)} events/s`,
    `${number(totals.states.size)} states`,
    totals.found === null ? 'no violation' : '1 violation',
    ...(Number.isFinite(leftMs) ? [`${number(Math.max(0, leftMs) / 1000)} s left`] : []),
  ].join('  ');
}
