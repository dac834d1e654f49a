/** Compiled code is cached between processes, and rebuilt if it is stale or damaged. */
import { execFileSync } from 'node:child_process';
import fs, { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { symlinkSync, utimesSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { cached } from '../../sim/programs/node/code/bundle-cache.ts';
import { convertCached } from '../../sim/programs/node/code/convert.ts';
import { listInputs } from '../../sim/programs/node/code/inputs.ts';
import { slow } from '../helpers/slow.ts';
import { needsSymlinks } from '../helpers/needs.ts';

let [folder, cache, builds] = ['', '', 0];
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'cached-'));
  [cache, builds] = [join(folder, '.cache'), 0];
  // A file that was changed in the current millisecond is not cached.
  vi.spyOn(Date, 'now').mockReturnValue(Number.MAX_SAFE_INTEGER);
});
afterEach(() => {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
  rmSync(folder, { recursive: true });
});

function write(files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
}

const ask = (files: readonly string[] = [], name = 'a name') =>
  cached(name, () => Promise.resolve({ value: ++builds, files }), cache);
const entry = () => join(cache, readdirSync(cache)[0] ?? '');

test.each<[string, (text: string) => string]>([
  ['empty', () => ''],
  ['truncated', (text) => text.slice(0, -5)],
  ['JSON of the wrong shape', () => '{"files":[]}'],
  ['changed in its value', (text) => text.replace('"value":1', '"value":7')],
])('an entry that is %s is rebuilt and cached again', async (_, damage) => {
  expect([await ask(), await ask()]).toEqual([1, 1]);
  writeFileSync(entry(), damage(readFileSync(entry(), 'utf8')));
  expect([await ask(), await ask()]).toEqual([2, 2]);
});

test('a file in place of the cache folder is ignored', async () => {
  writeFileSync(cache, '');
  expect([await ask(), await ask()]).toEqual([1, 2]);
});

test('a folder in place of an entry is ignored, and nothing is left beside it', async () => {
  await ask();
  const path = entry();
  rmSync(path);
  mkdirSync(path);
  expect([await ask(), await ask()]).toEqual([2, 3]);
  expect(readdirSync(cache)).toHaveLength(1);
});

test('a read-only cache is still read, and nothing is added', async () => {
  await ask();
  // Tests may run as root, which ignores file modes.
  for (const call of ['writeFileSync', 'rmSync'] as const) {
    vi.spyOn(fs, call).mockImplementation(() => {
      throw new Error('EROFS');
    });
  }
  syncBuiltinESMExports();
  expect([await ask(), await ask([], 'other'), await ask([], 'other')]).toEqual([1, 2, 3]);
});

test('old entries are removed when a new one is written', async () => {
  await ask();
  utimesSync(entry(), 0, 0);
  await ask([], 'other');
  expect(readdirSync(cache)).toHaveLength(1);
});

test.each([
  ['a source changes', 'src/lib/index.ts'],
  ['a new file hides a folder', 'src/lib.ts'],
  ['a package changes', 'node_modules/dep/index.js'],
  ["a package's manifest changes", 'node_modules/dep/package.json'],
  ['a nearer package is installed', 'src/node_modules/dep/index.js'],
  ['a scoped package is installed', 'node_modules/@scope/new/index.js'],
  ['an extended tsconfig changes', 'configs/base.json'],
])('a program is rebuilt when %s', async (_, changed) => {
  const sources = ['src/main.ts', 'src/lib/index.ts', 'node_modules/dep/index.js'];
  write({
    ...Object.fromEntries(sources.map((name) => [name, ''])),
    'node_modules/@scope/old/index.js': '',
    'tsconfig.json': '{ "extends": ["./configs/base"] }',
    'configs/base.json': '{}',
  });
  const paths = sources.map((name) => join(folder, name));
  const inputs = listInputs(paths, folder);
  expect([await ask(inputs), await ask(inputs)]).toEqual([1, 1]);
  write({ [changed]: '{ "changed": true }' });
  expect([await ask(inputs), await ask(inputs)]).toEqual([2, 2]);
});

test('a link that points to another version of a package is noticed', async () => {
  needsSymlinks();
  symlinkSync('.store/1', join(folder, 'dep'));
  await ask([folder]);
  rmSync(join(folder, 'dep'));
  symlinkSync('.store/2', join(folder, 'dep'));
  expect(await ask([folder])).toBe(2);
});

test('a file that is loaded at run time is converted again only after it has changed', () => {
  const stored = vi.spyOn(fs, 'renameSync');
  syncBuiltinESMExports();
  const code = () => convertCached(join(folder, 'late.js'), folder)?.code;
  write({ 'late.js': 'exports.a = "first";' });
  expect([code(), code()].join()).toMatch(/first[^]*first/);
  expect(stored).toHaveBeenCalledTimes(1);
  write({ 'late.js': 'exports.a = "changed";' });
  expect(code()).toContain('changed');
});

slow('a second process runs a program and its package without the compiler', () => {
  write({
    'package.json': '{}',
    'main.ts': `import { name } from 'dep'; console.log(await Promise.resolve(name as string));`,
    'node_modules/dep/package.json': '{ "type": "module", "main": "index.js" }',
    'node_modules/dep/index.js': `export const name = 'from the package';`,
  });
  const scenario = { name: 'cached', programs: { one: { run: './main.ts' } }, duration: '1s' };
  const script = `
    import { runFile } from '${new URL('run-programs.ts', import.meta.url).href}';
    import { Code } from '${new URL('../../sim/programs/node/code/code.ts', import.meta.url).href}';
    const { build } = Code.prototype;
    let builds = 0;
    Code.prototype.build = function (...all) { builds++; return build.apply(this, all); };
    const { said, hash } = await runFile(process.argv[1], process.argv[2], '1');
    console.log(JSON.stringify({ said, hash, builds }));`;
  const args = ['--import', './scripts/sources/register.mjs', '--input-type=module', '-e', script];
  args.push(JSON.stringify(scenario), join(folder, 'test.yaml'));
  const run = () => JSON.parse(execFileSync(process.execPath, args).toString()) as object;
  const first = run();
  expect(first).toMatchObject({ said: ['one: from the package'], builds: 1 });
  expect(run()).toEqual({ ...first, builds: 0 });
});
