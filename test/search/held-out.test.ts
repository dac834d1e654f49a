/** The held-out mutants are patches: a change of a protocol's text must take them along. */
import { expect, test } from 'vitest';
import { patched, readSets } from '../bench/held-out/set.ts';

test('each of the 172 + 30 known and 30 fresh mutants applies to the sources', () => {
  const sets = ['mutants', 'second', 'fresh'].flatMap((name) => readSets(name));
  const mutants = sets.flatMap((set) => set.mutants);
  expect(mutants).toHaveLength(232);
  expect(mutants.filter((mutant) => patched(mutant) === null).map(({ id }) => id)).toEqual([]);
});
