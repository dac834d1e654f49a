/** Exhaustive search of small models: published counts, limits, shortest paths. */
import { describe, expect, test } from 'vitest';
import { finish, mix } from '../../sim/engine/index.ts';
import { BreadthFirst } from '../../sim/search/model-checker/bfs.ts';
import type { Model } from '../../sim/search/model-checker/model.ts';
import { exhaustive } from '../models/explore.ts';
import { twoPhaseCommit } from '../models/two-phase-commit.ts';

/** Resource managers; distinct, generated, depth; distinct up to renaming. TLC has the same. */
const counts = [
  [2, 56, 154, 8, 34],
  [3, 288, 1_146, 11, 80],
  [4, 1_568, 8_258, 14, 166],
  [5, 8_832, 58_146, 17, 314],
  [6, 50_816, 402_306, 20, 553],
  [7, 296_448, 2_744_706, 23, 920],
] as const;

describe('two-phase commit', () => {
  test.each(counts)(
    'with %i resource managers has %i states, %i generated, in %i levels',
    (managers, distinct, generated, depth) => {
      const found = exhaustive(twoPhaseCommit(managers));
      expect(found).toMatchObject({ reason: 'complete', distinct, generated, depth });
      expect(found).toMatchObject({ violation: null, neverHeld: [] });
    },
  );

  test.each(counts)(
    'with %i resource managers has, up to renaming, the last of %i, %i, %i, %i states',
    (managers, _distinct, _generated, depth, orbits) => {
      const found = exhaustive(twoPhaseCommit(managers, true));
      expect(found).toMatchObject({ reason: 'complete', distinct: orbits, depth });
    },
  );

  test('a limit of depth or states is not reported as complete', () => {
    const shallow = exhaustive(twoPhaseCommit(3), { maxDepth: 5 });
    expect(shallow).toMatchObject({ reason: 'depth', violation: null });
    expect(exhaustive(twoPhaseCommit(3), { maxStates: 100 })).toMatchObject({
      reason: 'states',
      distinct: 100,
    });
    const search = new BreadthFirst(twoPhaseCommit(3));
    expect(search.advance(10)).toBeNull();
    expect(search.stop().reason).toBe('interrupted');
  });
});

/** Numbers that double or grow by one; a number is forbidden. */
function climbing(forbidden: number): Model<number, string> {
  return {
    name: 'climbing',
    bounds: 'numbers up to 100',
    initial: () => [1],
    actions: (_state, into) => into.push('double', 'increment'),
    next: (state, action) => {
      const next = action === 'double' ? state * 2 : state + 1;
      return next > 100 ? null : next;
    },
    fingerprint: (state, into) => {
      into.low = finish(mix(1, state));
      into.high = finish(mix(2, state));
    },
    properties: [{ id: 'allowed', kind: 'always', holds: (state) => state !== forbidden }],
    describe: (state, action) => [`${action} ${state}`],
  };
}

test('breadth-first search finds a shortest path to a violation', () => {
  const { reason, violation } = exhaustive(climbing(25));
  expect(reason).toBe('violation');
  // 1 2 3 6 12 24 25: six actions, and five would not do.
  expect(violation?.path).toHaveLength(6);
  expect(violation?.state).toBe(25);
  expect(violation?.steps.at(-1)).toBe('increment 24');
});
