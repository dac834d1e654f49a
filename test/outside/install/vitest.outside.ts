/** The plugin of `schism/vitest`, as `init` sets it up, with each version of Vitest. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { renameSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { Journey } from './journey.ts';
import { pinned } from './project.ts';

const VITEST = 'node_modules/vitest/vitest.mjs';
const COMMIT =
  'git -c user.name=test -c user.email=test@example.com -c commit.gpgsign=false commit';
const FILES = {
  '.gitignore': 'node_modules',
  'app.mjs': `import { observe } from 'schism/observe';
    import { price } from './price.mjs';
    setInterval(() => observe({ price }), 500);`,
  'price.mjs': 'export const price = 5;',
  'other.mjs': 'export const price = 6;',
  'price.test.mjs': `import { program, simulate } from 'schism';
    import { test } from 'vitest';
    test('price', { timeout: 300_000 }, () => simulate({
      programs: { app: program('./app.mjs') },
      always: { positive: ({ app }) => app.every(({ price = 1 }) => price > 0) },
      faults: [], duration: '1s', seed: 1, runs: 1, maxFailures: 1,
    }));`,
};

const project = new Journey();

// The test that `init` writes is unrelated to the prices, and must never run.
beforeAll(async () => {
  await project.installSchism();
  await project.run('npx --no schism init --programs');
});

test.for(['vitest@4.1.12', pinned('vitest')])(
  '%s runs the test of changed code',
  async (vitest) => {
    await project.run(`npm install --save-dev ${vitest}`);
    for (const [name, text] of Object.entries(FILES)) project.write(name, text);
    await project.run(`git init -q && git add -A && ${COMMIT} -qm first`);

    const options = { cwd: project.folder, env: project.env };
    const watcher = spawn(process.execPath, [VITEST, 'related', 'price.mjs', '--watch'], options);
    const exited = once(watcher, 'exit');
    let printed = '';
    watcher.stdout.on('data', (bytes: Buffer) => (printed += bytes.toString()));
    const expectRun = async (result: string) => {
      await expect.poll(() => printed, { timeout: 120_000 }).toContain('for file changes');
      expect(printed).toContain(`Tests  ${result} (1)`);
      printed = '';
    };
    try {
      await expectRun('1 passed');
      project.write('price.mjs', "export { price } from './other.mjs';");
      await expectRun('1 passed');
      project.write('other.mjs', 'export const price = -6;');
      await expectRun('1 failed');
    } finally {
      watcher.kill();
      await exited;
    }

    const listed = await project.run(`node ${VITEST} list --filesOnly --changed`);
    expect(listed.trim()).toBe('price.test.mjs');
    expect(project.read('out/.gitignore')).toMatch(/^\/.*\.msgpack$/m);
  },
);

// Vitest transforms what lies outside node_modules. The separate modules install no plugin.
test('a property gets the bundle from a linked package', async () => {
  const linking = new Journey();
  await linking.installSchism();
  await linking.run('npm install --save-dev vitest fast-check');
  const installed = join(linking.folder, 'node_modules/schism');
  const checkout = join(linking.folder, 'checkout');
  renameSync(installed, checkout);
  symlinkSync(checkout, installed);
  linking.write(
    'linked.test.mjs',
    `import * as fc from 'fast-check';
    import { schedules, subject } from 'schism/property';
    import { test } from 'vitest';
    const raft = subject({ protocol: 'raft', cluster_config: { nodes: 3 }, duration: '1s' });
    test('Raft', { timeout: 300_000 }, () =>
      fc.assert(fc.property(schedules(raft), (run) => run.holds()), { seed: 1, numRuns: 20 }));`,
  );
  expect(await linking.run(`node ${VITEST} run linked.test`)).toContain('passed: 20 runs');
});
