/** Programs get a `Math` with the same bits on every host, which stays close to Node's. */
import { expect, test } from 'vitest';
import seedrandom from 'seedrandom';
import { portableMath } from '../../../sim/programs/node/inside/math/functions.ts';
import * as library from '../../../sim/programs/node/inside/math/library.ts';
import { slow } from '../../helpers/slow.ts';
import { runPrograms } from '../run-programs.ts';

const math = portableMath(() => library);
const names = Object.keys(library) as (keyof typeof library)[];
const SIZES = [
  0,
  5e-324,
  1e-300,
  1e-9,
  0.5,
  1,
  2,
  3,
  4,
  10,
  709.5,
  710,
  711,
  2 ** 53,
  1e300,
  Infinity,
];
const EDGES = [NaN, ...SIZES, ...SIZES.map((x) => -x)];

function isClose(ours: number, real: number): boolean {
  return Object.is(ours, real) || Math.abs(ours / real - 1) <= 3 * Number.EPSILON;
}

test.each(names)('%s agrees with Node, except in the last bits', (name) => {
  const random = seedrandom('1');
  const draw = () => (random() - 0.3) * 10 ** Math.floor(random() * 6 - 2);
  const pairs = EDGES.flatMap((x) => EDGES.map((y) => ({ x, y })));
  pairs.push(...Array.from({ length: 2000 }, () => ({ x: draw(), y: draw() })));
  expect(pairs.filter(({ x, y }) => !isClose(math[name](x, y), Math[name](x, y)))).toEqual([]);
});

test('exact results are exact', () => {
  const exponents = Array.from({ length: 601 }, (_, i) => i - 300);
  const tens = exponents.map((n) => Number(`1e${n}`));
  expect(exponents.map((n) => math.pow(10, n))).toEqual(tens);
  expect(tens.map(math.log10)).toEqual(exponents);
  expect(exponents.map((n) => math.pow(2, n)).map(math.log2)).toEqual(exponents);
  expect(exponents.map((n) => n * n * n).map(math.cbrt)).toEqual(exponents);
  for (let base = 2; base <= 100; base++) {
    for (let n = 1, power = base; Number.isSafeInteger(power); n++, power *= base) {
      expect(math.pow(base, n)).toBe(power);
    }
  }
  expect(math.pow(1e15, 3)).toBe(1e45);
  expect(math.exp(1, 0)).toBe(Math.E);
});

slow('Math, the operator and new contexts all use the library', async () => {
  const { said } = await runPrograms({
    a: `import vm from 'node:vm';
      const all = Array.from({ length: 100 }, (_, i) => i / 7);
      const operator = (y) => 1.6 ** y;
      const ways = [
        (y) => Math.pow(1.6, y),
        operator,
        (y) => { const box = { x: '1.6' }; box.x **= y; return box.x; },
        vm.runInNewContext('(y) => Math.pow(1.6, y)'),
        vm.runInNewContext(String(operator)),
        new Function('return ' + operator)(),
      ];
      for (const way of ways) console.log(all.reduce((sum, y) => sum + way(y) * 2 ** 52 % 1009, 0));
      console.log(2n ** 64n);
      try { 2n ** all.length; } catch (error) { console.log(error.name); }`,
  });
  const powers = Array.from({ length: 100 }, (_, i) => math.pow(1.6, i / 7));
  const checksum = powers.reduce((sum, power) => sum + ((power * 2 ** 52) % 1009), 0);
  const sums = Array<string>(6).fill(`a: ${checksum}`);
  expect(said).toEqual([...sums, 'a: 18446744073709551616n', 'a: TypeError']);
});
