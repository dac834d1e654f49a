/** The project and the working directory of a process that a command starts. */
import { realpathSync } from 'node:fs';
import { join, sep } from 'node:path';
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
