/** The project and the working directory of a process that a command starts. */
import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { join, sep } from 'node:path';
import type { Placed } from '../../machine/disk/layout.ts';
import { foldersOf, placeOf, type Folders } from './located.ts';

/** What a command line adds to an entry file. These are real paths, not simulated ones. */
export interface Command {
  readonly cwd: string;
  /** Modules that are evaluated before the entry file. */
  readonly preloads: readonly string[];
}

/** The project is where the command runs, even if its file belongs to an installed package. */
export function foldersFor(file: string, command: Command | undefined): Folders {
  if (command === undefined) return foldersOf(file);
  const folders = foldersOf(join(realpathSync(command.cwd), 'index.js'));
  const isInside = file.startsWith(folders[0] + sep) || file.includes(`${sep}node_modules${sep}`);
  return isInside ? folders : foldersOf(file);
}

/** The working directory as the program sees it. */
export function cwdIn({ cwd }: Command, [root]: Folders): string {
  const path = realpathSync(cwd);
  return path.startsWith(root + sep) ? placeOf(path, [root]) : '/app';
}

/** The paths of a container on the simulated disk. Those within the project link to `/app`. */
export function layoutOf(
  mounts: readonly { readonly path: string; readonly source?: string | undefined }[],
  root: string,
): Placed[] {
  return mounts.flatMap(({ path, source }): Placed[] => {
    if (path.split('/').includes('node_modules')) return [];
    // Docker creates a missing source as an empty folder.
    if (source === undefined || !existsSync(source)) return [{ path }];
    const real = realpathSync(source);
    if (real === root) return [{ path, target: '/app' }];
    if (real.startsWith(root + sep)) return [{ path, target: placeOf(real, [root]) }];
    const stats = statSync(real);
    if (stats.isFile()) return [{ path, bytes: readFileSync(real) }];
    return stats.isDirectory() ? [{ path }] : [];
  });
}
