/** The gap of runs that decided nothing. */
import { countsOf, type Tally } from '../engine/index.ts';
import { reason, type Reason } from '../reasons/index.ts';

/** Warns of the invariants that had nothing to check in any run. */
export function nothingToCheckWarnings(tally: Readonly<Tally>): Reason[] {
  const invariants = Object.entries(countsOf(tally, 'nothing-to-check'))
    .filter(([, runs]) => runs === tally.runs)
    .map(([id]) => id);
  return invariants.length === 0 ? [] : [reason('nothing-to-check', { invariants })];
}
