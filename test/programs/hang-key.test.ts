/** Hangs at different lines have different keys. The seed is 1. */
import { writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { isFormerKey } from '../../sim/engine/index.ts';
import { openPrograms } from '../../sim/frontends/simulate/simulated.ts';
import type { Programs } from '../../sim/programs/cluster/index.ts';
import { HALF_OPEN } from '../../sim/scenario/index.ts';
import { runScenario } from '../../sim/trace/index.ts';
import { temporaryFolder } from '../cli/harness.ts';

const folder = temporaryFolder();
const works = ({ app = [] }: Programs): boolean => app.some((one) => one['works']);
let files = 0;

async function keyOf(code: string, eventually: object = { works }): Promise<string | undefined> {
  const run = `${folder}/app-${files++}.mjs`;
  writeFileSync(
    run,
    `import { observe, operation } from 'schism/observe';
    import { setTimeout as sleep } from 'node:timers/promises';
    const ask = () => new Promise(() => {});
    (async () => { for (;;) await sleep(4000); })();
    observe({ works: false });
    ${code}`,
  );
  const options = { programs: { app: { run, count: 2 } }, eventually, duration: '11s' };
  return runScenario((await openPrograms(options, run)).prepare('1')).violation?.key;
}

const WORKED = 'observe({ works: true }); await sleep(100); observe({ works: false });\n';

test.each([
  [`await ask('a');`, `never true; app waits at await ask('a')`],
  [`\n\n  await ask("a") // moved`, `never true; app waits at await ask('a')`],
  [`await ask('b');`, `never true; app waits at await ask('b')`],
  [`${WORKED}await ask('a');`, `true before; app waits at await ask('a')`],
  ['', 'never true'],
])('the key of %j', async (code, key) => {
  expect(await keyOf(code)).toBe(`returned false; ${key}`);
});

test('a rule keeps the key that it gives', async () => {
  const own = () => ({ key: 'idle', message: 'nothing is done' });
  expect(await keyOf('await ask();', { own })).toBe('idle');
});

test('an open operation has the line too', async () => {
  const code = `operation('read', 'x', async () => {\nawait ask();\n});`;
  expect(await keyOf(code, {})).toBe('# does not end read; app waits at await ask()');
});

test('a stored wide key stands for any line, but not for a half-open connection', () => {
  const formerKey = 'returned false';
  const stored = { key: formerKey, formerKey };
  expect(isFormerKey(stored, { key: `${formerKey}; never true`, formerKey })).toBe(true);
  expect(isFormerKey(stored, { key: HALF_OPEN, formerKey })).toBe(false);
});
