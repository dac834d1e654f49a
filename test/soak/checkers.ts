/** The history checkers against brute force on very many histories; seeds 0 and up. */
import { differentials } from '../history/differential.ts';
import type { Soak } from './soak.ts';

export const checkers: Soak = {
  what: 'histories for each history checker and form of file, against brute force',
  amount: 100_000,
  parts: (amount) => amount,
  run(seed) {
    const alarms: string[] = [];
    for (const [name, run] of Object.entries(differentials)) {
      try {
        run(seed);
      } catch (error) {
        alarms.push(`${name}, ${(error as Error).message}`);
      }
    }
    return { done: 1, alarms };
  },
};
