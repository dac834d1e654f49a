/** Random choices among items, and with odds in percent. */
import { Rng } from '../rng.ts';

export class Dice extends Rng {
  percent(share: number): boolean {
    return share > 0 && this.below(100) < share;
  }

  /** Undefined if there is none. */
  anyOf<T>(items: readonly T[]): T | undefined {
    return items.length === 0 ? undefined : this.oneOf(items);
  }

  oneOf<T>(items: readonly T[]): T {
    return items[this.below(items.length)] as T;
  }

  shuffled<T>(items: readonly T[]): T[] {
    const result = items.slice();
    for (let i = 1; i < result.length; i++) {
      const j = this.below(i + 1);
      result[i] = result[j] as T;
      result[j] = items[i] as T;
    }
    return result;
  }
}
