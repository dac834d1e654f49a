/** A trial of each searcher finds a bug with every seed, and passes its twin. */
import { expect, test } from 'vitest';
import { measure, type Trial } from '../bench/finds/measure.ts';

// Both find this bug in under ten runs on average.
const BUG = 'example/restart-skips-snapshot-data';

test.each([
  ['schism', 'consensus/same-data'],
  ['plain', 'same data'],
] as const)('%s finds a violation of %s (seeds 1 and 2)', async (searcher, violated) => {
  const trial: Trial = {
    name: BUG,
    searcher,
    checkout: '.',
    firstSeed: 1,
    values: 100,
    budget: {},
  };
  const found = await measure({ ...trial, budget: { seeds: 2 } });
  expect(found).toMatchObject({ seeds: 2, finds: 2, violated });
  const twin = await measure({ ...trial, name: 'example', values: 5, budget: { seeds: 1 } });
  expect(twin).toMatchObject({ seeds: 1, finds: 0, runs: 10 });
  expect(twin.work).toBeGreaterThan(twin.runs);
});
