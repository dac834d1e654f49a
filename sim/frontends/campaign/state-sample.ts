/**
 * Counts distinct states in bounded memory, because a long campaign sees hundreds of millions. Only
 * hashes with `level` leading zeros are kept, and the level rises when there are too many (Wegman's
 * adaptive sampling). The count does not depend on the order of the states.
 */

/** The count is exact up to this size. Beyond it, the standard error is about 2 %. */
const MAX_STATES = 4096;

export class StateSample {
  level = 0;
  private readonly kept = new Set<number>();

  get count(): number {
    return this.kept.size * 2 ** this.level;
  }

  /** Adds states that were sampled at `level`. Returns the fraction of them that was new. */
  take(states: readonly number[], level: number): number {
    while (this.level < level) this.halve();
    const before = this.kept.size;
    const seen = sampled(states, this.level);
    for (const state of seen) this.kept.add(state);
    const novelty = (this.kept.size - before) / Math.max(1, seen.length);
    while (this.kept.size > MAX_STATES) this.halve();
    return novelty;
  }

  private halve(): void {
    this.level++;
    for (const state of this.kept) if (Math.clz32(state) < this.level) this.kept.delete(state);
  }
}

export function sampled(states: Iterable<number>, level: number): number[] {
  return [...states].filter((state) => Math.clz32(state) >= level);
}
