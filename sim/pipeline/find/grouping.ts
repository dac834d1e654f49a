/** Runs with the same failure are still reported apart if they need different kinds of faults. */
import { failureId, type FaultAction, type Violation } from '../../engine/index.ts';
import { list, needs, rowOf } from '../../faults/index.ts';
import type { RunTimeline } from '../../search/index.ts';
import type { Shrunk } from '../../shrink/steps/index.ts';

/**
 * What these faults do that no reordering of events can. Partitions, loss and pauses are ignored: a
 * shrunk run can get the same effect by not delivering a message.
 */
export function needsOf(steps: readonly { readonly fault?: FaultAction | undefined }[]): string[] {
  const seen = steps.map(({ fault }) => fault && rowOf(fault.kind)?.need);
  return needs.filter((need) => seen.includes(need));
}

/**
 * The shape of a shrunk run is the set of fault kinds that it needs. It leaves out nodes, times and
 * counts, because these vary between runs that hit the same bug.
 */
export function shapeOf(shrunk: Shrunk | null): string {
  if (shrunk === null) return 'could not be shrunk';
  const needed = needsOf(shrunk.steps);
  return needed.length === 0 ? 'needs at most delay or loss' : `needs ${list(needed)}`;
}

/** A failure that a search need not find again. It is plain data, so that workers can have it. */
export interface SeenFailure {
  readonly id: string;
  readonly needs: readonly string[];
  /** A run that violates it before this time is still wanted. */
  readonly fromUs: number;
}

/** A run that lacks a fault which the failure needs has another shape, however it is shrunk. */
export function isRepeatOf(
  seen: SeenFailure,
  violation: Violation,
  timeline?: RunTimeline,
): boolean {
  if (seen.id !== failureId(violation) || violation.at < seen.fromUs) return false;
  const had = timeline && needsOf(timeline.faults);
  return seen.needs.every((need) => had?.includes(need) ?? true);
}

/**
 * Whether two runs with the same failure may need the same faults. An unfinished shrink has left
 * faults that its run does not need, so they are no evidence of another bug.
 */
export function mayHaveSameShape(one: Shrunk | null, other: Shrunk | null): boolean {
  if (one === null || other === null || (!one.isMinimal && !other.isMinimal)) return true;
  if (one.isMinimal && other.isMinimal) return shapeOf(one) === shapeOf(other);
  const needed = needsOf((one.isMinimal ? one : other).steps);
  const left = needsOf((one.isMinimal ? other : one).steps);
  return needed.every((need) => left.includes(need));
}
