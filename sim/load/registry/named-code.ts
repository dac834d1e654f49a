/** Finds the code that a scenario names, and checks whether it is inside the project. */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, realpathSync, writeFileSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, resolve } from 'node:path';
import { composeIn, filesNamedIn, programsIn } from '../../scenario/index.ts';
import { leadsOutside, relativePath } from '../../support/io/index.ts';
import { commandFilesIn } from './compose.ts';
import { commandsIn } from './named-commands.ts';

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

/** What a scenario runs from outside the project, each with the file that records a consent. */
async function outsideCodeIn(text: string, file: string): Promise<Consent[]> {
  const commands = (await commandsIn(text, file)).filter(
    ({ path }) => path === null || outsideProject([path]).length > 0,
  );
  const files = outsideProject(await codeNamedIn(text, file));
  return [
    ...files.map((path) => ({ name: relative('.', path), mark: markOf(path) })),
    ...commands.map(({ name, path, use }) => ({ name, mark: markOf(path ?? name, use) })),
  ];
}

interface Consent {
  readonly name: string;
  readonly mark: string;
}

/** Records what the user has run of their own accord, so that its traces run without a flag. */
export async function rememberChosen(text: string, file: string): Promise<void> {
  leaveMarks((await outsideCodeIn(text, file)).map(({ mark }) => mark));
}

/** Records the code of an abridged trace, so that a command that shows it may run that code. */
export function rememberRun(text: string, file: string): void {
  leaveMarks(marksOfRun(text, file));
}

/** Also true if the scenario names no code. No abridged trace has programs. */
export function hasRunHere(text: string, file: string): boolean {
  if (programsIn(text) !== null || composeIn(text, file) !== null) return false;
  return marksOfRun(text, file).every((mark) => existsSync(mark));
}

function marksOfRun(text: string, file: string): string[] {
  return filesNamedIn(text).map((name) => markOf(resolve(dirname(file), name), ' run'));
}

function leaveMarks(marks: readonly string[]): void {
  try {
    for (const mark of marks) {
      mkdirSync(dirname(mark), { recursive: true });
      writeFileSync(mark, '');
    }
  } catch {
    // Without the record, the trace still opens with --allow-outside.
  }
}

/** The files and commands outside the project, unless the user has run them in the same way. */
export async function foreignCode(text: string, file: string): Promise<string[]> {
  const foreign = (await outsideCodeIn(text, file)).filter(({ mark }) => !existsSync(mark));
  return [...new Set(foreign.map(({ name }) => name))];
}

/** Whether the file is outside the project, and the user has never run it from there. */
export function isForeignFile(path: string): boolean {
  return outsideProject([path]).length > 0 && !existsSync(markOf(path));
}

function markOf(path: string, use = ''): string {
  const real = isAbsolute(path) && existsSync(path) ? realpathSync(path) : path;
  const hash = createHash('sha256').update(real + use);
  return join(
    projectFolder(),
    'node_modules/.cache/schism',
    `chosen-${hash.digest('hex').slice(0, 32)}`,
  );
}

/** The nearest folder with a package.json or a repository, else the working folder. */
function projectFolder(): string {
  const here = realpathSync('.');
  for (let folder = here; folder !== dirname(folder); folder = dirname(folder)) {
    if (['package.json', '.git'].some((mark) => existsSync(join(folder, mark)))) return folder;
  }
  return here;
}
