/** The random numbers of a strategy or a check: a counter hashed with a seed. */
import { finish, mix, valueOf } from '../engine/index.ts';

export class Rng {
  private readonly seed: number;
  private count = 0;

  /** Any 32-bit integer. */
  constructor(seed: number) {
    this.seed = finish(seed);
  }

  /** An integer in [0, bound), bound at most 2^32. */
  below(bound: number): number {
    return valueOf(mix(this.seed, this.count++), bound);
  }

  among<Item>(items: readonly Item[]): Item {
    return items[this.below(items.length)] as Item;
  }

  /** A 32-bit integer. */
  bits(): number {
    return finish(mix(this.seed, this.count++));
  }

  /** True with probability `ppm`, in parts per million. */
  happens(ppm: number): boolean {
    return this.below(1_000_000) < ppm;
  }
}
