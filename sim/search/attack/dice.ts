/** The draws of a plan. */
import { shuffled } from '../../faults/index.ts';
import { Rng } from '../rng.ts';

export class Dice extends Rng {
  percent(share: number): boolean {
    return this.below(100) < share;
  }

  oneOf<T>(items: readonly T[]): T {
    return items[this.below(items.length)] as T;
  }

  /** Undefined if there is none. */
  anyOf<T>(items: readonly T[]): T | undefined {
    return items.length === 0 ? undefined : this.oneOf(items);
  }

  inAnyOrder<T>(items: readonly T[]): T[] {
    return shuffled(items.length, (bound) => this.below(bound)).map((i) => items[i] as T);
  }
}
