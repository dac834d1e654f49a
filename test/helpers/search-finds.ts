/** Tests that the default search finds a mutant by an invariant that the mutant declares. */
import { expect } from 'vitest';
import { searchOf } from '../../sim/pipeline/index.ts';
import type { MutantEntry } from '../../sim/scenario/index.ts';
import { finds } from './finds.ts';
import { errors, subjectWith } from './mutant-trial.ts';
import { slow } from './slow.ts';

/** `means` has the measured runs for one find of each mutant. */
export function searchFinds(means: Readonly<Record<string, number>>): void {
  for (const [id, meanRuns] of Object.entries(means)) {
    slow(`the default search finds ${id} (seed 1)`, () => {
      const mutant = errors.find((one) => one.id === id) as MutantEntry;
      const found = finds(searchOf(subjectWith(mutant), { seed: '1' }), { meanRuns });
      expect(mutant.violates).toContain(found.violation.invariant);
    });
  }
}
