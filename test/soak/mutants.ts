/** A long check for missed mutants. A part is one mutant with all of its seeds. */
import { searchOf } from '../../sim/pipeline/index.ts';
import type { MutantEntry } from '../../sim/scenario/index.ts';
import { explore } from '../../sim/search/index.ts';
import { errors, subjectWith } from '../helpers/mutant-trial.ts';
import type { Soak } from './soak.ts';

/** About a minute of search. It counts events, so the result is the same on every host. */
const BUDGET = { events: 3_000_000 };

const searched = errors.filter(({ deep }) => !deep);
const leftOut = errors.length - searched.length;

export const everyMutant: Soak = {
  what: `default searches, each of which has to find its mutant; ${leftOut} deep ones are left out`,
  amount: 3 * searched.length,
  parts: () => searched.length,
  run(index, amount) {
    const mutant = searched[index] as MutantEntry;
    const mutated = subjectWith(mutant);
    const seeds = Array.from({ length: Math.ceil(amount / searched.length) }, (_, i) => `${i + 1}`);
    // A miss takes the whole budget, and one is enough for the alarm.
    const missed = seeds.find((seed) => !explore(searchOf(mutated, { seed }), BUDGET).found);
    const alarms = missed === undefined ? [] : [`${mutant.id} is missed with seed ${missed}`];
    return { done: seeds.length, alarms };
  },
};
