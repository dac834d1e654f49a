/** Projects in temporary folders. */
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { afterAll } from 'vitest';
import { ComposeError, type Step } from '../../sim/programs/compose/index.ts';
import { withSlashes } from '../helpers/paths.ts';

/** The folder of a test file's projects. */
let root: string | undefined;

/** Call it at the top of a test file. */
export function useProjects(): void {
  const own = (root = realpathSync(mkdtempSync(join(tmpdir(), 'schism-compose-'))));
  afterAll(() => rmSync(own, { recursive: true, force: true }));
}

export type Files = Readonly<Record<string, string | Uint8Array>>;

/** Writes the files, and returns their folder. */
export function project(files: Files): string {
  const folder = mkdtempSync(join(root as string, 'p'));
  for (const [name, content] of Object.entries({ 'package.json': '{}', ...files })) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
  return folder;
}

/** A text without the folder of its project. */
export const local = (text: string): string =>
  text.replaceAll(/(?:\b[A-Z]:)?[\w./~-]*schism-compose-\w+\/p\w+\//g, '');

/** Each step as its preloads, file and arguments. */
export function linesOf(steps: readonly Step[] | undefined, folder: string): string[] {
  const name = (file: string) =>
    /wait\.[jt]s$/.test(file) ? 'wait' : withSlashes(relative(folder, file));
  return (steps ?? []).map(({ file, args, preloads }) =>
    [...preloads.map((one) => `+${name(one)}`), name(file), ...args].join(' '),
  );
}

export function problemsOf(read: () => unknown): string[] {
  try {
    read();
  } catch (error) {
    if (error instanceof ComposeError) return error.problems.map(local);
    throw error;
  }
  return [];
}
