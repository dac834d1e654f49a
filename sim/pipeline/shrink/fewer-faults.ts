/**
 * The faults of one run may depend on each other's timing, so that none can be removed. Another run
 * with the same failure often needs fewer, and costs less than further moves of these.
 */
import { failureId } from '../../engine/index.ts';
import type { Found } from '../../search/index.ts';
import { search } from '../find/search.ts';
import type { Target } from '../target.ts';
import type { ShrunkFailure } from './minimize.ts';

/** Few bugs need more faults than this. */
const FEW_FAULTS = 2;
/** The search gets this share of the work of the first shrink. */
const SHARE = 0.5;

export const faultsIn = ({ failure }: ShrunkFailure): number =>
  failure.timeline?.faults.length ?? Infinity;

/** Null unless the allowance has left `first` with many faults, and another run fails alike. */
export async function lessTangledRun(
  given: Target,
  first: ShrunkFailure,
  isOver: () => boolean,
): Promise<Found | null> {
  const { shrunk, found } = first;
  if (!found || shrunk?.canGoFurther !== true || faultsIn(first) <= FEW_FAULTS) return null;
  // So the seed that repeats the first run also repeats this search.
  const target = { ...given, seed: `fewer/${found.worldSeed}`, hasConsecutiveSeeds: false };
  const id = failureId(found.violation);
  const totals = await search(target, {
    runs: Infinity,
    work: SHARE * shrunk.events,
    isOutOfTime: isOver,
    isWanted: (_, violation) => violation !== null && failureId(violation) === id,
  });
  return isOver() ? null : totals.found;
}
