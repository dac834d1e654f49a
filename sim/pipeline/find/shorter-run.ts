/**
 * Searches for another run with the same failure, if one does not shrink well. Its faults may
 * depend on each other's timing, hashes may tie its rounds together, or the budget may have ended.
 */
import { failureId, type Violation } from '../../engine/index.ts';
import { tryChanged, withFields } from '../../load/run/index.ts';
import { nodeKindOf, setting } from '../../scenario/index.ts';
import type { Found } from '../../search/index.ts';
import type { Shrunk } from '../../shrink/steps/index.ts';
import { playNow } from '../../play/index.ts';
import type { ShrunkFailure } from '../../shrink/index.ts';
import { repeatRun, search } from './search.ts';
import { randomStrategies } from './strategies.ts';
import type { Target } from '../target.ts';

/** A shorter story is not worth more waiting. */
const READABLE_EVENTS = 60;
/** A search gets these shares of the work of the first shrink. */
const SHARE_FOR_FEWER_EPOCHS = 0.125;
const SHARE_FOR_SOONEST = 0.25;
const MOST_RUNS = 200;
/** A run is worth a shrink if it has at most this share of the events of the first. */
const SHORTER = 0.75;

type Long = ShrunkFailure & { readonly found: Found };

/** The run that the report tells. */
export function toldIn({ anyOrder, shrunk }: ShrunkFailure): Shrunk | null {
  return anyOrder?.shrunk ?? shrunk;
}

/** The work of a shrink that has left a long run. It is 0 for any other. */
export function workOfLong(one: ShrunkFailure): number {
  const told = toldIn(one);
  return told !== null && told.steps.length > READABLE_EVENTS ? told.events : 0;
}

/** The seed that repeats the first run also repeats a search of this target. */
function targetAfter({ worldSeed }: Found, given: Target, purpose: string): Target {
  return { ...given, seed: `${purpose}/${worldSeed}`, hasConsecutiveSeeds: false };
}

async function firstAlike(
  target: Target,
  first: Found,
  work: number,
  isOver: () => boolean,
): Promise<Found | null> {
  const id = failureId(first.violation);
  const { found } = await search(target, {
    runs: Infinity,
    work,
    isOutOfTime: isOver,
    isWanted: (_, violation) => violation !== null && failureId(violation) === id,
  });
  return isOver() ? null : found;
}

/** Any other run with the same failure. Only its shrink can show whether it needs fewer faults. */
export function anotherRun(
  given: Target,
  first: Found,
  work: number,
  isOver: () => boolean,
): Promise<Found | null> {
  return firstAlike(targetAfter(first, given, 'fewer'), first, work, isOver);
}

/** `workOfRun`: that of an average run of the first search. Null if no better run is found. */
export async function shorterRun(
  given: Target,
  long: Long,
  workOfRun: number,
  isOver: () => boolean,
): Promise<Found | null> {
  const target = targetAfter(long.found, given, 'shorter');
  const bounded = await withFewerEpochs(target, long, isOver);
  if (bounded !== null || toldIn(long)?.isMinimal !== false) return bounded;
  return soonest(target, long, workOfRun, isOver);
}

/** The first run with the same failure within a lower bound. Its steps need no bound to repeat. */
async function withFewerEpochs(
  target: Target,
  long: Long,
  isOver: () => boolean,
): Promise<Found | null> {
  const epochs = readableEpochs(long);
  const edited = epochs > 0 && tryChanged(target.subject, setting({ epochs }, 'bounds'));
  if (!edited || isOver()) return null;
  const { strategy } = long.found;
  // The strategy that has found the failure is the likeliest to find it again.
  const isPicked = strategy !== target.strategy && randomStrategies.includes(strategy);
  const picked = isPicked && { strategy, isPickedStrategy: true };
  const bounded = { ...target, ...picked, subject: withFields(target.subject, edited) };
  return firstAlike(bounded, long.found, SHARE_FOR_FEWER_EPOCHS * workOfLong(long), isOver);
}

/** How many epochs of the told run's average length are readable. It is 0 if no bound can help. */
function readableEpochs(long: ShrunkFailure): number {
  const { failure, shrunk } = long.anyOrder ?? long;
  // Time, and not the number of epochs, makes a timed run long.
  const isTimed = failure.timeline !== undefined;
  if (shrunk === null || isTimed || nodeKindOf(failure.subject).runsPrograms === true) return 0;
  const { subject, seed, isPunctual = false } = failure;
  const { variant, steps } = shrunk;
  const world = playNow({ subject, seed, variant, steps, isPunctual });
  const epochs = world.nodes.map(({ state, index }) =>
    state === null || world.isByzantine(index) ? 0 : world.protocol.observe(state).epoch,
  );
  return Math.floor((Math.max(...epochs) * READABLE_EVENTS) / shrunk.steps.length);
}

/** The run of a brief search that reaches the same failure soonest, if that is clearly sooner. */
async function soonest(
  target: Target,
  long: Long,
  workOfRun: number,
  isOver: () => boolean,
): Promise<Found | null> {
  const work = SHARE_FOR_SOONEST * workOfLong(long);
  const runs = Math.min(MOST_RUNS, Math.floor(work / workOfRun));
  if (runs === 0 || isOver()) return null;
  const id = failureId(long.found.violation);
  let lastEvent = SHORTER * long.found.violation.event;
  let best: number | null = null;
  const isSoonest = (violation: Violation | null): violation is Violation =>
    violation !== null && failureId(violation) === id && violation.event <= lastEvent;
  await search(target, {
    runs,
    work,
    isOutOfTime: isOver,
    isWanted(run, violation) {
      if (!isSoonest(violation)) return false;
      best = run;
      lastEvent = violation.event;
      return false;
    },
  });
  return best === null || isOver() ? null : repeatRun(target, best, isSoonest, isOver);
}
