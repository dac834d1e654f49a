/** The notes of a run about its checks. sim/evidence counts them over all runs. */
import type { AddedPhase, CheckNote } from './check-outcome.ts';
import { handlersDoNotThrow, isEventual, type Invariant } from './monitor.ts';
import type { WorldView } from './view.ts';
import type { World, WorldConfig } from './world-interface.ts';

/** The codes of the warnings that tell an outcome. */
export const STALLED = 'progress-stalled';
export const STALL_EXCUSED = 'stall-excused';
export const QUORUM_UNSTATED = 'quorum-unstated';
export const TIMEOUT_UNSTATED = 'timeout-unstated';
/** The one excuse of a stall that is no fault. */
export const LONG_TIMER = 'a pending timer that is too long to wait for';
export const CHECK_CUT = 'progress-check-cut';
export const IDLE_LAG = 'idle-member-stays-behind';

export function noteOutcome(world: World, outcome: CheckNote): void {
  world.outcomes = [...(world.outcomes ?? []), outcome];
}

/** Notes that an error has ended a phase that the test has not asked for. */
export function noteAbandoned(
  world: World,
  phase: AddedPhase,
  error: unknown,
  invariant = handlersDoNotThrow.id,
): void {
  const [cause = ''] = (error instanceof Error ? error.message : String(error)).split('\n', 1);
  noteOutcome(world, { invariant, outcome: 'abandoned', phase, cause });
}

/** The outcomes that the run has noted. An excused stall is void once its check sees progress. */
export function outcomesIn(world: World): readonly CheckNote[] {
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
export function warningOfOutcome({ invariant, outcome, cause }: CheckNote): string | null {
  if (outcome === 'excused') return `${STALL_EXCUSED}: ${invariant}`;
  if (outcome === 'cut') return `${CHECK_CUT}: ${invariant}`;
  if (outcome !== 'stalled') return null;
  if (cause === 'unasked') return STALLED;
  return `${cause === 'idle' ? IDLE_LAG : cause}: ${invariant}`;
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

/** Whether the check is on by default, so that the code's author has not said that it applies. */
export function isUnnamed(world: WorldView, id: string): boolean {
  return (world as Partial<World>).config?.named?.has(id) === false;
}

/** A longer timer does housekeeping, and is no timeout of a protocol. */
const LONGEST_TIMEOUT_US = 60_000_000;

/** The longest timeout for which a running node waits, in microseconds. */
export function longestTimeoutUs(world: WorldView): number {
  let longest = 0;
  for (const { timers } of (world as World).nodes) {
    for (const { armed, lengthUs } of timers?.values() ?? []) {
      if (armed && lengthUs <= LONGEST_TIMEOUT_US) longest = Math.max(longest, lengthUs);
    }
  }
  return longest;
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
