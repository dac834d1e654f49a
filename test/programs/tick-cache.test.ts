/** The cache of ticks keeps the runs that are repeated, and drops those of a search. */
import { expect, test } from 'vitest';
import { TickCache } from '../../sim/programs/node/history.ts';
import type { StartOptions } from '../../sim/programs/node/inside/running.ts';

const program = () => {};

/** For each run, whether it found the root of an earlier run with its seed. */
function reuses(...seeds: number[]): boolean[] {
  const [cache, roots] = [new TickCache(1, () => 'Data'), new Set<object>()];
  return seeds.map((seed) => {
    cache.beginRun();
    const root = cache.begin({ id: 'one', seed, program, disk: {} } as StartOptions);
    return roots.size === roots.add(root).size;
  });
}

test('runs with new seeds are dropped', () => {
  expect(reuses(1, 2, 3, 4, 1)).not.toContain(true);
});

test.each([[[]], [[2]], [[2, 3]], [[2, 3, 4]]])(
  'a seed is kept from its second run, after %j',
  (before) => {
    expect(reuses(...before, 1, 1, 1, 1, 1).slice(-3)).not.toContain(false);
  },
);
