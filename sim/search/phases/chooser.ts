/** What the parts of one run of phases share: its dice, its settings, and the choices to come. */
import type { ChoiceClass, Choices } from '../../engine/index.ts';
import { Rng, entryAt } from '../rng.ts';
import { drawSettings, type Settings } from './settings.ts';

/** Finds a choice when its turn has come; -1 when it is not possible then. */
export type Move = () => number;

export class Chooser extends Rng {
  readonly choices: Choices;
  readonly settings: Settings = drawSettings(this);
  /** For what stays the same throughout the run. */
  readonly salt = this.bits();
  /** These come before anything else. */
  readonly planned: Move[] = [];
  private readonly known = new Set<string>();

  constructor(seed: number, choices: Choices) {
    super(seed);
    this.choices = choices;
  }

  /** The first planned choice that is possible, or -1. */
  nextPlanned(): number {
    let choice = -1;
    while (choice < 0 && this.planned.length > 0) choice = (this.planned.shift() as Move)();
    return choice;
  }

  percent(share: number): boolean {
    return share > 0 && this.below(100) < share;
  }

  /** True at most once for a name. What a run meets seldom, tests have met seldom too. */
  isNovel(name: string): boolean {
    if (this.known.has(name)) return false;
    this.known.add(name);
    return this.percent(this.settings.novelty);
  }

  /** A choice of this class, by weight; -1: none weighs anything. */
  pick(choiceClass: ChoiceClass, weightOf: (choice: number) => number | boolean = () => 1): number {
    const start = this.choices.startOf(choiceClass);
    const weights: number[] = [];
    for (let i = start; i < (this.choices.ends[choiceClass] as number); i++) {
      weights.push(Number(weightOf(i)));
    }
    const place = this.byWeight(weights);
    return place < 0 ? -1 : start + place;
  }

  byWeight(weights: readonly number[]): number {
    const sum = weights.reduce((total, weight) => total + weight, 0);
    return sum === 0 ? -1 : entryAt(weights, this.below(sum));
  }
}
