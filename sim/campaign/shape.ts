/**
 * The shape of a shrunk run is the set of fault kinds that it needs. It leaves out nodes, times and
 * counts, because these vary between runs that hit the same bug.
 */
import { list, needs, rowOf } from '../faults/index.ts';
import type { Shrunk } from '../shrink/index.ts';

/**
 * Partitions, loss and pauses are ignored: a shrunk run can get the same effect by not delivering a
 * message.
 */
export function shapeOf(shrunk: Shrunk | null): string {
  if (shrunk === null) return 'could not be shrunk';
  const seen = shrunk.steps.map(({ fault }) => fault && rowOf(fault.kind)?.need);
  const needed = needs.filter((need) => seen.includes(need));
  if (needed.length === 0) return 'needs at most delay or loss';
  return `needs ${list(needed)}`;
}
