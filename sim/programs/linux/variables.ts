/** Lets a script find the same interpreter and packages as in the user's shell. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { basename, dirname, isAbsolute, join } from 'node:path';
import { folderWith, headOf, hostPath, isExecutable } from './recognize.ts';

export const USUAL_PATH = ['/usr/local/bin', '/usr/bin', '/bin'];
const SHIMS = /\/\.?(pyenv|rbenv|jenv|asdf|mise)\/shims\/?$/;
const MANAGER_TIMEOUT_MS = 60_000;

/**
 * The folder of the command to which a version manager's shim leads. In a node the shim would lack
 * the variables that choose the version, and would make thousands of calls at each start.
 */
function behindShim(folder: string, command: string, cwd: string): string {
  const [, manager] = SHIMS.exec(folder) ?? [];
  const home = manager && folderWith(manager, [...hostPath(), join(folder, '../bin')]);
  if (!manager || !home) return folder;
  const options = { cwd, encoding: 'utf8', timeout: MANAGER_TIMEOUT_MS } as const;
  const { status, stdout } = spawnSync(join(home, manager), ['which', command], options);
  const real = status === 0 ? stdout.trim() : '';
  return isAbsolute(real) && isExecutable(real) ? dirname(real) : folder;
}

export const realCommand = (path: string, cwd: string): string =>
  join(behindShim(dirname(path), basename(path), cwd), basename(path));

/** A node does not inherit PATH. A script gets those folders that hold the commands it names. */
function searchPathFor(head: string, cwd: string): string {
  const [first = ''] = head.split('\n');
  const text = !first.startsWith('#!') ? '' : /\b(?:ba|da|z|k)?sh\b/.test(first) ? head : first;
  const folders = [...new Set(hostPath())];
  const commands = [...new Set(text.match(/\w[\w.+-]*/g))];
  const homes = commands.map((command) => folderWith(command, folders));
  // As in `#!/usr/bin/env -S PYENV_VERSION=3.12 python`.
  const choosesVersion = /_VERSION=/.test(text);
  const needed = folders.flatMap((folder) =>
    commands
      .filter((_, i) => homes[i] === folder)
      .map((command) => (choosesVersion ? folder : behindShim(folder, command, cwd))),
  );
  return [...new Set([...needed, ...USUAL_PATH])].join(':');
}

/** Python also finds what `pip install --user` has installed. */
export function variablesFor(path: string): Record<string, string> {
  const [head, userBase] = [headOf(path) ?? '', join(homedir(), '.local')];
  const isPython = /^#![^]*python/.test(head) || basename(path).startsWith('python');
  const hasPackages = isPython && existsSync(join(userBase, 'lib'));
  const PATH = searchPathFor(head, dirname(path));
  return { PATH, ...(hasPackages && { PYTHONUSERBASE: userBase }) };
}
