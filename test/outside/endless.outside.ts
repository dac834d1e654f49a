/** An infinite loop makes a run inconclusive, and is reported with file and line. */
import { execFileSync } from 'node:child_process';
import { beforeAll, expect, test } from 'vitest';

const loops = [
  ['a loop', 4, 'setTimeout(spin, 20);\nfunction spin() {\n  let n = 0;\n  for (;;) n++;\n}'],
  ['promises', 3, 'const later = async () => {\n  for (;;)\n    await null;\n};\nvoid later();'],
  ['ticks', 2, 'const again = () => {\n  process.nextTick(again);\n};\nagain();'],
] as const;

let ended: Record<string, object>;
beforeAll(() => {
  const args = ['--import', './scripts/sources/register.mjs', 'test/outside/endless-runs.ts'];
  const texts = loops.map((loop) => loop[2]);
  const printed = execFileSync(process.execPath, [...args, ...texts], { timeout: 300_000 });
  ended = JSON.parse(String(printed)) as typeof ended;
});

test.for(loops)('an infinite loop (%s) is reported by line; the next run works', (one) => {
  const [, line, text] = one;
  expect(ended[text]).toEqual({
    name: 'EndlessError',
    message: expect.stringContaining(
      `endless.ts:${line}: endless does not return to its event loop at`,
    ),
    linesOfNextRun: 5,
  });
});

test('interrupting a loop inside an async context does not abort the process', () => {
  expect(ended['in a context']).toMatchObject({ name: 'EndlessError' });
});
