/** Tests that the default search finds a mutant by an invariant that the mutant declares. */
import { expect } from 'vitest';
import { searchOf } from '../../sim/pipeline/index.ts';
import type { MutantEntry } from '../../sim/scenario/index.ts';
import { explore } from '../../sim/search/index.ts';
import { errors, subjectWith } from './mutant-trial.ts';
import { slow } from './slow.ts';

export function searchFinds(ids: readonly string[]): void {
  for (const id of ids) {
    slow(`the default search finds ${id} (seed 1)`, () => {
      const mutant = errors.find((one) => one.id === id) as MutantEntry;
      const { found } = explore(searchOf(subjectWith(mutant), { seed: '1' }), { runs: 3000 });
      expect(mutant.violates).toContain(found?.violation.invariant);
    });
  }
}
