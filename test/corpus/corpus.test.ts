/** The edits of the corpus still fit the classes that they change. */
import { join } from 'node:path';
import { buildSync } from 'esbuild';
import { expect } from 'vitest';
import { temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { CORPUS } from './index.ts';
import { writeClass, type Change, type RightClass } from './right-class.ts';

const root = temporaryFolder();

/** All that a test gets: the class's code, and its options. */
function compiled(name: string, right: RightClass, bug?: Change): string {
  const [subject] = writeClass(join(root, name), right, bug);
  const { outputFiles } = buildSync({
    entryPoints: [subject?.protocol ?? ''],
    bundle: true,
    packages: 'external',
    platform: 'node',
    minifyWhitespace: true,
    write: false,
  });
  return JSON.stringify([outputFiles[0]?.text, subject?.options]);
}

slow.each(Object.entries(CORPUS))('%s compiles, and each bug changes it', (name, right) => {
  const bugs = Object.values(right.bugs ?? {});
  const variants = [undefined, ...bugs].map((bug) => compiled(name, right, bug));
  expect(new Set(variants).size).toBe(1 + bugs.length);
});
