/** Every file that a Markdown page or a comment links to or names exists. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path/posix';
import { expect, test } from 'vitest';
import { read as readSource } from './source.ts';
import { withSlashes } from '../helpers/paths.ts';
import { slow } from '../helpers/slow.ts';

const folders = 'docs invariants protocols scenarios scripts sim test traces'.split(' ');
const files = ['.', ...folders].flatMap((folder) =>
  readdirSync(folder, { recursive: folder !== '.', encoding: 'utf8' })
    .filter((path) => !/node_modules|\.cache/.test(path))
    .map((path) => join(folder, withSlashes(path))),
);
const listing = files.map((file) => `/${file}\n`).join('');
const pages = files.filter((path) => path.endsWith('.md'));
/** Comments in users' projects name their own files, and the files of releases must not change. */
const sources = files.filter(
  (path) =>
    /\.(?:tsx?|mjs)$/.test(path) && !/^test\/(?:released|outside\/\w+\/project)\//.test(path),
);

/** Beginnings of the paths that a reader makes by following a page, and a module of Node. */
const examples = [
  'scenarios/leader-crash.',
  'scenarios/scenario.schema.',
  'protocols/heartbeat',
  'test/reporters',
];
/** Files of an imagined user, in the examples of comments. */
const usersFiles = ['src/db.ts', 'api.test.ts'];

const read = (page: string) => readFileSync(page, 'utf8');
const withoutBlocks = (text: string) => text.replaceAll(/^ *```[^]*?^ *```/gm, '');

function anchorsOf(page: string): string[] {
  return (withoutBlocks(read(page)).match(/(?<=^#+ ).*/gm) ?? []).map((heading) =>
    heading
      .toLowerCase()
      .replaceAll(/[^\w -]/g, '')
      .replaceAll(' ', '-'),
  );
}

function brokenLinks(page: string, text: string): string[] {
  const prose = withoutBlocks(text).replaceAll(/`[^`]*`/g, '');
  return (prose.match(/(?<=\]\(|^\[[\w-]+\]: )[^\s):]+(?=[\s)])/gm) ?? []).filter((link) => {
    const [path = '', anchor] = link.split('#');
    const target = path === '' ? page : join(dirname(page), path);
    return !existsSync(target) || (anchor !== undefined && !anchorsOf(target).includes(anchor));
  });
}

/** From the root, anywhere in the text; in a folder's own pages also `file.ts` and `folder/`. */
function brokenPaths(page: string, text: string): string[] {
  const words = text.replaceAll(/\]\(.*?\)/g, ']').match(/[\w./@+*<>…-]*[\w/*>…]/g) ?? [];
  const rooted = words.filter((word) => folders.some((folder) => word.startsWith(`${folder}/`)));
  const isManual = ['.', 'docs', 'docs/generated'].includes(dirname(page));
  const local = isManual ? [] : (text.match(/(?<=`)\w[\w./-]*(?:\.tsx?|\/)(?=`)/g) ?? []);
  return [...new Set([...rooted, ...local])]
    .filter((path) => !examples.some((start) => path.startsWith(start)))
    .map((path) => path.replace(/[^/]*[*<…].*/, ''))
    .filter((path) => !existsSync(path) && (isManual || !isBelow(dirname(page), path)));
}

/** Also one level down, for a page may say what each of its subfolders has. */
function isBelow(folder: string, path: string): boolean {
  return ['', ...readdirSync(folder)].some((name) => existsSync(join(folder, name, path)));
}

/** Paths from the root, and their ends, such as `engine/run.ts`. A user's file is `./app.ts`. */
function brokenInComments(path: string, text: string): string[] {
  const { comments } = readSource({ path, text });
  const ends = comments.match(/(?<![\w./*<>-])\w[\w./-]*\.(?:tsx?|md)\b/g) ?? [];
  const unknown = ends.filter((end) => !usersFiles.includes(end) && !listing.includes(`/${end}\n`));
  return [...new Set([...brokenPaths('README.md', comments), ...unknown])];
}

slow(
  'every path in a comment leads somewhere',
  () => {
    expect(sources).toContain(join('sim', 'engine', 'run.ts'));
    const found = sources.flatMap((path) =>
      brokenInComments(path, read(path)).map((one) => `${path}: ${one}`),
    );
    expect(found).toEqual([]);
  },
  60_000,
);

test.each([
  ['link', brokenLinks],
  ['path', brokenPaths],
])('every %s in Markdown leads somewhere', (_, broken) => {
  expect(pages).toContain(join('sim', 'engine', 'README.md'));
  const found = pages.flatMap((page) => broken(page, read(page)).map((one) => `${page}: ${one}`));
  expect(found).toEqual([]);
});

test('every page that a message names is there', () => {
  const code = sources.filter((path) => path.startsWith('sim/')).map(read);
  const named = new Set(code.join('\n').match(/\b(?:docs|sim)\/[\w/-]+\.md\b/g));
  expect(named).toContain('docs/commands.md');
  expect([...named].filter((page) => !existsSync(page))).toEqual([]);
});

test('a missing file, folder or heading is noticed', () => {
  const page = 'sim/engine/README.md';
  const links = '[a](run.ts) [b](gone.ts) [c](#the-engine) [d](#gone) [e](https://example.com)';
  expect(brokenLinks(page, links)).toEqual(['gone.ts', '#gone']);
  const paths =
    '`run.ts`, `gone.ts`, `sim/gone/*.ts`, `protocols/<name>/entry.ts` and sim/load/run.';
  expect(brokenPaths(page, paths)).toEqual(['sim/gone/', 'gone.ts']);
  const code = "// See sim/gone, engine/run.ts, faults/run.ts and ./own.ts.\nopen('sim/other');";
  expect(brokenInComments('a.ts', code)).toEqual(['sim/gone', 'faults/run.ts']);
});
