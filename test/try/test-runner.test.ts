/** Which test runner a project has, and where that runner finds a new test. */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };
import { detectRunner, testCommand, testPath } from '../../sim/support/test-runner/index.ts';
import { temporaryFolder } from '../cli/harness.ts';

const scratch = temporaryFolder();

function commandFor(files: Record<string, string | object>): string | null {
  const folder = mkdtempSync(join(scratch, 'project-'));
  for (const [name, content] of Object.entries(files)) {
    const text = typeof content === 'string' ? content : JSON.stringify(content);
    writeFileSync(join(folder, name), text);
  }
  const runner = detectRunner(folder);
  return runner && testCommand(runner, testPath(runner, 'api.sim'));
}

const jest = { devDependencies: { jest: '30' } };
const typed = { devDependencies: { jest: '29', 'ts-jest': '29' } };
const nest = { ...typed, jest: { rootDir: 'src', testRegex: String.raw`.*\.spec\.ts$` } };

test.each([
  [null, {}],
  [null, { 'package.json': '{ broken' }],
  ['npx --no jest api.sim.test.js', { 'package.json': `\uFEFF${JSON.stringify(jest)}` }],
  ['npx --no jest src/api.sim.spec.ts', { 'package.json': nest, 'tsconfig.json': {} }],
  [
    'npx --no jest tests/api.sim.test.ts',
    {
      'package.json': typed,
      'tsconfig.json': {},
      'jest.config.js': "// rootDir: 'x',\nexports.roots = 0; ({ roots: ['<rootDir>/tests'] })",
    },
  ],
  [
    'npx --no jest __tests__/api.sim.test.js',
    { 'package.json': jest, 'jest.config.json': { testMatch: ['**/__tests__/**/*.[jt]s?(x)'] } },
  ],
  [
    'node --experimental-vm-modules node_modules/jest/bin/jest.js api.sim.test.js',
    { 'package.json': { ...jest, type: 'module' } },
  ],
  [
    'npx --no vitest run test/unit/api.sim.spec.ts',
    {
      'package.json': { ...jest, scripts: { test: 'vitest run' } },
      'vitest.config.ts': "export default { test: { include: ['test/unit/**/*.spec.ts'] } }",
    },
  ],
  [
    'node --test api.sim.test.mjs',
    { 'package.json': { ...jest, scripts: { test: 'tsx --test' } } },
  ],
])('the test is run by %s', (command, files) => {
  expect(commandFor(files)).toBe(command);
});

test('every export has an entry for require, and types that ts-jest can resolve', () => {
  const types: Record<string, string[]> = { ...manifest.typesVersions['*'], '': [manifest.types] };
  for (const [path, target] of Object.entries(manifest.exports)) {
    if (typeof target === 'string') continue;
    expect(types[path.slice(2)]).toEqual([target.types]);
    // Jest and Node set this condition, bundlers do not. Jest 29 needs the inner `default`.
    const required = target.default.replace(/js$/, 'cjs');
    const imported = path === './observe' ? target.default : target.default.replace(/js$/, 'mjs');
    expect(target['node-addons']).toEqual({ require: required, default: imported });
  }
});
