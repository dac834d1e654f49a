/** A generator without a valid value ends the draw with an error. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { valid } from './valid.ts';

test('a draw that can never succeed fails, and does not hang (seed 1)', () => {
  const never = valid(fc.constant(null), 'world');
  expect(() => fc.sample(never, { seed: 1, numRuns: 1 })).toThrow('no valid world');
});

test('only refusals in a row count (seed 1)', () => {
  const seldom = valid(fc.constantFrom(null, null, null, 'world'), 'world');
  expect(new Set(fc.sample(seldom, { seed: 1, numRuns: 10_000 }))).toEqual(new Set(['world']));
});
