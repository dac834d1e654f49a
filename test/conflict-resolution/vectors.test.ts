/** Version vectors, which use sorted lists internally, compared with their definition. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { includes, increment, join, zero } from '../../protocols/conflict-resolution/vectors.ts';
import type { Vector } from '../../protocols/conflict-resolution/vectors.ts';

const names = ['c1', 'n1', 'n10', 'n2'];
const counts = fc.array(fc.tuple(fc.constantFrom(...names), fc.nat(2)));
/** Made by the module, or written down in any order. */
const vector = fc.oneof(
  counts.map((list) => list.reduce((sum, [name, by]) => increment(sum, name, by), zero)),
  counts.map((list): Vector => Object.fromEntries(list)),
);

test('a join has the greater count of each writer, in the order of names (seed 1)', () => {
  const has = (one: Vector, other: Vector) => names.every((n) => (one[n] ?? 0) >= (other[n] ?? 0));
  const property = fc.property(vector, vector, (one, other) => {
    expect(includes(one, other)).toBe(has(one, other));
    const greater = names
      .filter((name) => name in one || name in other)
      .map((name) => [name, Math.max(one[name] ?? 0, other[name] ?? 0)]);
    if (has(one, other)) expect(join(one, other)).toBe(one);
    else if (has(other, one)) expect(join(one, other)).toBe(other);
    else expect(Object.entries(join(one, other))).toEqual(greater);
  });
  fc.assert(property, { seed: 1, numRuns: 500 });
});
