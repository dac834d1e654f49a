/** The draws of an attack. */
import { Rng } from '../rng.ts';

export class Dice extends Rng {
  percent(share: number): boolean {
    return this.below(100) < share;
  }

  oneOf<T>(items: readonly T[]): T {
    return items[this.below(items.length)] as T;
  }
}
