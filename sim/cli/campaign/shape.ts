/**
 * The shape of a shrunk run: which kinds of faults it needs. Who, when and how often differ between
 * runs of one error, and so does the event at which it shows.
 */
import { list, needs, rowOf } from '../../faults/index.ts';
import type { Shrunk } from '../../shrink/index.ts';

/** Cuts, losses and pauses do not count: a shrunk run may as well leave a message undelivered. */
export function shapeOf(shrunk: Shrunk | null): string {
  if (shrunk === null) return 'could not be shrunk';
  const met = shrunk.steps.map(({ fault }) => fault && rowOf(fault.kind)?.need);
  const needed = needs.filter((need) => met.includes(need));
  if (needed.length === 0) return 'needs at most delay or loss';
  return `needs ${list(needed)}`;
}
