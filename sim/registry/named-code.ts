/** The files of code that a scenario names, and whether they belong to the user's project. */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, realpathSync, writeFileSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { filesNamedIn } from '../scenario/index.ts';
import { commandFilesIn } from './compose.ts';

/** The absolute paths of its protocol, programs and rules; `file` is where the scenario lies. */
export async function codeNamedIn(text: string, file: string): Promise<string[]> {
  const named = filesNamedIn(text).map((name) => resolve(dirname(file), name));
  return [...new Set([...named, ...(await commandFilesIn(text, file))])];
}

/** Those of the paths that lead out of the project, by `..` or by a link. */
export function outsideProject(paths: readonly string[]): string[] {
  const root = projectFolder();
  return paths.filter((path) => {
    const seen = relative(root, existsSync(path) ? realpathSync(path) : path);
    return seen.split(sep)[0] === '..' || isAbsolute(seen);
  });
}

/** Notes outside files that the user runs on purpose, so that their own traces open as before. */
export function rememberChosen(paths: readonly string[]): void {
  try {
    for (const mark of outsideProject(paths).map(markOf)) {
      mkdirSync(dirname(mark), { recursive: true });
      writeFileSync(mark, '');
    }
  } catch {
    // Without a note the trace still opens with --allow-outside.
  }
}

/** Those of the paths that are outside the project, and that the user has never run from it. */
export function foreignFiles(paths: readonly string[]): string[] {
  return outsideProject(paths).filter((path) => !existsSync(markOf(path)));
}

function markOf(path: string): string {
  const real = existsSync(path) ? realpathSync(path) : path;
  const name = `chosen-${createHash('sha256').update(real).digest('hex').slice(0, 32)}`;
  return join(projectFolder(), 'node_modules/.cache/schism', name);
}

/** The nearest folder with a package.json or a repository, else the working folder. */
function projectFolder(): string {
  const here = realpathSync('.');
  for (let folder = here; folder !== dirname(folder); folder = dirname(folder)) {
    if (['package.json', '.git'].some((mark) => existsSync(join(folder, mark)))) return folder;
  }
  return here;
}
