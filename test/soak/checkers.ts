/** The history checkers against brute force on very many histories; seeds 0 and up. */
import { Claims, differentials, leastMinimalShare } from '../history/differential.ts';
import type { Soak } from './soak.ts';

/** Enough for the share of minimal counterexamples to vary little with the seeds. */
const SEEDS_PER_PART = 2000;

export const checkersInPartsOf = (seeds: number): Soak => ({
  what: 'histories for each history checker and form of file, against brute force',
  amount: 100_000,
  parts: (amount) => Math.ceil(amount / seeds),
  run(index, amount) {
    const first = index * seeds;
    const done = Math.min(seeds, amount - first);
    const alarms: string[] = [];
    const counts = { counterexamples: 0, minimal: 0 };
    for (const [name, run] of Object.entries(differentials)) {
      const claims = new Claims();
      for (let seed = first; seed < first + done; seed++) {
        try {
          run(seed, claims);
        } catch (error) {
          alarms.push(`${name}, ${(error as Error).message}`);
        }
      }
      if (done === SEEDS_PER_PART && claims.minimal < leastMinimalShare(name) * claims.all) {
        alarms.push(`${name}: only ${claims.minimal} of ${claims.all} counterexamples are minimal`);
      }
      counts.counterexamples += claims.all;
      counts.minimal += claims.minimal;
    }
    return { done, alarms, counts };
  },
});

export const checkers = checkersInPartsOf(SEEDS_PER_PART);
