/** `.ci/run --changed` finds what has changed, and knows the tests of every path. */
import { execFileSync } from 'node:child_process';
import { globSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { changedSince, readCheckout } from '../../scripts/changed/checkout.ts';
import { select } from '../../scripts/changed/select.ts';
import { ALWAYS, GOLDEN, TESTS } from '../../scripts/changed/table.ts';
import { temporaryFolder } from '../cli/harness.ts';
import { needsTools } from '../helpers/needs.ts';
import { withSlashes } from '../helpers/paths.ts';

const folder = temporaryFolder();
const checkout = readCheckout();

test('every file of the source, the scenarios and the scripts has a row', () => {
  const exclude = ['**/node_modules/**'];
  const paths = globSync('{sim,protocols,invariants,scenarios,scripts}/**/*.*', { exclude });
  expect(paths.length).toBeGreaterThan(1000);
  expect(select(paths.map(withSlashes), checkout).withoutRow).toEqual([]);
});

test('every key exists, and every value has tests', () => {
  expect(Object.keys(TESTS).filter((key) => globSync(key).length === 0)).toEqual([]);
  const hasTests = (entry: string): boolean =>
    /(?:\/|\.ts)$/.test(entry) &&
    checkout.testFiles.some((file) => file.startsWith(`test/${entry}`));
  const entries = [...ALWAYS, ...GOLDEN, ...Object.values(TESTS).flat()];
  expect(entries.filter((entry) => !hasTests(entry))).toEqual([]);
});

const small = {
  testFiles: [
    'golden/a',
    'history/a',
    'invariants/a',
    'raft/a',
    'raft/b',
    'readme/a',
    'tidy/a',
  ].map((name) => `test/${name}.test.ts`),
  modules: new Map([
    ['test/history/a.test.ts', "import '../raft/outer.ts';"],
    ['test/invariants/a.test.ts', "import './inner.ts';"],
    ['test/raft/a.test.ts', "spawn('node', ['test/child.ts']);"],
    ['test/raft/outer.ts', "import './inner.ts';"],
  ]),
};

test.each([
  ['invariants/history/new.ts', ['golden/a', 'history/a']],
  ['protocols/raft/README.md', ['readme/a']],
  ['test/raft/b.test.ts', ['raft/b']],
  ['test/raft/inner.ts', ['history/a']],
  ['test/child.ts', ['raft/a']],
  ['test/raft/data/new.yaml', ['raft/a', 'raft/b']],
])('a change of %s runs %j, and the tests of the style', (path, names) => {
  const testFiles = [...names, 'tidy/a'].map((name) => `test/${name}.test.ts`);
  expect(select([path], small)).toEqual({ testFiles, withoutRow: [] });
});

test.each(['sim/new/a.ts', 'sim/programs/new/a.ts', 'protocols/new/a.ts', 'test/new/a.ts', 'a.ts'])(
  '%s is reported, because it has no row',
  (path) => expect(select([path], small).withoutRow).toEqual([path]),
);

test('committed, moved, edited, deleted and untracked files have changed', () => {
  needsTools('git');
  // A hook of git sets variables that name its own repository, and a user may sign commits.
  const env = { PATH: process.env['PATH'], GIT_CONFIG_NOSYSTEM: '1' };
  const author = ['-c', 'user.name=test', '-c', 'user.email=test@example.com'];
  const git = (...args: string[]) =>
    execFileSync('git', [...author, ...args], { cwd: folder, env, stdio: 'pipe' });
  const write = (name: string, text = name) => writeFileSync(join(folder, name), text);
  git('init');
  for (const name of ['kept', 'old', 'edited', 'deleted']) write(name);
  write('.gitignore', 'ignored');
  git('add', '.');
  git('commit', '-m', 'first');
  git('mv', 'old', 'moved');
  git('commit', '-m', 'second');
  for (const name of ['edited', 'ignored', 'new é']) write(name, 'other');
  rmSync(join(folder, 'deleted'));
  expect(changedSince('HEAD', folder)).toEqual(['deleted', 'edited', 'new é']);
  expect(changedSince('HEAD~', folder)).toEqual(['deleted', 'edited', 'moved', 'old', 'new é']);
});
