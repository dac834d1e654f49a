/** The faults that runs have injected. */
import { countsOf, recordsIn, type FaultAction, type Tally } from '../engine/index.ts';

/** The end of a fault and the request of an administrator are scheduled like faults. */
const ENDS = /^(?:heal|restart|resume|end|request)\b/;

/** A drift has no end of its own kind: it ends when its rate is set to 0. */
export function endsDrift(action: FaultAction): boolean {
  return action.kind === 'clock-drift' && action['ppm'] === 0;
}

/** Also those that have hit nothing. They test nothing, so evidence comes from `hitsIn`. */
export function faultsIn(tally: Readonly<Tally>): Record<string, number> {
  const all = Object.entries(countsOf(tally, 'fault'));
  return Object.fromEntries(all.filter(([kind]) => !ENDS.test(kind)));
}

/** How many faults of each kind have hit something, the most frequent kind first. */
export function hitsIn(tally: Readonly<Tally>): Record<string, number> {
  const counts = faultsIn(tally);
  for (const { kind, hasHit, count } of recordsIn(tally, 'fault-effect')) {
    if (!hasHit) counts[kind] = (counts[kind] ?? 0) - count;
  }
  const hits = Object.entries(counts).filter(([, count]) => count > 0);
  return Object.fromEntries(hits.toSorted(([a, m], [b, n]) => n - m || (a < b ? -1 : 1)));
}

/** With some seeds, fewer runs have no fault: a `break` strikes only while a connection is open. */
const ENOUGH_RUNS = 20;

/** Whether many runs had no fault at all. Which kinds struck otherwise depends on the seed. */
export function isFaultless(tally: Readonly<Tally>): boolean {
  return (tally.runs ?? 0) >= ENOUGH_RUNS && Object.keys(faultsIn(tally)).length === 0;
}
