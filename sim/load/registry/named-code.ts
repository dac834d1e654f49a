/** Finds the code files that a scenario names, and checks whether they are inside the project. */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, realpathSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { filesNamedIn } from '../../scenario/index.ts';
import { leadsOutside, relativePath } from '../../support/io/index.ts';
import { commandFilesIn } from './compose.ts';

/**
 * The absolute paths of a scenario's protocol, programs and rules. `file` is the scenario's path.
 */
export async function codeNamedIn(text: string, file: string): Promise<string[]> {
  const named = filesNamedIn(text).map((name) => resolve(dirname(file), name));
  return [...new Set([...named, ...(await commandFilesIn(text, file))])];
}

/** Returns the paths that leave the project, through `..` or a symlink. */
export function outsideProject(paths: readonly string[]): string[] {
  const root = projectFolder();
  return paths.filter((path) => {
    const seen = relativePath(root, existsSync(path) ? realpathSync(path) : path);
    return leadsOutside(seen);
  });
}

/** Records outside files that the user ran explicitly, so that their traces open without a flag. */
export function rememberChosen(paths: readonly string[]): void {
  try {
    for (const mark of outsideProject(paths).map(markOf)) {
      mkdirSync(dirname(mark), { recursive: true });
      writeFileSync(mark, '');
    }
  } catch {
    // Without the record, the trace still opens with --allow-outside.
  }
}

/** Returns the paths that are outside the project and that the user has never run from it. */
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
