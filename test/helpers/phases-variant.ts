/** Only the runs of `phases` that draw one variant. */
import type { SearchStrategy } from '../../sim/search/index.ts';
import { phases, phasesRuns, type Variant } from '../../sim/search/phases/index.ts';

/** Only the runs of `phases` that draw this variant. */
export function phasesWith(variant: Variant): SearchStrategy {
  return { ...phases, begin: (context) => phasesRuns(context, variant) };
}
