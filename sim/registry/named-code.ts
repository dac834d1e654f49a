/** The files of code that a scenario names, and whether they belong to the user's project. */
import { existsSync, realpathSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { filesNamedIn } from '../scenario/index.ts';

/** The absolute paths of its protocol, programs and rules; `file` is where the scenario lies. */
export function codeNamedIn(text: string, file: string): string[] {
  return [...new Set(filesNamedIn(text).map((name) => resolve(dirname(file), name)))];
}

/** Those of the paths that lead out of the project, by `..` or by a link. */
export function outsideProject(paths: readonly string[]): string[] {
  const root = projectFolder();
  return paths.filter((path) => {
    const seen = relative(root, existsSync(path) ? realpathSync(path) : path);
    return seen.split(sep)[0] === '..' || isAbsolute(seen);
  });
}

/** The nearest folder with a package.json or a repository, else the working folder. */
function projectFolder(): string {
  const here = realpathSync('.');
  for (let folder = here; folder !== dirname(folder); folder = dirname(folder)) {
    if (['package.json', '.git'].some((mark) => existsSync(join(folder, mark)))) return folder;
  }
  return here;
}
