/** An infinite loop makes a run inconclusive, and is reported with file and line. */
import { AsyncLocalStorage } from 'node:async_hooks';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { limits } from '../../sim/programs/node/endless.ts';
import { runPrograms } from '../programs/run-programs.ts';

const before = { ...limits };
beforeAll(() => Object.assign(limits, { slice: 100, patience: 1500, profile: 500 }));
afterAll(() => Object.assign(limits, before));

const calm = `setInterval(() => console.log('calm'), 1000);`;

test.for([
  ['a loop', 4, 'setTimeout(spin, 20);\nfunction spin() {\n  let n = 0;\n  for (;;) n++;\n}'],
  ['promises', 3, 'const later = async () => {\n  for (;;)\n    await null;\n};\nvoid later();'],
  ['ticks', 2, 'const again = () => {\n  process.nextTick(again);\n};\nagain();'],
] as const)('an infinite loop (%s) is reported by line; the next run works', async (one) => {
  const [, line, text] = one;
  const endless = runPrograms({ calm, endless: text });
  await expect(endless).rejects.toThrow(
    `endless.ts:${line}: endless does not return to its event loop at`,
  );
  await expect(endless).rejects.toMatchObject({ name: 'EndlessError' });
  expect((await runPrograms({ calm })).said).toHaveLength(5);
});

test('interrupting a loop inside an async context does not abort the process', async () => {
  const storage = new AsyncLocalStorage<number>();
  const endless = storage.run(1, () => runPrograms({ endless: 'await null;\nfor (;;);' }));
  await expect(endless).rejects.toMatchObject({ name: 'EndlessError' });
  await new Promise((resume) => setImmediate(resume));
  storage.disable();
});
