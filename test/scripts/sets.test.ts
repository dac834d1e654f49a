/** Every test is in exactly one part of the sets, and the commands run those parts. */
import { existsSync, globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };
import { withSlashes } from '../helpers/paths.ts';
import { CORE, filesOf, partOf, PARTS, RELEASE } from '../helpers/sets.ts';
import type { Part, Tier } from '../helpers/sets.ts';

const linesOf = (mode: string): string[] =>
  Object.entries(filesOf(mode)).flatMap(([tier, paths]) => paths.map((path) => `${tier} ${path}`));
const all = linesOf('test');

test('every file that is named like a test has a tier', () => {
  // A `project` is a user's folder, whose tests an outside test starts.
  const exclude = ['**/node_modules/**', '**/project/**', 'test/released/*/*/**'];
  const named = globSync('test/**/*.{test,spec,outside}.*', { exclude }).map(withSlashes);
  const inTier = new Set(all.map((line) => line.replace(/^\S+ /, '')));
  expect(named.filter((path) => !inTier.has(path))).toEqual([]);
  expect(inTier.size).toBe(named.length);
});

test('the parts have each tier of each file once', () => {
  expect(PARTS.flatMap(linesOf).toSorted()).toEqual(all.toSorted());
});

test.each<[string, Tier, Part]>([
  ['test/faults/new.test.ts', 'quick', 'core'],
  ['test/trace/laws/new.test.ts', 'quick', 'core'],
  ['test/history/new.test.ts', 'quick', 'core'],
  ['test/shrink/new.test.ts', 'quick', 'core'],
  ['test/models/new.test.ts', 'quick', 'core'],
  ['test/models/new.test.ts', 'slow', 'long'],
  ['test/new-subject/new.test.ts', 'quick', 'other-quick'],
  ['test/programs/node/new.test.ts', 'quick', 'other-quick'],
  ['test/outside/new.outside.ts', 'outside', 'long'],
  ['test/outside/packages/new.outside.ts', 'outside', 'release'],
  ['test/outside/guide/new.outside.ts', 'outside', 'release'],
])('%s with %s tests is in %s', (path, tier, part) => {
  expect(partOf(path, tier)).toBe(part);
});

test.each([
  ['Postgres', 'test/outside/postgres/server-faults.outside.ts'],
  ['Redis', 'test/outside/redis/answers.outside.ts'],
  ['etcd', 'test/programs/adapter/etcd.test.ts'],
  ['a Linux executable', 'test/outside/linux.outside.ts'],
  ['the real node', 'test/outside/real-node/real-node.outside.ts'],
  ['the browser', 'test/outside/viewer/page.outside.ts'],
  ['the released types', 'test/outside/install/package.outside.ts'],
])('.ci/run has a test of %s', (_subject, path) => {
  const ofCi = linesOf('long');
  expect(ofCi.filter((line) => line.endsWith(` ${path}`))).toHaveLength(1);
});

test('every entry of the lists is a file, or a folder with its slash', () => {
  const entries = [...CORE, ...RELEASE.map((entry) => `outside/${entry}`)];
  const isRight = (entry: string): boolean =>
    /(?:\/|\.ts)$/.test(entry) && existsSync(`test/${entry}`);
  expect(entries.filter((entry) => !isRight(entry))).toEqual([]);
});

test('`npm test` and .ci/run together run every part', () => {
  const commands = `${manifest.scripts.test}\n${readFileSync('.ci/run', 'utf8')}`;
  expect(new Set(commands.match(/(?<=--mode )[\w-]+/g))).toEqual(new Set(PARTS));
});

test('a mode that names no part is refused', () => {
  expect(() => filesOf('quick')).toThrow('--mode quick names no part');
});
