/** Prepares a run. A candidate of a shrink ends early if it has a short wait. */
import { FINAL_CHECK } from '../engine/index.ts';
import type { TimedFault } from '../faults/index.ts';
import type { Prepared } from '../scenario/index.ts';
import type { Run } from './run.ts';
import { prepareWith } from './begin.ts';

/** Most harm is done within this time after the end of a fault. */
export const HARM_US = 250_000;
/** A call that hangs may begin this long after the last fault. */
const LAST_CALL_US = 2_000_000;

/** When the last of the faults has ended, rounded up to a millisecond. */
export function endOfFaults(faults: readonly TimedFault[]): number {
  return 1000 * Math.ceil(Math.max(0, ...faults.map(({ atUs, forUs = 0 }) => atUs + forUs)) / 1000);
}

/** Whether `finally` is called right after the duration, which can then end with the faults. */
export function endsAtHarm({ shortWaitUs, violation }: Run): boolean {
  return shortWaitUs !== undefined && violation?.invariant === FINAL_CHECK;
}

export function prepareRun(candidate: Run): Prepared {
  const { subject, seed, timeline, violation, shortWaitUs } = candidate;
  const prepared = prepareWith(subject, seed, timeline);
  if (timeline === undefined || shortWaitUs === undefined) return prepared;
  const { quietUs, driver, invariants } = prepared.world;
  const world = {
    ...prepared.world,
    recoveryUs: shortWaitUs,
    isWaitShort: true,
    // Another check of progress would fail for lack of time, and hide this one.
    invariants: invariants.filter(
      ({ id, waitsForProgress }) =>
        id === violation?.invariant || (waitsForProgress !== true && id !== FINAL_CHECK),
    ),
  };
  // A driver plans its requests by the duration, and ends the run when its wait is over.
  if (driver !== undefined) return { ...prepared, world };
  const calmAtUs = endOfFaults(timeline.faults);
  if (endsAtHarm(candidate)) {
    const neededUs = Math.max(0, calmAtUs - timeline.durationUs) + HARM_US;
    const quiet = quietUs !== undefined && { quietUs: Math.min(quietUs, neededUs) };
    return { ...prepared, world: { ...world, ...quiet } };
  }
  const untilUs = Math.min(timeline.durationUs, calmAtUs + LAST_CALL_US + shortWaitUs);
  const limits = { ...prepared.limits, untilUs };
  return { ...prepared, world: { ...world, lastsUs: untilUs }, limits };
}
