/** The engine's pure functions, on both sides of each of their limits. */
import { runInNewContext } from 'node:vm';
import { describe, expect, test } from 'vitest';
import { assert, ModuleError } from '../../sim/engine/assert.ts';
import { createStreams, Draws } from '../../sim/engine/choices/draws.ts';
import { timed, valueOf } from '../../sim/engine/choices/strategy.ts';
import { clone, deepFreeze, pick } from '../../sim/engine/clone.ts';
import { escapeHtml } from '../../sim/engine/escape-html.ts';
import { EventKind, kindNames } from '../../sim/engine/event.ts';
import { finish, hashPlain, hex32, mix } from '../../sim/engine/hash.ts';
import { failureId, legacyKindOf, withoutValues } from '../../sim/engine/identity.ts';
import { DEEPEST, exactJson, exactText, isRecord, oddityIn } from '../../sim/engine/plain.ts';
import { EndlessError, NotSimulatedError } from '../../sim/engine/steps.ts';
import { property, range } from '../models/property.ts';

const forkable = (hash = 0): object => ({ fork: () => forkable(hash), hash: () => hash });
const nested = (depth: number): unknown[] => (depth === 0 ? [] : [nested(depth - 1)]);

describe('plain data', () => {
  test('is scalars, lists, records of any realm, and values that copy themselves', () => {
    const records: object[] = [{ a: undefined }, Object.create(null), runInNewContext('({})')];
    for (const value of [1, '', true, null, [null], forkable(), nested(DEEPEST), ...records]) {
      expect(oddityIn(value, 'state')).toBeNull();
    }
    expect([[], new Map(), runInNewContext('({ fork() {} })')].some(isRecord)).toBe(false);
  });

  const loop: unknown[] = [];
  loop.push({ back: loop });
  test.each([
    ['state[1] is undefined: use null in an array', [1, undefined]],
    ['state.b is a bigint: use a number, a string or null', { a: 1, b: 1n }],
    ['state.a[0] is a Map: use a plain object or an array', { a: [new Map()] }],
    ['state[0].back contains itself', loop],
    ['[0] is nested more than 80 levels deep', nested(DEEPEST + 1)],
  ])('is not: %s', (text, value) => {
    expect(oddityIn(value, 'state')).toContain(text);
  });

  test('is written as JSON, except for the numbers that JSON lacks', () => {
    const dated = { toJSON: () => ({ at: null }) };
    for (const value of [1, 'null', null, [null, undefined], { a: null, b: undefined }, dated]) {
      expect(exactText(value)).toBe(JSON.stringify(value));
    }
    expect(exactText({ a: [NaN, 1], b: -Infinity })).toBe('{"a":[NaN,1],"b":-Infinity}');
    expect(exactJson([NaN, 1, null, true])).toBe('["NaN",1,null,true]');
  });

  test('is copied at every depth, except for frozen parts', () => {
    const value = { list: [{ a: 1 }, null, 2], frozen: Object.freeze([1]), none: null };
    for (const copy of [clone(value), pick(value, Object.keys(value))]) {
      expect(copy).toStrictEqual(value);
      expect(copy.list?.[0]).not.toBe(value.list[0]);
      expect(copy.frozen).toBe(value.frozen);
    }
  });

  test('is frozen at every depth, except for values that copy themselves', () => {
    const value = deepFreeze({ list: [{}, null, 1], own: forkable() });
    expect([value, value.list, value.list[0]].every(Object.isFrozen)).toBe(true);
    expect(Object.isFrozen(value.own)).toBe(false);
  });
});

describe('hashes', () => {
  test('are MurmurHash3', () => {
    const bytes = 4;
    expect(hex32(finish(mix(0, 0) ^ bytes))).toBe('2362f9de');
    expect(hex32(finish(mix(0, 0x87654321) ^ bytes))).toBe('f55b516b');
  });

  test('differ for similar values', () => {
    const numbers = [0, 1, -1, 0.001, 0.002, 1.5, 1500, 0x1_0000_0000, 0x2_0000_0000];
    const scalars = [...numbers, '', '0', 'ab', 'ba', true, false, null, undefined];
    const values = scalars.flatMap((one) => [one, [one], [0, one], { a: one }, { b: one }]);
    const all = [...values, [], {}, forkable(1), forkable(2)];
    expect(new Set(all.map((value) => hashPlain(0, value))).size).toBe(all.length);
  });
});

