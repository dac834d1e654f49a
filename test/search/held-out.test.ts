/** The held-out mutants are patches: a change of a protocol's text must take them along. */
import { expect, test } from 'vitest';
import { patched, readSets } from '../bench/held-out/set.ts';

test('each of the 172 + 30 held-out mutants applies to the sources', () => {
  const mutants = [...readSets(), ...readSets('second')].flatMap((set) => set.mutants);
  expect(mutants).toHaveLength(202);
  expect(mutants.filter((mutant) => patched(mutant) === null).map(({ id }) => id)).toEqual([]);
});
