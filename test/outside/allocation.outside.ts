/** A loop that allocates within one turn ends the process with exit 3, not with Node's abort. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, expect, test } from 'vitest';

const folder = mkdtempSync(join(tmpdir(), 'allocation-'));
afterAll(() => rmSync(folder, { recursive: true }));

test.for([
  ['run', 'new Array(1e5).fill(0.5)'],
  ['run', '1'],
  ['run', 'Buffer.alloc(1e6, 1)'],
  ['search', '({ n: kept.length })'],
])('%s of a program that keeps %s without end', ([command = '', value]) => {
  const loop = `const kept = []; for (;;) kept.push(${value});`;
  writeFileSync(join(folder, 'greedy.mjs'), `setTimeout(() => { ${loop} }, 50);`);
  const file = join(folder, 'greedy.yaml');
  writeFileSync(file, 'programs: { greedy: { run: ./greedy.mjs } }\nduration: 1s\nseed: 1\n');
  const args = ['scripts/sim.mjs', command, file, '--out', join(folder, 'run.msgpack')];
  const { status, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  expect(stderr).toMatch(/at 50 ms greedy needs more than \d+ MB of memory without returning/);
  expect(status).toBe(3);
});

test('the time limit ends a loop, also if it fires during a check of its memory', () => {
  const source = (file: string) => JSON.stringify(resolve('sim/programs/node', file));
  const file = join(folder, 'checked.mjs');
  writeFileSync(
    file,
    `import { writeSync } from 'node:fs';
    import vm from 'node:vm';
    import { beginTick, watchAllocation } from ${source('allocation.ts')};
    import { runtime } from ${source('runtime.ts')};
    watchAllocation();
    // The check reads this first, so it lasts until the time limit. A later one returns at once.
    runtime.current = {
      get startOptions() { runtime.current = null; writeSync(1, 'checking\\n'); for (;;); },
    };
    beginTick();
    const loop = 'for (const all = []; ; ) if (all.length < 3e7) all.push(1);';
    try {
      vm.runInThisContext(loop, { timeout: 5000 });
    } catch (error) {
      writeSync(1, error.code);
    }`,
  );
  const args = ['--import', './scripts/sources/register.mjs', file];
  const options = { encoding: 'utf8', timeout: 60_000, killSignal: 'SIGKILL' } as const;
  const { stdout, stderr } = spawnSync(process.execPath, args, options);
  expect(stdout, stderr).toBe('checking\nERR_SCRIPT_EXECUTION_TIMEOUT');
});
