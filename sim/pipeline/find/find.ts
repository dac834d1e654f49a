/** Searches for a failure, shrinks it, and optionally tries further failures. */
import { setAside, failureId } from '../../engine/index.ts';
import { BATCH, type Found } from '../../search/index.ts';
import { during } from '../../support/io/index.ts';
import { failureOf } from '../failure.ts';
import type { Failure } from '../../play/index.ts';
import { followThrough, type Followed } from './follow-through.ts';
import {
  allowanceAfter,
  FEW_FAULTS,
  lengthOf,
  minimize,
  outageOf,
  type MinimizeOptions,
  type ShrunkFailure,
} from '../../shrink/index.ts';
import type { SearchTotals } from './totals.ts';
import { search, type SearchOptions } from './search.ts';
import { anotherRun, shorterRun, toldIn, workOfLong } from './shorter-run.ts';
import type { Target } from '../target.ts';

export interface FindOptions extends SearchOptions {
  /** Shrink this many runs with the same failure and keep the shortest; default 1. */
  readonly attempts?: number;
  /** Limits for shrinking. The search's `isOutOfTime` does not apply to it. */
  readonly shrink?: Pick<
    MinimizeOptions,
    'budget' | 'allowance' | 'isOutOfTime' | 'onShrink' | 'replaceTangled'
  >;
  /** After an early warning, look for its harm and report that instead. */
  readonly followsThrough?: boolean;
  /** If the shrunk run is still long, look for a shorter run with the same failure. */
  readonly triesShorterRun?: boolean;
}

/** The first two stages of a test, for a caller that needs no report. */
export async function find(
  given: Target,
  options: FindOptions,
): Promise<{ readonly totals: SearchTotals; readonly shortest: ShrunkFailure | null }> {
  const totals = await search(given, options);
  if (totals.found === null) return { totals, shortest: null };
  const { isOutOfTime = options.shrink?.isOutOfTime } = options;
  const followed = options.followsThrough
    ? await followThrough(given, totals.found, { ...options, ...(isOutOfTime && { isOutOfTime }) })
    : { target: given, found: totals.found, runs: 0 };
  return { totals, shortest: await shrinkFound(followed, totals, options) };
}

/** Shrinks the failure of the search with these `totals`, or a better run with the same failure. */
export async function shrinkFound(
  { target, found, runs }: Followed,
  totals: SearchTotals,
  given: FindOptions,
): Promise<ShrunkFailure> {
  const options = { ...given, shrink: shrinkLimits(target, totals, given) };
  const first = options.triesShorterRun
    ? await withFewFaults(target, found, options)
    : await minimizeFound(target, found, options);
  const improved = await improve(first, target, found.run + 1, options);
  const best = options.triesShorterRun
    ? await orShorter(improved, target, totals, options)
    : improved;
  return runs === 0 ? best : { ...best, furtherRuns: runs };
}

/** The limits of a shrink that follows the search with these `totals`. */
export function shrinkLimits(
  { subject }: Target,
  totals: SearchTotals,
  { runs, work = Infinity, shrink = {} }: FindOptions,
): NonNullable<FindOptions['shrink']> {
  return { allowance: allowanceAfter(subject, totals, { runs, work }), ...shrink };
}

const mustEnd = ({ signal, isOutOfTime }: FindOptions): boolean =>
  signal?.aborted === true || isOutOfTime?.() === true;

/** The search for a run with fewer faults gets this share of the work of a finished shrink. */
const SEARCH_SHARE = 0.5;

function faultsIn({ failure }: ShrunkFailure): number {
  return failure.timeline?.faults.length ?? Infinity;
}

/** Shrinks the run. If it keeps many faults, one other run often costs less than further moves. */
async function withFewFaults(
  target: Target,
  found: Found,
  options: FindOptions,
): Promise<ShrunkFailure> {
  let other = null as ShrunkFailure | null;
  async function shrinkAnother(work: number): Promise<ShrunkFailure | null> {
    const next = await anotherRun(target, found, work, () => mustEnd(options)).catch(setAside);
    return (
      next && minimizeFound(target, { ...next, run: found.run, strategy: found.strategy }, options)
    );
  }
  async function replaceTangled(work: number): Promise<ShrunkFailure | null> {
    other = await shrinkAnother(work);
    if (other?.shrunk?.isMinimal !== true || other.failure.hasRare === true) return null;
    return faultsIn(other) <= FEW_FAULTS ? other : null;
  }
  const shrink = { ...options.shrink, replaceTangled };
  const first = await minimizeFound(target, found, { ...options, shrink });
  if (first.shrunk?.canGoFurther === true && faultsIn(first) > FEW_FAULTS)
    other ??= await shrinkAnother(SEARCH_SHARE * first.shrunk.events);
  return other !== null && isBetter(other, first, faultsIn) ? other : first;
}

