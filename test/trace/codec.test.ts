/** Whatever text or name a program stores comes back from a trace unchanged. */
import { encode } from '@msgpack/msgpack';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { RunEncoder, traceEncoder, unpack } from '../../sim/trace/file/codec.ts';
import { scan } from '../../sim/trace/file/scan.ts';

const back = (value: object) => {
  const bytes = traceEncoder().encode(value);
  expect(scan(bytes)).toBeNull();
  expect(new RunEncoder().encode(value)).toEqual(bytes);
  return unpack(bytes);
};

/** Any code units, including lone surrogates, at lengths that reach all of the library's paths. */
const anyText = fc
  .tuple(
    fc.constantFrom('', '\uFEFF', '__proto__', 'constructor'),
    fc.array(fc.constantFrom('a', 'é', '\uD83D', '\uDE00', '😀', '\uFEFF', '\0'), { maxLength: 9 }),
    fc.constantFrom(1, 5, 60),
  )
  .map(([begin, units, times]) => begin + units.join('').repeat(times));

test('strings are preserved as values, in lists, in fields and as field names', () => {
  const value = fc.tuple(anyText, anyText, anyText).map(([a, b, name]) => ({
    a,
    list: [1, b, { b }, [a]],
    table: Object.fromEntries([[name, a] as const, ['__proto__', [b]] as const]),
  }));
  fc.assert(
    fc.property(value, (whole) => {
      const { a, list, table } = back(whole) as typeof whole;
      expect([a, list]).toEqual([whole.a, whole.list]);
      expect(Object.entries(table)).toEqual(Object.entries(whole.table));
    }),
    { seed: 20260301, numRuns: 300 },
  );
});

test('fields named constructor and prototype are read as stored traces have them', () => {
  const value = { constructor: 1, prototype: 2 };
  expect(unpack(encode(value))).toEqual(value);
});

test('the deepest value that a trace may hold is read, with or without a lone surrogate', () => {
  for (const leaf of ['a', '\uD83D']) {
    const bytes = Uint8Array.of(...Array(100).fill(0x91), ...encode(leaf));
    expect(scan(bytes)).toBeNull();
    expect([unpack(bytes)].flat(Infinity)).toEqual([leaf]);
  }
});

test('a lone surrogate is kept after a number that has the same bytes', () => {
  const value = { number: 0x01eda080, text: '\uD83D' };
  expect(back(value)).toEqual(value);
});

test('ordinary values are written as the library alone writes them', () => {
  const bytes = traceEncoder().encode({ text: 'é😀'.repeat(40), list: [1, null, '\uD83D'] });
  expect(bytes.some((byte) => byte >= 0xc7 && byte <= 0xc9)).toBe(false);
});

test('an extension inside of extensions is refused by its depth, and other types at all', () => {
  let inner = Uint8Array.of(0xc0);
  for (let i = 0; i < 150; i++) {
    const head = [0xc8, inner.length >> 8, inner.length & 0xff, 1];
    inner = Uint8Array.of(...head, ...inner);
  }
  expect(scan(inner)).toBe('values are nested more than 100 deep');
  expect(scan(Uint8Array.of(0xd4, 0xff, 0))).toMatch(/is not a valid type tag in a trace/);
  expect(scan(Uint8Array.of(0xc7, 9, 1, 0))).toBe('the value ends too early');
});