describe('draws', () => {
  property('equal exact arithmetic for bounds of any size', { runs: 300 }, (trial) => {
    const key = trial.below(0x8000_0000);
    const bound = trial.between(1, trial.pick([10, 0x20_0000, 0x40_0000, 0x1_0000_0000]));
    expect(BigInt(valueOf(key, bound))).toBe((BigInt(finish(key) >>> 0) * BigInt(bound)) >> 32n);
  });

  const keys = (): Draws => new Draws(createStreams('1', 2), { ...timed, draw: (key) => key });

  test('have a key of their own for each stream, time and repetition', () => {
    const draws = keys();
    const drawn = [0, 1, 0x8000_0000, 0x1_0000_0000].flatMap((now) =>
      [1, 1, 1, 2, 2].map((stream) => draws.draw(stream, now, 2)),
    );
    expect(new Set(drawn).size).toBe(drawn.length);
  });

  test('are not shifted by another stream, an earlier time, or a draw without a choice', () => {
    const draws = keys();
    draws.draw(1, 0, 2);
    draws.draw(2, 1, 2);
    expect(draws.draw(1, 1, 1)).toBe(0);
    expect(draws.draw(1, 1, 2)).toBe(keys().draw(1, 1, 2));
  });

  test('have a stream for each actor and each directed link', () => {
    const streams = createStreams('1', 4, 'shared');
    const actors = range(0, 3).map((actor) => streams.actor(actor));
    const links = range(0, 15).map((link) => streams.link(link >> 2, link & 3));
    expect(new Set([...actors, ...links, streams.faults, streams.signatures]).size).toBe(22);
    expect(actors.filter((stream) => stream % 2 !== 0)).toEqual([]);
  });
});

test('errors have the names and fields that callers read', () => {
  const cause = new Error('why');
  const rows: [Error, object][] = [
    [new NotSimulatedError('a'), { name: 'NotSimulatedError', reason: 'not-simulated', data: {} }],
    [new EndlessError(), { name: 'EndlessError', message: '', reason: 'limit' }],
    [new EndlessError('a', 'storm', { b: 1 }), { reason: 'storm', data: { b: 1 } }],
    [new EndlessError('a', { cause }), { reason: 'limit', cause }],
    [new ModuleError('a.ts', 'start', cause), { name: 'ModuleError', what: 'start', cause }],
    [new ModuleError('a.ts', 'start', 7), { message: 'a.ts: start failed: 7' }],
  ];
  for (const [error, fields] of rows) expect(error).toMatchObject(fields);
  expect(new EndlessError('a', {})).not.toHaveProperty('cause');
  const failed = { name: 'AssertionError', message: 'simulator bug: a' };
  expect(() => assert(false, 'a')).toThrow(expect.objectContaining(failed));
});

test('each kind of event has its name', () => {
  expect(kindNames).toEqual(Object.keys(EventKind).map((kind) => kind.replace('Timer', '-timer')));
});

test('escaped text has no markup', () => {
  expect(escapeHtml('<a b="&">')).toBe('&lt;a b=&quot;&amp;&quot;&gt;');
});

describe('the key of a failure', () => {
  test.each([
    ['\n a \t b ', 'a b'],
    ['', '#'],
    ['[[[[[a]]]]] [AB]', '[#] #'],
    [`setting 'id' of "user": o'a'`, `setting 'id' of "user": o'a'`],
    [
      'signal: 9. code 1234, code x1, code is 5: at 7.',
      'signal: 9. code #, code #, code is #: at #.',
    ],
    ['/a/b2?c=3 or a/2', '/a/#?# or #'],
    ['{"n1": 1, "n2": 2} in 3 min for 1,2 and 3 more', '# in # for #'],
    ['{ a: 1 },{ a: 2 }, { a: 3 }', '{ a: # }'],
    ['Unexpected token x, "x y" is not valid JSON', 'invalid JSON'],
    ['abcdef '.repeat(40), 'abcdef '.repeat(29).trim()],
  ])('omits the values of %j', (message, key) => {
    expect(withoutValues(message)).toBe(key);
  });

  test('comes from a witness only if that is a text', () => {
    const failure = { invariant: 'a', message: 'b 1' };
    const failures = [failure, { ...failure, witness: 'c 12' }];
    expect(failures.map(failureId)).toEqual(['a (b #)', 'a (c #)']);
    expect(failures.map(legacyKindOf)).toEqual(['a', 'a (c #)']);
  });
});
