/** A long check for missed mutants. A part is one mutant with all of its seeds. */
import type { MutantEntry } from '../../sim/scenario/index.ts';
import { errors, subjectWith, timeToFind } from '../helpers/mutant-trial.ts';
import type { Soak } from './soak.ts';

export const everyMutant: Soak = {
  what: 'default searches, equally many for each mutant, all of which have to find it',
  amount: 3 * errors.length,
  parts: () => errors.length,
  run(index, amount) {
    const mutant = errors[index] as MutantEntry;
    const mutated = subjectWith(mutant);
    const seeds = Array.from({ length: Math.ceil(amount / errors.length) }, (_, i) => `${i + 1}`);
    // A miss takes the whole budget, and one is enough for the alarm.
    const missed = seeds.find((seed) => timeToFind(mutated, { seed }) === Infinity);
    const alarms = missed === undefined ? [] : [`${mutant.id} is missed with seed ${missed}`];
    return { done: seeds.length, alarms };
  },
};
