/**
 * Random walk over what is enabled, weighted by class: Thomson, Donaldson and Betts, "Concurrency
 * testing using controlled schedulers" (TOPC 2016), find it hard to beat. Drawn evenly over all
 * choices it drowns in faults; the weights mend that.
 */
import { ChoiceClass, valueOf, type Enabled, type Strategy } from '../../engine/index.ts';
import { Rng } from '../rng.ts';
import { ordinaryWeights, weighted, type Weights } from '../weights.ts';

export class RandomWalk implements Strategy {
  readonly name: string;
  readonly order = 'untimed';
  readonly draw = valueOf;
  private readonly rng: Rng;
  private readonly weights: Weights;

  constructor(seed: number, weights: Weights = ordinaryWeights, name = 'random-walk') {
    this.name = name;
    this.rng = new Rng(seed);
    this.weights = weights;
  }

  begin(): void {}

  choose(enabled: Enabled): number {
    const choice = weighted(enabled, this.weights, this.rng);
    return choice < 0 ? this.rng.below(enabled.count) : choice;
  }
}

/** 10^(-0.6), 10^(-0.4), …, 10^(0.6), in thousandths. */
const SCALES: readonly number[] = [251, 398, 631, 1000, 1585, 2512, 3981];

/** A class of faults is left out of a run so often, in a million. */
const OMITTED_PPM = 250_000;

/**
 * A random walk whose weights are drawn for the run: some faults are left out altogether, for what
 * never happens leaves room for the rest. Groce et al., "Swarm testing" (ISSTA 2012).
 */
export function swarmWalk(seed: number): RandomWalk {
  return new RandomWalk(seed, swarmWeights(ordinaryWeights, new Rng(~seed)), 'swarm-walk');
}

/** Weights for one run, near the given ones; classes of faults may be left out. */
export function swarmWeights(weights: Weights, rng: Rng): Weights {
  return weights.map((weight, choiceClass) => {
    const isOmitted = rng.happens(OMITTED_PPM) && choiceClass >= ChoiceClass.crash;
    const scale = SCALES[rng.below(SCALES.length)] as number;
    return isOmitted || weight === 0 ? 0 : Math.max(1, Math.round((10 * weight * scale) / 1000));
  });
}
