/**
 * Causal follow: prefers the newest message, with a probability chosen per run. One exchange then
 * runs to completion while the rest of the network waits.
 */
import { ChoiceClass, valueOf, type Enabled, type Strategy } from '../../engine/index.ts';
import { Rng } from '../rng.ts';
import { ordinaryWeights, weighted } from '../weights.ts';

/** The highest such probability, in parts per million. */
const MOST_PPM = 900_000;

export class Follow implements Strategy {
  readonly name = 'follow';
  readonly order = 'untimed';
  readonly draw = valueOf;
  private readonly rng: Rng;
  private readonly newestPpm: number;

  constructor(seed: number) {
    this.rng = new Rng(seed);
    this.newestPpm = this.rng.below(MOST_PPM + 1);
  }

  begin(): void {}

  choose(enabled: Enabled): number {
    const deliveries = enabled.ends[ChoiceClass.deliver] as number;
    if (deliveries > 0 && this.rng.happens(this.newestPpm)) return deliveries - 1;
    const choice = weighted(enabled, ordinaryWeights, this.rng);
    return choice < 0 ? this.rng.below(enabled.count) : choice;
  }
}
