/** A `run` that begins like a path is one file's name, because a path may contain spaces. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { isFilePath } from '../../scenario/index.ts';

/** The remedy if `run` is the path of a file with arguments after it, and otherwise null. */
export function pathWithArguments(run: string, folder: string): string | null {
  if (!isFilePath(run) || existsSync(resolve(folder, run))) return null;
  const [path = '', ...args] = run.trim().split(/\s+/);
  if (args.length === 0 || !existsSync(resolve(folder, path))) return null;
  // Without `cwd`, an executable starts in its own folder, where relative arguments fail.
  const form = `run: ${JSON.stringify(path)}, args: ${JSON.stringify(args)}, cwd: "."`;
  return `there is no file "${run}", and a path takes no arguments; write { ${form} }`;
}
