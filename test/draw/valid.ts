/** Keeps the valid values of a generator, and fails if it has none. */
import type * as fc from 'fast-check';

const MOST_REFUSALS = 10_000;

/** Draws again after each null, up to a limit, because fast-check's `filter` never gives up. */
export function valid<Value>(drawn: fc.Arbitrary<Value | null>, what: string): fc.Arbitrary<Value> {
  let refusals = 0;
  return drawn.filter((value): value is Value => {
    refusals = value === null ? refusals + 1 : 0;
    if (refusals >= MOST_REFUSALS) throw new Error(`no valid ${what} in ${refusals} draws`);
    return value !== null;
  });
}
