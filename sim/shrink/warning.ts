/** Shrinks the run of a warning. Its test may well pass, so the shrink gets little work. */
import { aside, setAside, WARNING_GROUP } from '../engine/index.ts';
import type { Failure } from '../play/index.ts';
import { withStallCheck } from './stall.ts';
import { minimize, minimizeNow, type MinimizeOptions } from './minimize.ts';
import type { ShrunkFailure } from './stages.ts';

/** The share of a search's work that each stage of the shrinks of all its warnings may add. */
const SHARE_OF_SEARCH = 0.25;
/** Even a short search may add this much; see `workOf`. */
const LEAST_WORK = 150_000;
/** A shrink repeats its run a few times whatever its budget is, and gains nothing by that. */
const LEAST_TRIES = 8;

interface Searched {
  readonly work: number;
  readonly events: number;
}

/** The budget for one of a search's `warnings`. It is 0 if the run is too costly to shrink. */
export function budgetOfWarning({ steps }: Failure, searched: Searched, warnings: number): number {
  const budget = Math.max(SHARE_OF_SEARCH * searched.work, LEAST_WORK) / warnings;
  const workOfRun = (steps.length * searched.work) / Math.max(1, searched.events);
  return budget < LEAST_TRIES * workOfRun ? 0 : budget;
}

/** A shrink that throws leaves the run as it was found, so that it cannot change the verdict. */
export async function shrinkWarning(
  failure: Failure,
  limits: Pick<MinimizeOptions, 'isOutOfTime'> & { readonly budget: number },
): Promise<ShrunkFailure> {
  const canTry = limits.budget !== 0 && limits.isOutOfTime?.() !== true;
  if (!canTry) return orAsFound(null, failure);
  return orAsFound(await minimize(failure, limits).catch(setAside), failure);
}

/** The same for a property, which is synchronous and does not count its work. */
export function shrinkWarningNow(failure: Failure): ShrunkFailure {
  const shortest = aside(() => minimizeNow(failure, { budget: LEAST_WORK }));
  return orAsFound(shortest, failure);
}

function orAsFound(shortest: ShrunkFailure | null, failure: Failure): ShrunkFailure {
  if (shortest?.shrunk) return shortest;
  // Steps alone do not repeat a lack of progress in a cluster that has no more events.
  const isOfProgress = !failure.violation.invariant.startsWith(WARNING_GROUP);
  const withTime = isOfProgress ? aside(() => withStallCheck(failure)) : null;
  return { failure: withTime ?? failure, shrunk: null };
}
