/** CI counts each test once, in its tier, and every failure, also of what never became a test. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { temporaryFolder } from '../cli/harness.ts';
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

const head = `import { beforeAll, describe, test } from 'vitest';
  import { slow } from ${JSON.stringify(resolve('test/helpers/slow.ts'))};
  import { needsTools } from ${JSON.stringify(resolve('test/helpers/needs.ts'))};\n`;
const files = {
  'vitest.config.mjs': `const runner = ${JSON.stringify(resolve('test/helpers/tier-runner.ts'))};
    const project = (name, filter, ...include) =>
      ({ test: { name, include, runner, tags: [{ name: 'slow' }], tagsFilter: [filter] } });
    const projects = [project('quick', '!slow', '**/*.ts'), project('slow', 'slow', 'mixed.ts')];
    export default { test: { projects } };`,
  'mixed.ts': `${head}test('short', () => { Promise.reject(new Error('unhandled')); });
    slow.each([1, 2])('long %i', (n) => { if (n === 2) throw new Error('its message'); });
    slow('no server', () => needsTools('no-such-server'));`,
  'only-slow.ts': `${head}beforeAll(() => { throw new Error('runs without a test'); });
    describe('group', () => slow('long', () => {}));`,
  'empty.ts': '',
  'broken.ts': `throw new Error('does not load');`,
  'outside/liferaft.outside.ts': `${head}
    test.skipIf(true)('two leaders within 1,000 runs', () => {});`,
};

function runFiles() {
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

slow('a failed test, a file that does not load and a skip that is not listed are failures', () => {
  const { ran, stdout } = runFiles();
  expect(ran.stdout, ran.stderr).toContain('FAILED mixed.ts > long 2\nits message');
  expect(ran.stdout).toContain('FAILED broken.ts, outside of its tests\ndoes not load');
  expect(ran.stdout).toContain('FAILED empty.ts, outside of its tests');
  expect(ran.stdout).toContain('skipped: it needs no-such-server on PATH');
  expect(ran.stdout).toContain('Test Files  3 failed | 2 passed | 1 skipped (6)');
  expect(ran.stdout).toContain('Tests  1 failed | 2 passed | 2 skipped (5)');
  expect(stdout).toContain('failed: mixed.ts > no server: it did not run');
  expect(stdout).toMatch(/skipped: outside.*too long for CI[^]*time: The quick and slow tests on/);
  expect(stdout).toContain('failed: outside of any test: unhandled');
  expect(stdout).toContain('\n2 passed, 5 failed, 1 skipped\n');
});
