/** The weights of the classes of choices, which define a random walk. */
import { ChoiceClass, choiceClasses, type Enabled } from '../engine/index.ts';
import type { Rng } from './rng.ts';

/** By class; integers. A class of weight 0 is chosen only when there is no other. */
export type Weights = Int32Array;

/**
 * Deliveries dominate. Drops, timeouts and crashes are always possible, and would otherwise prevent
 * all progress.
 */
export const ordinaryWeights: Weights = weightsOf({
  deliver: 70,
  client: 10,
  timer: 8,
  restart: 20,
  heal: 4,
  crash: 2,
  drop: 1,
  duplicate: 2,
  partition: 1,
  timeline: 4,
  lie: 4,
});

/** The classes of faults only, for strategies that decide beforehand when one happens. */
export const faultWeights: Weights = weightsOf({
  restart: 20,
  heal: 8,
  crash: 6,
  drop: 3,
  duplicate: 3,
  partition: 4,
  timeline: 6,
  lie: 8,
});

export function weightsOf(
  weights: Readonly<Partial<Record<keyof typeof ChoiceClass, number>>>,
): Weights {
  const result = new Int32Array(choiceClasses);
  for (const [name, weight] of Object.entries(weights)) {
    result[ChoiceClass[name as keyof typeof ChoiceClass]] = weight;
  }
  return result;
}

/**
 * Picks a non-empty class by weight, then a uniform member of it. Returns -1 if all non-empty
 * classes have weight 0.
 */
export function weighted({ ends }: Enabled, weights: Weights, rng: Rng): number {
  let total = 0;
  let start = 0;
  for (let i = 0; i < choiceClasses; i++) {
    const end = ends[i] as number;
    if (end > start) total += weights[i] as number;
    start = end;
  }
  if (total === 0) return -1;
  let ticket = rng.below(total);
  start = 0;
  for (let i = 0; i < choiceClasses; i++) {
    const end = ends[i] as number;
    if (end > start) {
      ticket -= weights[i] as number;
      if (ticket < 0) return start + rng.below(end - start);
    }
    start = end;
  }
  return -1;
}

/** A step of an ordinary walk. It picks a class of weight 0 only when there is no other. */
export function ordinaryChoice(enabled: Enabled, rng: Rng, weights = ordinaryWeights): number {
  const choice = weighted(enabled, weights, rng);
  return choice < 0 ? rng.below(enabled.count) : choice;
}

export function choicesIn({ ends }: Enabled, choiceClass: ChoiceClass): number[] {
  const found: number[] = [];
  const start = choiceClass === 0 ? 0 : (ends[choiceClass - 1] as number);
  const end = ends[choiceClass] as number;
  for (let choice = start; choice < end; choice++) found.push(choice);
  return found;
}

/** 10^(-0.6), 10^(-0.4), …, 10^(0.6), in thousandths. */
const SCALES: readonly number[] = [251, 398, 631, 1000, 1585, 2512, 3981];

/** The probability that a run omits a class of faults, in parts per million. */
const OMITTED_PPM = 250_000;

/** Random weights for one run, near the given ones. An omitted class leaves room for the others. */
export function swarmWeights(weights: Weights, rng: Rng): Weights {
  return weights.map((weight, choiceClass) => {
    const isOmitted = rng.happens(OMITTED_PPM) && choiceClass >= ChoiceClass.crash;
    const scale = rng.among(SCALES);
    return isOmitted || weight === 0 ? 0 : Math.max(1, Math.round((10 * weight * scale) / 1000));
  });
}
