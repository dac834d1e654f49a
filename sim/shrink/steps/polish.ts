/** Shrinks several violations separately and keeps the shortest. */
import { shrink, type Shrunk, type ShrinkRequest } from './shrink.ts';

export interface Polished {
  readonly best: Shrunk;
  /** The lengths of all that were shrunk, in the order in which they were found. */
  readonly lengths: readonly number[];
}

/**
 * Shrinks `count` independently found violations and returns the shortest, the first on a tie.
 * Removing events cannot undo a detour, such as two elections where one request would do, but
 * another run may not take it. `find` returns null when there are no more.
 */
export function polish(
  count: number,
  find: (index: number) => ShrinkRequest | null,
): Polished | null {
  let best: Shrunk | null = null;
  const lengths: number[] = [];
  for (let index = 0; index < count; index++) {
    const request = find(index);
    if (request === null) break;
    const shrunk = shrink(request);
    if (shrunk !== null) {
      lengths.push(shrunk.steps.length);
      if (best === null || isBetter(shrunk, best)) best = shrunk;
    }
    if (request.interrupted?.() === true) break;
  }
  return best === null ? null : { best, lengths };
}

function isBetter(one: Shrunk, other: Shrunk): boolean {
  return one.steps.length < other.steps.length;
}