/** Each stage of the further shrink gets this share of the work of one that has stopped early. */
const SHRINK_SHARE = 0.5;

async function orShorter(
  first: ShrunkFailure,
  target: Target,
  totals: SearchTotals,
  options: FindOptions,
): Promise<ShrunkFailure> {
  const { found } = first;
  const work = workOfLong(first);
  if (!found || work === 0) return first;
  const isOver = (): boolean => mustEnd(options);
  const sooner = await during('looking for a shorter failing run', () =>
    shorterRun(target, { ...first, found }, totals.work / totals.runs, isOver).catch(setAside),
  );
  if (sooner === null) return first;
  // After a finished shrink, a report must not get worse by saying that this one has stopped early.
  const share = toldIn(first)?.isMinimal === true ? 1 : SHRINK_SHARE;
  const shrink = { ...options.shrink, budget: share * work };
  // The search is repeated by the run that has led here.
  const other = await minimizeFound(
    target,
    { ...sooner, run: found.run, strategy: found.strategy },
    { ...options, shrink },
  );
  return isBetter(other, first, toldLength) ? other : first;
}

function toldLength(one: ShrunkFailure): number {
  return toldIn(one)?.steps.length ?? Infinity;
}

/**
 * Searches from the run `from` on for other runs with the same failure, and keeps the shortest.
 * Removing events cannot undo a detour that a run took; another run may not have taken it.
 */
export async function improve(
  first: ShrunkFailure,
  target: Target,
  from: number,
  options: Omit<FindOptions, 'runs'>,
): Promise<ShrunkFailure> {
  const { attempts = 1, signal } = options;
  const id = failureId(first.failure.violation);
  const lengths = [...(first.lengths ?? [])];
  // Further failures should be about as frequent, so a few times the runs of the first suffice.
  const runs = from + Math.max(32 * BATCH, 4 * from) * (attempts - 1);
  let best = first;
  for (let next = from; lengths.length < attempts;) {
    if (signal?.aborted === true || options.isOutOfTime?.() === true) break;
    const further = { ...options, from: next, runs, returnsAtLimit: true };
    const found = (await search(target, further).catch(setAside))?.found;
    if (!found) break;
    next = found.run + 1;
    if (failureId(found.violation) !== id) continue;
    // The search is repeated by the run that has led here.
    const { run, strategy } = first.found ?? found;
    const other = await minimizeFound(target, { ...found, run, strategy }, options);
    if (other.shrunk === null) continue;
    lengths.push(lengthOf(other));
    if (isBetter(other, best)) best = other;
  }
  return { ...best, lengths };
}

/** A run that needs nothing rare comes before a shorter one. */
function isBetter(one: ShrunkFailure, other: ShrunkFailure, length = lengthOf): boolean {
  const [isRare, isOtherRare] = [one, other].map(({ failure }) => failure.hasRare === true);
  return isRare === isOtherRare ? length(one) < length(other) : isRare === false;
}

export function minimizeFound(
  { subject }: Target,
  found: Found,
  options: Omit<FindOptions, 'runs'>,
): Promise<ShrunkFailure> {
  return minimizeFailure(failureOf(subject, found), found, options);
}

export async function minimizeFailure(
  failure: Failure,
  found: Found,
  { jobs, signal, shrink }: Omit<FindOptions, 'runs'>,
): Promise<ShrunkFailure> {
  const isOver = () => signal?.aborted === true || shrink?.isOutOfTime?.() === true;
  let shrinkError: string | undefined;
  const show = (error: unknown): void => void (shrinkError = String(error));
  const minimized = await minimize(failure, { jobs, signal, ...shrink }).catch((error: unknown) =>
    setAside(error, show),
  );
  if (minimized === null)
    return { failure, shrunk: null, shrinkError, found, lengths: [failure.steps.length] };
  // The result of `replaceTangled` has been through this function with its own run.
  if (minimized.found) return minimized;
  const outage = await outageOf(minimized.failure, isOver);
  return { ...minimized, ...(outage && { outage }), found, lengths: [lengthOf(minimized)] };
}
