/** Values keep their types on the way through the engine's plain data. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { oddityIn } from '../../sim/engine/index.ts';
import { bodyOf, envelopeOf } from '../../sim/classes/messages.ts';
import { restored, shown, stored } from '../../sim/classes/values.ts';

const builtins = { Promise, Map, Set, Date, RegExp, object: () => ({}), array: () => [] };
const anything = fc.anything({
  key: fc.constantFrom('type', 'stream', '$', '$body', '$call', 'value', 'stack', 'length', 'a'),
  withBigInt: true,
  withDate: true,
  withMap: true,
  withSet: true,
  withTypedArray: true,
  maxKeys: 4,
});

test('any message arrives as it was sent, whatever was stored before', async () => {
  const property = fc.property(anything, anything, fc.boolean(), (value, old, isCall) => {
    const envelope = envelopeOf(stored(value, stored(old)), isCall ? 'id' : undefined);
    expect(oddityIn(envelope, 'it')).toBeNull();
    expect(envelope.type).toMatch(/^[^\s#]+$/);
    expect(envelope).not.toHaveProperty('stream');
    expect(restored(bodyOf(envelope), builtins)).toEqual(value);
    const seen = shown(value);
    expect(shown(value, seen)).toBe(seen);
  });
  await Promise.resolve(fc.assert(property, { seed: 1, numRuns: 200 }));
});

test('an error in a message keeps its causes', () => {
  const error = new TypeError('outer', { cause: new RangeError('inner', { cause: 7 }) });
  const arrived = restored(stored(error), builtins) as Error;
  expect(arrived.cause).toBeInstanceOf(RangeError);
  expect(arrived.cause).toMatchObject({ message: 'inner', cause: 7 });
  expect(Object.keys(arrived)).not.toContain('cause');
});

test('an observation is simple data, and follows a change in place', () => {
  const entry = { term: 1n, votes: new Set(['n1']), data: new Map([[7, Buffer.from('a')]]) };
  const first = shown([entry]);
  entry.votes.add('n2');
  expect(first).toEqual([{ term: 1, votes: ['n1'], data: { 7: '61' } }]);
  expect(shown([entry], first)).toMatchObject([{ votes: ['n1', 'n2'] }]);
});

test('equal sets are equal decisions, and a set of decisions keeps its order', () => {
  const set = new Set(['b', 'a']);
  expect(shown({ decisions: [set] })).toEqual({ decisions: [['a', 'b']] });
  expect(shown({ decisions: set })).toEqual({ decisions: ['b', 'a'] });
});

test('a message keeps a pattern and the class of an error', () => {
  const [pattern, error] = restored(stored([/a/gi, new RangeError('far')]), builtins) as unknown[];
  expect(pattern).toEqual(/a/gi);
  expect(error).toBeInstanceOf(RangeError);
});

test('a message refuses what Node does not clone', () => {
  const values: object[] = [new URL('http://a'), new URLSearchParams('a=1'), new WeakSet()];
  if ('Temporal' in globalThis) values.push(Temporal.Instant.fromEpochMilliseconds(0));
  for (const value of values) expect(() => stored({ value })).toThrow(/^a \S+ /);
});
