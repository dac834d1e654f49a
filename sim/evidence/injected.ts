/** The faults that runs have injected. */
import { countsOf, type Tally } from '../engine/index.ts';

/** The end of a fault and the request of an administrator are scheduled like faults. */
const ENDS = /^(?:heal|restart|resume|end|request)\b/;

export function faultsIn(tally: Readonly<Tally>): Record<string, number> {
  const all = Object.entries(countsOf(tally, 'fault'));
  return Object.fromEntries(all.filter(([kind]) => !ENDS.test(kind)));
}
