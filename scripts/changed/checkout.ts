/** Reads what has changed, and which tests there are. */
import { execFileSync } from 'node:child_process';
import { globSync, readFileSync } from 'node:fs';
import { withSlashes } from '../../test/helpers/paths.ts';
import { filesOf } from '../../test/helpers/sets.ts';
import type { Checkout } from './select.ts';

/** The paths that differ from a commit, and the untracked ones. A moved file counts twice. */
export function changedSince(commit: string, cwd: string): string[] {
  const git = (...args: string[]): string[] =>
    execFileSync('git', args, { cwd, encoding: 'utf8' }).split('\0').filter(Boolean);
  return [
    ...git('diff', '-z', '--name-only', '--no-renames', commit, '--'),
    ...git('ls-files', '-z', '--others', '--exclude-standard'),
  ];
}

export function readCheckout(): Checkout {
  const paths = globSync('test/**/*.{ts,tsx,mjs}', { exclude: ['**/node_modules/**'] });
  return {
    testFiles: [...new Set(Object.values(filesOf('test')).flat())],
    modules: new Map(paths.map((path) => [withSlashes(path), readFileSync(path, 'utf8')])),
  };
}
