/**
 * A random walk over the enabled choices, weighted by class, because a uniform walk would be
 * dominated by faults. Thomson, Donaldson and Betts, "Concurrency testing using controlled
 * schedulers" (TOPC 2016), find random walks hard to beat.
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

/** The probability that a run omits a class of faults, in parts per million. */
const OMITTED_PPM = 250_000;

/**
 * A random walk with its own weights for each run. Omitting some kinds of faults leaves more room
 * for the others. Groce et al., "Swarm testing" (ISSTA 2012).
 */
export function swarmWalk(seed: number): RandomWalk {
  return new RandomWalk(seed, swarmWeights(ordinaryWeights, new Rng(~seed)), 'swarm-walk');
}

/** Random weights for one run, near the given ones. Classes of faults may be omitted. */
export function swarmWeights(weights: Weights, rng: Rng): Weights {
  return weights.map((weight, choiceClass) => {
    const isOmitted = rng.happens(OMITTED_PPM) && choiceClass >= ChoiceClass.crash;
    const scale = SCALES[rng.below(SCALES.length)] as number;
    return isOmitted || weight === 0 ? 0 : Math.max(1, Math.round((10 * weight * scale) / 1000));
  });
}
