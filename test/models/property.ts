/** Seeded properties whose next step depends on the state that the earlier steps have left. */
import * as fc from 'fast-check';
import tychei from 'seedrandom/lib/tychei.js';
import { expect, test } from 'vitest';
import { amount, isSoak } from '../helpers/amount.ts';
import { expectGolden } from '../helpers/golden.ts';

const SEED = 1;
const SOAK_FACTOR = 20;
/** How many runs must show each of the situations that a property lists. */
const OFTEN = 5;

/** One run of a property: its random choices, and the situations that it has reached. */
export class Trial {
  readonly steps: number;
  readonly reached = new Set<string>();
  /** What the code has said for users to read; see `Effort.golden`. */
  readonly texts: string[] = [];
  private readonly source: { int32(): number };

  constructor(seed: number, steps: number) {
    this.source = tychei(String(seed));
    this.steps = steps;
  }

  /** An integer in [0, bound). */
  readonly below = (bound: number): number =>
    Math.floor(((this.source.int32() >>> 0) / 0x1_0000_0000) * bound);

  /** Both ends are included. */
  between(least: number, most: number): number {
    return least + this.below(most - least + 1);
  }

  oneIn(odds: number): boolean {
    return this.below(odds) === 0;
  }

  pick<const Item>(items: readonly Item[]): Item {
    return items[this.below(items.length)] as Item;
  }

  reach(situation: string, isReached = true): void {
    if (isReached) this.reached.add(situation);
  }
}

interface Effort {
  readonly runs: number;
  /** The most steps of a run. A failure shrinks to the fewest steps that show it. */
  readonly steps?: number;
  /** Situations that must occur often, so that the property cannot hold for lack of cases. */
  readonly reaches?: readonly string[];
  /** Names the golden file that has the first text of each wording. */
  readonly golden?: string | undefined;
}

const wordingOf = (text: string): string => [...new Set(text.match(/[a-z]{2,}|…/g))].join();

/** Declares a test. `check` throws if the code and its model differ. */
export function property(name: string, effort: Effort, check: (trial: Trial) => void): void {
  const { runs, steps = 1, reaches = [], golden } = effort;
  test(`${name} (seed ${SEED})`, () => {
    const reached: string[] = [];
    const examples = new Map<string, string>();
    const seeds = fc.noShrink(fc.integer());
    const lengths = fc.integer({ min: 1, max: steps });
    const holds = fc.property(seeds, lengths, (seed, length) => {
      const trial = new Trial(seed, length);
      check(trial);
      reached.push(...trial.reached);
      for (const text of golden === undefined ? [] : trial.texts) {
        const wording = wordingOf(text);
        if (!examples.has(wording)) examples.set(wording, `${text}\n`);
      }
    });
    fc.assert(holds, { seed: SEED, numRuns: amount(runs, SOAK_FACTOR * runs), unbiased: true });
    const rare = reaches.filter((one) => reached.filter((other) => other === one).length < OFTEN);
    expect(rare, 'situations that were reached too rarely').toEqual([]);
    if (golden === undefined || isSoak) return;
    expectGolden(`models/${golden}.txt`, [...examples.values()].join(''));
  });
}

/** The integers from `first` to `last`. */
export function range(first: number, last: number): number[] {
  const numbers: number[] = [];
  for (let number = first; number <= last; number++) numbers.push(number);
  return numbers;
}

/** The results of `run` for every sequence of values that its draws can return. */
export function everyOutcome<Outcome>(
  run: (draw: (bound: number) => number) => Outcome,
): Outcome[] {
  const outcomes: Outcome[] = [];
  const prefixes: number[][] = [[]];
  for (const values of prefixes) {
    let drawn = 0;
    const draw = (bound: number): number => {
      if (drawn === values.length) {
        for (const other of range(1, bound - 1)) prefixes.push([...values, other]);
        values.push(0);
      }
      return values[drawn++] as number;
    };
    outcomes.push(run(draw));
  }
  return outcomes;
}
