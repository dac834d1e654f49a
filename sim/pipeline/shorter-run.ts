/**
 * Each try of a shrink costs as much as its run, so a long run may use up the budget and stay long.
 * Another run often reaches the same failure much sooner.
 */
import { failureId, type Violation } from '../engine/index.ts';
import type { Found } from '../search/index.ts';
import type { Shrunk } from '../search/shrink/index.ts';
import { isErrorAfterViolation } from './follow-through.ts';
import { repeatRun, search } from './search.ts';
import type { ShrunkFailure } from './shrink/minimize.ts';
import type { Target } from './target.ts';

/** A shorter story is not worth more waiting. */
const READABLE_EVENTS = 50;
/** The search gets this share of the work of the shrink that has stopped early. */
const SEARCH_SHARE = 0.25;
const MOST_RUNS = 200;
/** A run is worth a shrink if it has at most this share of the events of the first. */
const SHORTER = 0.75;

/** The run that the report tells. */
export function toldIn({ anyOrder, shrunk }: ShrunkFailure): Shrunk | null {
  return anyOrder?.shrunk ?? shrunk;
}

/** The work of a shrink that has stopped early with a long run. It is 0 for any other. */
export function workOfUnfinished(one: ShrunkFailure): number {
  const told = toldIn(one);
  return told?.isMinimal === false && told.steps.length > READABLE_EVENTS ? told.events : 0;
}

/** The run of a brief search that reaches the same failure soonest, if that is clearly sooner. */
export async function shorterRun(
  given: Target,
  first: Found,
  work: { readonly ofShrink: number; readonly ofRun: number },
  isOver: () => boolean,
): Promise<Found | null> {
  const runs = Math.min(MOST_RUNS, Math.floor((SEARCH_SHARE * work.ofShrink) / work.ofRun));
  if (runs === 0 || isOver()) return null;
  // So the seed that repeats the first run also repeats this search.
  const target = { ...given, seed: `shorter/${first.worldSeed}`, hasConsecutiveSeeds: false };
  const id = failureId(first.violation);
  let lastEvent = SHORTER * first.violation.event;
  let best: number | null = null;
  const isSoonest = (violation: Violation | null): violation is Violation =>
    violation !== null && failureId(violation) === id && violation.event <= lastEvent;
  try {
    await search(target, {
      runs,
      work: SEARCH_SHARE * work.ofShrink,
      isOutOfTime: isOver,
      isWanted(run, violation) {
        if (!isSoonest(violation)) return false;
        best = run;
        lastEvent = violation.event;
        return false;
      },
    });
    return best === null || isOver() ? null : await repeatRun(target, best, isSoonest, isOver);
  } catch (error) {
    // A run that cannot be simulated must not hide the failure that is known.
    if (isErrorAfterViolation(error)) return null;
    throw error;
  }
}
