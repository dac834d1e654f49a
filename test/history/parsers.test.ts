/** Fuzzes the history parsers with random texts, from fixed seeds. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { models } from '../../invariants/history/index.ts';
import { check } from '../../invariants/history/check.ts';
import { eachEdn } from '../../sim/history/formats/edn.ts';
import { readHistory } from '../../sim/history/formats/index.ts';
import { eachJson } from '../../sim/history/formats/json.ts';
import { toJson } from '../../sim/history/to-json.ts';
import type { Value } from '../../sim/history/vocabulary.ts';
import { slow } from '../helpers/slow.ts';

const options = { seed: 20, numRuns: 400 };

const large = fc.bigInt({ min: 2n ** 53n, max: 2n ** 70n });
const { value: anyValue } = fc.letrec<{ value: Value }>((tie) => ({
  value: fc.oneof(
    { maxDepth: 4 },
    fc.constantFrom(null, true, false),
    fc.maxSafeInteger(),
    large,
    large.map((number) => -number),
    fc.double({ noDefaultInfinity: true, noNaN: true, max: 2 ** 52, min: -(2 ** 52) }).map(plain),
    fc.string({ unit: 'binary' }),
    fc.array(tie('value'), { maxLength: 4 }),
    fc.dictionary(fc.string(), tie('value'), { maxKeys: 4, noNullPrototype: true }),
  ),
}));

/** There is one zero. */
function plain(number: number): number {
  return number + 0;
}

function toEdn(value: Value): string {
  if (value === null) return 'nil';
  if (Array.isArray(value)) return `[${value.map(toEdn).join(' ')}]`;
  if (typeof value !== 'object') return toJson(value);
  const members = Object.entries(value).map(([name, of]) => `${JSON.stringify(name)} ${toEdn(of)}`);
  return `{${members.join(', ')}}`;
}

test('what is printed as EDN is read back', () => {
  fc.assert(
    fc.property(anyValue, (value) => {
      const read: Value[] = [];
      eachEdn(`(${toEdn(value)} ; a comment\n #_ [left out] 7)`, (_line, each) => {
        read.push(each);
        return true;
      });
      expect(read).toEqual([value, 7]);
    }),
    options,
  );
});

test('what is written as JSON is read back, with its line numbers', () => {
  fc.assert(
    fc.property(fc.array(anyValue, { minLength: 1, maxLength: 5 }), (values) => {
      const read: [number, unknown][] = [];
      const text = `[\n${values.map((value) => toJson(value)).join(',\n')}\n]\n`;
      eachJson(text, [], (line, value) => void read.push([line, value]));
      expect(read).toEqual(values.map((value, place) => [place + 2, value]));
    }),
    options,
  );
});

function jsonIn(text: string) {
  const [problems, read]: [{ line: number; message: string }[], [number, unknown][]] = [[], []];
  eachJson(text, problems, (line, value) => void read.push([line, value]));
  return { read, problems: problems.map(({ line, message }) => `${line}: ${message}`) };
}

test('a JSON line is read exactly, with or without trailing commas', () => {
  fc.assert(
    fc.property(anyValue, fc.constantFrom('}', ',}', '},', ', } , '), (value, end) => {
      const text = `\n{"a":${toJson(value)}${end}`;
      expect(jsonIn(text)).toEqual({ read: [[2, { a: value }]], problems: [] });
    }),
    options,
  );
});

test('a field named __proto__ is a field', () => {
  const [[, value] = []] = jsonIn('[{"__proto__": {"a": 1}}]').read;
  expect(Object.entries(value as object)).toEqual([['__proto__', { a: 1 }]]);
});

test.each([
  ['[\n{"a" 1},\n{},\n{"b": x}\n]', ['2: expected one JSON', '4: expected one JSON']],
  ['[\n{},\n{}\n', ['4: expected a ] to end']],
  ['[{}]\n[]', ['2: expected nothing after']],
  ['{}\n{"a": 1e30} {}', ['2: expected one JSON']],
])('the wrong JSON %j has a problem on each wrong line', (text, starts) => {
  expect(jsonIn(text).problems).toEqual(starts.map((start) => expect.stringContaining(start)));
});

const histories = [
  '{:process 0, :type :invoke, :f :write, :value [7 3]}\n{:process 0, :type :ok, :f :write}\n',
  '({:type :invoke, :f :txn, :value [[:append 5 1] [:r 6 nil]]}\n {:type :ok, :f :txn})',
  '0\t:invoke\t:enqueue\t3\n0\t:ok\t:enqueue\t3\n1\t:invoke\t:drain\tnil\n1\t:ok\t:drain\t[3]\n',
  'INFO  jepsen.util - 4\t:invoke\t:cas\t[1 2]\nINFO  jepsen.util - 4\t:fail\t:cas\t[1 2]\n',
  '[{"process":1,"type":"invoke","f":"transfer","value":{"from":1,"to":2,"amount":3}}]',
  '{"client":"a","input":{"type":"add","value":1},"invokedAt":1,"outcome":"info"}',
  '{"client":"a","input":{"type":"txn","ops":[["w","x",1]]},"invokedAt":1,"outcome":"ok",' +
    '"completedAt":2,"output":[["w","x",1]]}',
];
const word = fc.constantFrom(
  ':read',
  ':ok',
  'nil',
  '[',
  ']',
  '{',
  '}',
  '"',
  '9e99',
  '#{',
  '\t',
  ',',
);

slow('a damaged history is rejected or checked, and never crashes the reader', () => {
  const damage = fc.record({
    at: fc.nat(300),
    length: fc.nat(12),
    by: fc.oneof(word, fc.string()),
  });
  fc.assert(
    fc.property(fc.constantFrom(...histories), fc.array(damage, { maxLength: 3 }), (text, hits) => {
      let damaged = text;
      for (const { at, length, by } of hits) {
        damaged = damaged.slice(0, at) + by + damaged.slice(at + length);
      }
      const { history, object, problems } = readHistory(damaged);
      for (const { line, message } of problems)
        expect([line > 0, message]).toEqual([true, message]);
      if (problems.length > 0) return;
      const model = models[object ?? '']?.() ?? (object as 'list-append');
      const { verdict } = check(history, model, { configurations: 1000 });
      expect(['valid', 'invalid', 'unknown']).toContain(verdict);
    }),
    { seed: 20, numRuns: 2000 },
  );
});
