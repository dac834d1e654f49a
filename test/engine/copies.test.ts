/** The copies of the states and messages of a user's module. */
import { expect, test } from 'vitest';
import { acrossBorder } from '../../sim/engine/index.ts';

const copyOf = <Value>(value: Value): Value => acrossBorder({ copiesMessages: true }, value);

test('a copy has its own mutable parts, and keeps which of them are one object', () => {
  const shared = { votes: ['n1'] };
  const value = { term: 1, entry: Object.freeze({}), first: shared, 2: [], second: shared };
  const copy = copyOf(value);
  expect(copy).toStrictEqual(value);
  expect(copy.entry).toBe(value.entry);
  expect(copy.first).toBe(copy.second);
  expect(copy.first.votes).not.toBe(shared.votes);
});

test('a field named __proto__ stays a field', () => {
  const text = '{"__proto__":{"term":1}}';
  expect(JSON.stringify(copyOf(JSON.parse(text) as object))).toBe(text);
});
