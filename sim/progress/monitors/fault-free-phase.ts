/** The time without faults for a liveness invariant, if only its monitor knows the deadline. */
import { isEventual, type Invariant, type WorldConfig } from '../../engine/index.ts';
import { PROBE_US, PROBES } from './core-progress.ts';

/** Whether nothing tells a search that it may end the fault-free phase of this invariant early. */
export function needsWholePhase(invariant: Invariant): boolean {
  return isEventual(invariant) && invariant.holdsOnceJudged !== true;
}

/** The length of that phase, or 0 if no invariant needs it. A longer `duration` extends it. */
export function wholePhaseUs({ invariants, lastsUs = 0 }: WorldConfig): number {
  return invariants.some(needsWholePhase) ? Math.max(PROBES * PROBE_US, lastsUs) : 0;
}
