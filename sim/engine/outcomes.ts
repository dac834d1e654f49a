/** What became of the checks of progress in a run. sim/evidence counts it over all runs. */
import type { CheckOutcome } from './check-outcome.ts';
import { isEventual, type Invariant } from './monitor.ts';
import type { World, WorldConfig } from './world-interface.ts';

/** The codes of the warnings that tell an outcome. */
export const STALLED = 'progress-stalled';
export const STALL_EXCUSED = 'stall-excused';
export const CHECK_CUT = 'progress-check-cut';
export const IDLE_LAG = 'idle-member-stays-behind';
export const LATER_STALL = 'stalled-on-further-requests';

export function noteOutcome(world: World, outcome: CheckOutcome): void {
  world.outcomes = [...(world.outcomes ?? []), outcome];
}

/** The outcomes that the run has noted. An excused stall is void once its check sees progress. */
export function outcomesIn(world: World): readonly CheckOutcome[] {
  const { outcomes = [] } = world;
  return outcomes.filter(
    (one) => one.outcome !== 'excused' || one.isFinal || world.unjudged.includes(one.invariant),
  );
}

/** Gives the run the outcomes that a copy of it has noted. The copy must have begun without any. */
export function adoptOutcomes(world: World, copy: World): void {
  for (const one of outcomesIn(copy)) {
    noteOutcome(world, one.outcome === 'excused' ? { ...one, isFinal: true } : one);
  }
}

/** The id of the warning that tells this outcome, or null if it needs none. */
export function warningOfOutcome({ invariant, outcome, cause }: CheckOutcome): string | null {
  if (outcome === 'excused') return `${STALL_EXCUSED}: ${invariant}`;
  if (outcome === 'cut') return `${CHECK_CUT}: ${invariant}`;
  if (outcome !== 'stalled') return null;
  if (cause === 'unasked') return STALLED;
  return `${cause === 'idle' ? IDLE_LAG : LATER_STALL}: ${invariant}`;
}

/** Whether the scenario wants this warning of a check to end the run, as the check's violation. */
export function stopsAt({ stopsAtWarning }: WorldConfig, code: string, invariant: string): boolean {
  return stopsAtWarning === code || stopsAtWarning === `${code}: ${invariant}`;
}

/**
 * The invariant with this id, if all that its monitor reports is a stall. A shared monitor reports
 * other things too, and so do the checks that programs have at their end.
 */
export function stallCheckOf({ invariants, hosts }: WorldConfig, id: string): Invariant | null {
  const check = invariants.find((one) => one.id === id);
  if (check === undefined || !isEventual(check) || check.together !== undefined) return null;
  return hosts === undefined || check.deadlineMs !== undefined ? check : null;
}

/** `faultsPending`, without the faults that only stay in force. */
export function faultsToCome(world: World): number {
  return world.faultsPending - (world.isStarting ? 0 : (world.director?.lasting ?? 0));
}

/** Whether a check of progress has no answer yet. A monitor without `judged` never says so. */
export function isAwaited(world: World, id: string): boolean {
  const monitor = world.watchers.find((one) => one.id === id)?.monitor;
  if (monitor === undefined || world.excused?.includes(id) === true) return false;
  return monitor.unjudged?.includes(id) ?? monitor.judged !== true;
}
