/** The shared state of a `phases` run: its random numbers, settings and planned choices. */
import { ChoiceClass, type Choices } from '../../engine/index.ts';
import { Rng, entryAt } from '../rng.ts';
import { drawSettings, type Settings } from './settings.ts';

/** Returns a choice when it is due, or -1 if it is not possible then. */
export type Move = () => number;

export class Chooser extends Rng {
  readonly choices: Choices;
  readonly settings: Settings = drawSettings(this);
  /** Seeds the decisions that stay fixed for the whole run. */
  readonly salt = this.bits();
  /** Planned moves take precedence over all other choices. */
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

  /** True at most once per name. What is rare in a run has also rarely been tested. */
  isNovel(name: string): boolean {
    if (this.known.has(name)) return false;
    this.known.add(name);
    return this.percent(this.settings.novelty);
  }

  /** A weighted random choice of this class, or -1 if all weights are 0. */
  pick(choiceClass: ChoiceClass, weightOf: (choice: number) => number | boolean = () => 1): number {
    const start = this.choices.startOf(choiceClass);
    const possible: number[] = [];
    const weights: number[] = [];
    for (let i = start; i < (this.choices.ends[choiceClass] as number); i++) {
      const weight = Number(weightOf(i));
      if (weight === 0) continue;
      possible.push(i);
      weights.push(weight);
    }
    const place = this.byWeight(weights);
    return place < 0 ? -1 : (possible[place] as number);
  }

  /** The moves that crash a node and start it again. */
  restartOf(node: number): [crash: Move, restart: Move] {
    const isAtNode = (choice: number): boolean => this.choices.actor(choice) === node;
    return [
      () => this.pick(ChoiceClass.crash, isAtNode),
      () => this.pick(ChoiceClass.restart, isAtNode),
    ];
  }

  byWeight(weights: readonly number[]): number {
    const sum = weights.reduce((total, weight) => total + weight, 0);
    return sum === 0 ? -1 : entryAt(weights, this.below(sum));
  }
}
