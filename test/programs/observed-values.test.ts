/** Programs and classes observe the content of a value, or refuse it. It never becomes `{}`. */
import { createSecretKey } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import { shown } from '../../sim/classes/values.ts';
import { plain } from '../../sim/programs/node/plain.ts';
import { slow } from '../helpers/slow.ts';
import { runPrograms } from './run-programs.ts';

class Hidden {
  readonly #count = 1;
  count(): number {
    return this.#count;
  }
}

class Computed {
  get count(): number {
    return 1;
  }
}

class Marker {
  describe(): string {
    return 'this.#count is only a text';
  }
}

async function* later(): AsyncGenerator<number> {
  yield await Promise.resolve(1);
}

describe.each([
  ['a program', (value: unknown) => plain({ value }, 'observed')],
  ['a class', (value: unknown) => shown({ value })],
])('%s', (_, observe) => {
  test.each([
    ['an iterator', new Map([[1, 2]]).keys()],
    ['an iterator', [1].values().map(String)],
    ['an iterator', later()],
    ['a promise', Promise.resolve(1)],
    ['private fields', new Hidden()],
    ['a Computed', new Computed()],
    ['no fields', { [Symbol('key')]: 1 }],
    ['no fields', Object.create({ key: 1 })],
    [
      'two keys',
      new Map<unknown, string>([
        [1, 'a'],
        ['1', 'z'],
      ]),
    ],
    ['a WeakMap', new WeakMap()],
    ['Headers', new Headers({ a: '1' })],
    ['Blob', new Blob(['a'])],
    ['KeyObject', createSecretKey('a', 'utf8')],
  ])('refuses a value, and says: %s', (words, value) => {
    expect(() => observe(value)).toThrow(words);
  });

  test.each([
    ['errors', new Error('a'), new Error('b')],
    ['bytes', Uint8Array.of(1).buffer, Uint8Array.of(2).buffer],
    ['patterns', /a/, /b/],
    ['keys of a Map', new Map([[{ id: 1 }, 0]]), new Map([[{ id: 2 }, 0]])],
  ])('tells different %s apart', (_kind, one, other) => {
    expect(observe(one)).not.toEqual(observe(other));
  });

  test('accepts a collection that has a field `next`', () => {
    class Log {
      next = 1;
      *[Symbol.iterator]() {}
    }
    expect(observe(new Log())).toEqual({ value: { next: 1 } });
  });

  test('accepts objects that are empty', () => {
    const value = [{}, Object.create(null), new Map(), new Marker()];
    expect(observe(value)).toEqual({ value: [{}, {}, {}, {}] });
  });
});

slow('a program cannot catch the refusal', async () => {
  const one = `import { observe } from 'schism/observe';
    try { observe({ keys: new Map().keys() }); } catch {}`;
  await expect(runPrograms({ one })).rejects.toThrow('observed.keys: an iterator is not data');
});
