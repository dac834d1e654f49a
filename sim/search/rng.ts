/** A strategy's random number generator: a counter hashed with a seed. */
export { Rng } from '../faults/index.ts';

/** The index that a ticket in [0, sum of weights) selects. */
export function entryAt(weights: ArrayLike<number>, ticket: number): number {
  let rest = ticket;
  let entry = 0;
  while (rest >= (weights[entry] as number)) rest -= weights[entry++] as number;
  return entry;
}
