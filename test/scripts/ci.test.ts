/** CI counts each test once, in its tier, and every failure, also of what never became a test. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { temporaryFolder } from '../cli/harness.ts';
import { endsInTime } from '../helpers/deadline.ts';
import recorded from '../helpers/seconds.json' with { type: 'json' };
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();
const node = (...args: string[]) => spawnSync(process.execPath, args, { encoding: 'utf8' });

test.each([
  ['passed a\npassed b\nskipped c: too long\n', 0, /c: too long\n2 passed, 0 failed, 1 skipped\n$/],
  ['failed step lint\npassed a\n', 1, /failed: step lint\n1 passed, 1 failed, 0 skipped\n$/],
  ['seconds 9 slow a\nseconds 90 outside b\n', 0, /90 s {2}outside b\n +9 s {2}slow a\n/],
])('the summary of %j', (results, code, text) => {
  writeFileSync(`${folder}/results.txt`, results);
  const { status, stdout } = node('scripts/ci-summary.mjs', `${folder}/results.txt`);
  expect([status, stdout]).toEqual([code, expect.stringMatching(text)]);
});

test('the summary scales the budgets to the host, and fails on none', () => {
  const times = ['2400 outside test/outside/guide/a.ts', '1200 outside test/outside/try/jest.ts'];
  const lines = [...times, '120 phase quick', '99 quick a.ts'].map((one) => `seconds ${one}\n`);
  writeFileSync(`${folder}/results.txt`, lines.join(''));
  const { status, stdout } = node('scripts/ci-summary.mjs', `${folder}/results.txt`, '2');
  expect(stdout).toMatch(/30\.0 +26\.0 +guides \(over\)\n/);
  expect(stdout).toMatch(/ 0\.0 +8\.0 +try and services\n/);
  expect(stdout).toMatch(/ 2\.0 +6\.0 +npm test with its install\n/);
  expect(status).toBe(0);
});

test('near the deadline, a slow host starts a short file, but no long one', () => {
  const clock = vi.spyOn(Date, 'now').mockReturnValue(0);
  onTestFinished(() => clock.mockRestore());
  const long = 'test/outside/try/try.outside.ts';
  const SCHISM_CI_DEADLINE = String(recorded[`outside ${long}`] + 60);
  const starts = (path: string, SCHISM_CI_SLOWDOWN: string) =>
    endsInTime('outside', path, { SCHISM_CI_DEADLINE, SCHISM_CI_SLOWDOWN });
  expect([starts(long, '1'), starts(long, '2'), starts('new.ts', '2')]).toEqual([
    true,
    false,
    true,
  ]);
});

const head = `import { beforeAll, describe, test } from 'vitest';
  import { slow } from ${JSON.stringify(resolve('test/helpers/slow.ts'))};
  import { needsTools } from ${JSON.stringify(resolve('test/helpers/needs.ts'))};\n`;
const files = {
  'vitest.config.mjs': `const runner = ${JSON.stringify(resolve('test/helpers/tier-runner.ts'))};
    const project = (name, filter, ...include) =>
      ({ test: { name, include, runner, tags: [{ name: 'slow' }], tagsFilter: [filter] } });
    const projects = [project('quick', '!slow', '**/*.ts'), project('slow', 'slow', 'mixed.ts')];
    export default { test: { projects } };`,
  'mixed.ts': `${head}test('short', () => {});
    slow.each([1, 2])('long %i', (n) => { if (n === 2) throw new Error('its message'); });
    slow('no server', () => needsTools('no-such-server'));`,
  'only-slow.ts': `${head}beforeAll(() => { throw new Error('runs without a test'); });
    describe('group', () => slow('long', () => {}));`,
  'empty.ts': '',
  'broken.ts': `throw new Error('does not load');`,
  'outside/liferaft.outside.ts': `${head}
    test.skipIf(true)('two leaders within 1,000 runs', () => {});`,
};

function runFiles(deadline?: string) {
  vi.stubEnv('SCHISM_CI_DEADLINE', deadline);
  onTestFinished(() => void vi.unstubAllEnvs());
  // Inside the checkout, where the files find Vitest.
  mkdirSync('out', { recursive: true });
  const root = resolve(mkdtempSync('out/ci-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  mkdirSync(`${root}/outside`);
  for (const [name, text] of Object.entries(files)) writeFileSync(`${root}/${name}`, text);
  const flags = [`--reporter=${resolve('scripts/ci-reporter.ts')}`, `--outputFile=${root}/all.txt`];
  const ran = node(
    'node_modules/vitest/vitest.mjs',
    'run',
    '--root',
    root,
    '--reporter=dot',
    '--no-color',
    ...flags,
  );
  return { ran, stdout: node('scripts/ci-summary.mjs', `${root}/all.txt`).stdout };
}

slow('after the deadline no file is loaded, and the summary names each', () => {
  const { ran, stdout } = runFiles('0');
  expect(ran.status, ran.stdout + ran.stderr).toBe(0);
  expect(stdout).toContain('left: broken.ts (quick) did not run');
  expect(stdout.match(/^left: /gm)).toHaveLength(6);
});

slow('a failed test, a file that does not load and a skip that is not listed are failures', () => {
  const { ran, stdout } = runFiles();
  expect(ran.stdout, ran.stderr).toContain('FAILED mixed.ts > long 2\nits message');
  expect(ran.stdout).toContain('FAILED broken.ts, outside of its tests\ndoes not load');
  expect(ran.stdout).toContain('FAILED empty.ts, outside of its tests');
  expect(ran.stdout).toContain('skipped: it needs no-such-server on PATH');
  expect(ran.stdout).toContain('Test Files  3 failed | 2 passed | 1 skipped (6)');
  expect(ran.stdout).toContain('Tests  1 failed | 2 passed | 2 skipped (5)');
  expect(stdout).toContain('failed: mixed.ts > no server: it did not run');
  expect(stdout).toMatch(/skipped: outside.*too long for CI[^]*time: The quick and slow tests/);
  expect(stdout).toContain('\n2 passed, 4 failed, 1 skipped\n');
});
