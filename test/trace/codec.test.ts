/** Whatever text or name a program stores comes back from a trace unchanged. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { traceDecoder, traceEncoder } from '../../sim/trace/file/codec.ts';
import { packEvent, type RecordedEvent } from '../../sim/trace/file/pack-event.ts';
import { Cached, Packer } from '../../sim/trace/file/packer.ts';
import { unpack } from '../../sim/trace/file/unpack.ts';
import { eventSchema } from '../../sim/trace/format.ts';
import { own } from '../../sim/trace/own.ts';
import { scan } from '../../sim/trace/file/scan.ts';
import { slow } from '../helpers/slow.ts';

const back = (value: unknown) => {
  const bytes = traceEncoder().encode(value);
  expect(scan(bytes)).toBeNull();
  return traceDecoder().decode(bytes);
};

/** Any code units, including lone surrogates, at lengths that reach all of the library's paths. */
const anyText = fc
  .tuple(
    fc.constantFrom('', '\uFEFF', '__proto__'),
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

function expectLibraryBytes(bytes: Uint8Array, value: unknown): void {
  expect(Buffer.compare(bytes, traceEncoder().encode(own(value)))).toBe(0);
}

slow('any value is written, repeated and read as the library does it (seed 3)', () => {
  const edges = [5, 7, 8, 15, 16, 31, 32, 53].flatMap((bits) =>
    [-1, 0, 1].map((by) => 2 ** bits + by),
  );
  const sizes = [15, 16, 31, 32, 255, 256, 65_535, 65_536];
  const packer = new Packer();
  const check = (value: unknown) => {
    const kept = new Cached([value]);
    for (let round = 0; round < 2; round++) {
      packer.cached(kept, 1);
      const bytes = packer.take();
      expectLibraryBytes(bytes, [value]);
      expect(unpack(bytes)).toEqual(traceDecoder().decode(bytes));
    }
  };
  for (const edge of [...edges, 0, NaN, Infinity]) [edge, -edge].forEach(check);
  // Eight of its bytes read as a NaN.
  check([1, 2, 3, 4, -1, -1]);
  for (const length of sizes) {
    const list = Array.from({ length }, (_, i) => i);
    check(['x'.repeat(length), list, Object.fromEntries(list.entries())]);
  }
  const values = [anyText, fc.double(), fc.integer(), fc.constantFrom(null, undefined, true)];
  fc.assert(fc.property(fc.anything({ key: anyText, values }), check), { seed: 3, numRuns: 300 });
});

test('long lists that share a stretch of entries are each written as they are (seed 4)', () => {
  const log = Array.from({ length: 120 }, (_, i) => ({ term: i * 9 }));
  const part = fc
    .tuple(fc.nat(50), fc.nat(40), fc.nat(90))
    .map(([from, more, other]) =>
      log.slice(from, from + 30 + more).toSpliced(other, 1, { term: -1 }),
    );
  const packer = new Packer();
  const check = (logs: object) => {
    packer.write(logs, 1);
    expectLibraryBytes(packer.take(), logs);
  };
  fc.assert(fc.property(fc.array(part), check), { seed: 4 });
});

test('an event is written with every field of the format, whatever its texts (seed 5)', () => {
  const anyValue = ['fault', 'logs', 'outcomes', 'invoked', 'draws', 'violation'];
  const check = (text: string, value: string) => {
    const eventWith = (kind: unknown, keep: (value: unknown) => unknown) => ({
      ...Object.fromEntries(Object.keys(eventSchema.shape).map((field) => [field, 300])),
      ...Object.fromEntries(anyValue.map((field) => [field, text])),
      kind,
      stem: keep(text),
      words: keep(value),
      payload: keep({ text }),
      sends: [{ from: 0, to: 1, type: keep(value), content: 2, dropped: text }],
      changes: [{ node: 0, patches: [{ op: 'add', path: keep([value]), value, before: 1 }] }],
    });
    const packer = new Packer();
    packEvent(packer, eventWith(0, (part) => new Cached(part)) as unknown as RecordedEvent);
    expect(traceDecoder().decode(packer.take())).toEqual(eventWith('message', (part) => part));
  };
  fc.assert(fc.property(anyText, anyText, check), { seed: 5 });
});
