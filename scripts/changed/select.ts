/** Chooses the test files for changed paths. All paths are relative to the root, with slashes. */
import { posix } from 'node:path';
import { ALWAYS, GOLDEN, SOURCES, TESTS } from './table.ts';

export interface Checkout {
  readonly testFiles: readonly string[];
  /** The text of each module below `test/`, by its path. */
  readonly modules: ReadonlyMap<string, string>;
}

export interface Selection {
  readonly testFiles: readonly string[];
  /** The changed paths whose tests are unknown. */
  readonly withoutRow: readonly string[];
}

/** Their folders have all subjects, so a file directly in them belongs to none. */
const TIER_FOLDERS = ['test', 'test/outside'];

const RELATIVE_PATH = /(?<=')\.\.?\/[^'\n]+(?=')/g;

/** `path`, and the modules that have it in a string, directly or through others. */
function usersOf(path: string, { modules }: Checkout): Set<string> {
  const users = new Set([path]);
  for (const used of users) {
    for (const [module, text] of modules) {
      if (!text.includes(posix.basename(used))) continue;
      const named = text.match(RELATIVE_PATH) ?? [];
      const isRelative = named.some((one) => posix.join(module, '..', one) === used);
      if (isRelative || text.includes(`'${used}'`)) users.add(module);
    }
  }
  return users;
}

function rowOf(path: string): string[] | undefined {
  const keys = Object.keys(TESTS).filter((key) => path.startsWith(key));
  const [longest] = keys.toSorted((a, b) => b.length - a.length);
  return longest === undefined ? undefined : TESTS[longest]?.map((entry) => `test/${entry}`);
}

/** The nearest folder with tests. They may read a file in it without importing it. */
function subjectOf(path: string, checkout: Checkout): string[] | undefined {
  const folder = posix.dirname(path);
  if (TIER_FOLDERS.includes(folder)) return undefined;
  const hasTests = checkout.testFiles.some((file) => file.startsWith(`${folder}/`));
  return hasTests ? [`${folder}/`] : subjectOf(folder, checkout);
}

function needsOfTestPath(path: string, checkout: Checkout): string[] | undefined {
  if (/\.(?:test|outside)\.ts$/.test(path) && !path.includes('/project/')) return [path];
  const users = [...usersOf(path, checkout)].filter((user) => checkout.testFiles.includes(user));
  const known = rowOf(path) ?? (users.length > 0 ? [] : subjectOf(path, checkout));
  return known && [...known, ...users];
}

/** The folders and files of tests that a path needs, or `undefined` if nothing says which. */
function needsOf(path: string, checkout: Checkout): string[] | undefined {
  if (path.startsWith('test/')) return needsOfTestPath(path, checkout);
  if (path.endsWith('.md')) return ['test/readme/'];
  const row = rowOf(path);
  const isSource = SOURCES.some((folder) => path.startsWith(folder));
  return row && isSource ? [...row, ...GOLDEN.map((entry) => `test/${entry}`)] : row;
}

export function select(changed: readonly string[], checkout: Checkout): Selection {
  const needed = new Set(ALWAYS.map((entry) => `test/${entry}`));
  const withoutRow: string[] = [];
  for (const path of changed) {
    const needs = needsOf(path, checkout);
    if (needs === undefined) withoutRow.push(path);
    for (const entry of needs ?? []) needed.add(entry);
  }
  const isNeeded = (file: string): boolean => needed.values().some((one) => file.startsWith(one));
  return { testFiles: checkout.testFiles.filter(isNeeded), withoutRow };
}
