/**
 * Counts distinct states in bounded memory, for a night has hundreds of millions: only hashes that
 * begin with `level` zeros are kept, and the level rises when they are too many (Wegman's adaptive
 * sampling). The count does not depend on the order in which states come.
 */

/** Up to here the count is exact; beyond it the standard error is about 2 %. */
const MOST = 4096;

export class StateSample {
  level = 0;
  private readonly kept = new Set<number>();

  get count(): number {
    return this.kept.size * 2 ** this.level;
  }

  /** Takes states that were sampled at `level`; returns the part of them that was new, 0 to 1. */
  take(states: readonly number[], level: number): number {
    while (this.level < level) this.halve();
    const before = this.kept.size;
    const seen = sampled(states, this.level);
    for (const state of seen) this.kept.add(state);
    const novelty = (this.kept.size - before) / Math.max(1, seen.length);
    while (this.kept.size > MOST) this.halve();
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
