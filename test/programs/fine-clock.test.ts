/** Time passes between two readings of a fine clock, as on Node under Linux. */
import { expect, test } from 'vitest';
import { runPrograms } from './run-programs.ts';

const READER = `const clocks = [process.hrtime.bigint, () => String(process.hrtime()),
    process.uptime, () => performance.now(), Date.now];
  const count = (read) => new Set(Array.from({ length: 500 }, () => read())).size;
  console.log(clocks.map(count).join());`;

test('500 readings have 500 values, except those of Date.now', async () => {
  expect((await runPrograms({ app: READER })).said).toEqual(['app: 500,500,500,500,1']);
});

test('replicas measure different times, and none finds its timer early', async () => {
  const timing = `const start = process.hrtime.bigint();
    for (let i = 0; i < 20; i++) performance.now();
    const deadline = performance.now() + 100;
    const say = () => console.log(performance.now() >= deadline, process.hrtime.bigint() - start);
    setTimeout(say, 100);`;
  const { said } = await runPrograms({ a: timing, b: timing, c: timing });
  for (const line of said) expect(line).toMatch(/: true 100\d{6}n$/);
  expect(new Set(said.map((line) => line.slice(1))).size).toBe(3);
});
