/**
 * A timed run carries every heartbeat and timeout that falls into it. If its invariant does not
 * depend on time, the few events that matter show the same bug in any order.
 */
import { FINAL_CHECK, isEventual } from '../engine/index.ts';
import { changed } from '../load/run/index.ts';
import { removing, setting } from '../scenario/index.ts';
import type { Failure } from '../play/index.ts';
import type { Shrunk } from './steps/index.ts';

/** A timed run of this many events is told as it is. */
export const SHORT_ENOUGH = 30;

/** Whether the invariant or the scenario declares it. Progress always depends on time. */
export function isIndependentOfTime(failure: Failure): boolean {
  const { subject, seed, violation } = failure;
  const { invariants } = subject.prepare(seed).world;
  const invariant = invariants.find(({ id }) => id === violation.invariant);
  if (invariant === undefined || isEventual(invariant) || invariant.id === FINAL_CHECK)
    return false;
  const { independent_of_time: declared = [] } = subject.scenario;
  return invariant.isIndependentOfTime === true || declared.includes(invariant.id);
}

/** The shrunk run in a world whose nodes may be slow. Its other faults stay within the model. */
export function inAnyOrder(first: {
  readonly failure: Failure;
  readonly shrunk: Shrunk | null;
}): Failure {
  const { timeline, isPunctual: _, ...failure } = first.failure;
  const { subject, violation } = failure;
  // The other invariants may depend on time.
  const edits = setting({ slow_nodes: true, invariants: [violation.invariant] });
  const narrow = changed(subject, [...edits, ...removing('skip', 'expect')]);
  const slow = { ...failure, subject: narrow };
  if (timeline !== undefined || first.shrunk === null) return slow;
  const { steps, variant } = first.shrunk;
  return { ...slow, steps, variant };
}
