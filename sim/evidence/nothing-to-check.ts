/** The gap of runs that decided nothing. */
import { countsOf, type Tally } from '../engine/index.ts';
import { reason, type Reason } from '../reasons/index.ts';
import type { Scenario } from '../scenario/index.ts';
import { featuresOf } from './features.ts';

/** Warns of the invariants that had nothing to check in any run. */
export function nothingToCheckWarnings(scenario: Scenario, tally: Readonly<Tally>): Reason[] {
  const invariants = Object.entries(countsOf(tally, 'nothing-to-check'))
    .filter(([, runs]) => runs === tally.runs)
    .map(([id]) => id);
  if (invariants.length === 0) return [];
  return [reason('nothing-to-check', { invariants }, featuresOf(scenario, tally))];
}
