/** The timeouts of Node's own test runner. */
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildSync } from 'esbuild';
import { expect } from 'vitest';
import { temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();
const HEAD = `import { describe, test } from 'node:test';
import { runnerTimeout } from './timeout.mjs';
const show = (name) => async () => {
  await new Promise(setImmediate);
  console.log(name + '=' + runnerTimeout({})?.ms);
};`;

function printed(body: string, ...flags: string[]): string {
  const file = join(folder, 'one.mjs');
  writeFileSync(file, HEAD + body);
  return execFileSync(process.execPath, [...flags, file], { encoding: 'utf8' });
}

slow('the timeout of a test, of its suite or of its file is read', () => {
  buildSync({
    entryPoints: [join(import.meta.dirname, '../../sim/support/io/running-test.ts')],
    outfile: join(folder, 'timeout.mjs'),
    bundle: true,
    format: 'esm',
    platform: 'node',
  });
  const tests = `test('a', show('a'));
    describe('suite', { timeout: 200000, concurrency: true }, () => {
      test('b', { timeout: 70000 }, show('b'));
      test('c', { timeout: 900000 }, show('c'));
    });`;
  expect(printed(tests, '--test')).toMatch(/a=undefined[^]*b=70000[^]*c=200000/);
  expect(printed(tests, '--test', '--test-timeout=90000')).toContain('a=90000');
  expect(printed("show('script')();")).toBe('script=undefined\n');
});
