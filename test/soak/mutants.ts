/** A long check for missed mutants. A part is one mutant with all of its seeds. */
import type { MutantEntry } from '../../sim/scenario/index.ts';
import { errors, subjectWith, timeToFind } from '../helpers/mutant-trial.ts';
import type { Soak } from './soak.ts';

export const everyMutant: Soak = {
  what: 'default searches, equally many for each mutant, all of which have to find it',
  amount: 20 * errors.length,
  parts: () => errors.length,
  run(index, amount) {
    const mutant = errors[index] as MutantEntry;
    const mutated = subjectWith(mutant);
    const seeds = Array.from({ length: Math.ceil(amount / errors.length) }, (_, i) => `${i + 1}`);
    const missed = seeds.filter((seed) => timeToFind(mutated, { seed }) === Infinity);
    const alarms = missed.map((seed) => `${mutant.id} is missed with seed ${seed}`);
    return { done: seeds.length, alarms };
  },
};
