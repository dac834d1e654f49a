/** Checks every file of the project against the rules of style that can be automated. */
import { readFileSync, readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { checkHistory } from './tidy/history.ts';
import { checkBoundaries } from './tidy/module-boundaries.ts';
import { check } from './tidy/rules.ts';
import { read, type Finding } from './tidy/source.ts';
import { checkWording, proseOf } from './tidy/wording.ts';

const root = fileURLToPath(new URL('..', import.meta.url));
const folders = ['sim', 'protocols', 'invariants', 'test', 'scripts'];

const pathsBelow = (folder: string) =>
  readdirSync(`${root}${folder}`, { recursive: true, encoding: 'utf8' }).map(
    (path) => `${folder}/${path.replaceAll('\\', '/')}`,
  );
const load = (path: string) => ({ path, text: readFileSync(`${root}${path}`, 'utf8') });
const format = ({ path, line, message }: Finding) => `${path}:${line} ${message}`;

const files = folders
  .flatMap(pathsBelow)
  .filter((path) => /\.(?:tsx?|mjs)$/.test(path))
  .filter((path) => !path.startsWith('scripts/tools/'))
  // These folders imitate users' projects, which have their own style.
  .filter((path) => !/^test\/outside\/\w+\/project\//.test(path))
  // What releases have stored never changes.
  .filter((path) => !/^test\/released\/[^/]+\//.test(path))
  .toSorted((a, b) => (a < b ? -1 : 1))
  .map((path) => read(load(path)));

const pages = ['docs', 'scenarios', 'traces', ...folders]
  .flatMap(pathsBelow)
  .concat(readdirSync(root))
  .filter((path) => /\.(?:md|yaml)$/.test(path) && !/node_modules\/|\.cache\//.test(path));

test('every file keeps the rules of the style guide', () => {
  const findings = [...files.flatMap(check), ...checkBoundaries(files)];
  expect(findings.map(format)).toEqual([]);
});

test('docs, scenarios, messages and comments avoid the rejected words', () => {
  expect(pages).toEqual(expect.arrayContaining(['README.md', 'docs/faults.md']));
  const findings = [
    ...pages.flatMap((path) => checkWording(load(path))),
    ...files.flatMap((file) => checkWording(file, proseOf(file.text, file.code))),
  ];
  // The rule and its test quote the words, and the files of releases must not change.
  const own = findings.filter(({ path }) => !/^test\/(?:tidy|released)\//.test(path));
  expect(own.map(format)).toEqual([]);
});

test('no page or comment tells the history of releases', () => {
  // These say what has changed, or on which release a trial was made that cannot be repeated.
  const dated = ['CHANGELOG.md', 'README.md', 'docs/figures.md'];
  const findings = [
    ...pages.filter((path) => !dated.includes(path)).flatMap((path) => checkHistory(load(path))),
    ...files.flatMap((file) => checkHistory(file, file.comments)),
  ];
  const own = findings.filter(({ path }) => !/^test\/released\/.*\.yaml$/.test(path));
  expect(own.map(format)).toEqual([]);
});
