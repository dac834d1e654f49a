/** Finds the files that strings name: as paths, in commands, or as services of a Compose file. */
import { globSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, resolve } from 'node:path';
import { commandFilesIn } from '../../load/registry/index.ts';
import { isCommand } from '../../scenario/index.ts';
import { isFile, isFolder } from '../../support/io/index.ts';
import { isCode, isInstalled } from './imports.ts';
import { isYaml, OWN_FOLDER, type KeyedString } from './strings.ts';

export interface Named {
  readonly paths: readonly string[];
  /** False if the sources of some program are unknown, as those of an executable are. */
  readonly isComplete: boolean;
}

const PROGRAM_KEYS = new Set(['run', 'next', 'setup', 'adapter', 'protocol']);
/** Each word of these may be a path, as in `--env-file=test.env`. */
const COMMAND_KEYS = new Set(['run', 'next', 'setup', 'args', 'command', 'environment']);
/** A computed path, such as `./workers/*.ts` or `*.entity{.ts,.js}`. */
const PATTERN = /^(?!\/)[\w./-]*\*[\w./*-]*(?:\.\w+|\{[\w.,]+\})$/;
/** `require` tries these. */
const ENDINGS = ['.js', '.cjs', '.ts', '.json'];
/** Node, its packages and Compose read these without being told to. */
const IMPLIED = ['.env', '.env.*', 'Dockerfile', 'package.json', '*compose.override.{yml,yaml}'];

/** The existing files and folders that a string may mean. The first folder is that of its file. */
export function pathsNamedBy(string: KeyedString, folders: readonly string[]): string[] {
  const { text, key, isPart } = string;
  if (key === 'out') return [];
  if (text === OWN_FOLDER) return folders.slice(0, 1).flatMap((own) => matching(['*'], own));
  // A computed start is mostly the module's own folder. A volume ends with its path in a container.
  const whole = key === 'volumes' ? text.replace(/:.*/, '') : text.replace(/^\*\//, '');
  const names = new Set([whole, ...(COMMAND_KEYS.has(key) ? whole.split(/[\s=]+/) : [])]);
  const isSql = key === 'schema' || (key === 'volumes' && text.includes('initdb.d'));
  const sql = isSql ? folders.flatMap((from) => matching(['*.sql'], resolve(from, whole))) : [];
  return [...names]
    .flatMap((name) =>
      folders.flatMap((from) => [...filesAt(name, from), ...(isPart ? [] : foldersAt(name, from))]),
    )
    .concat(sql)
    .filter((path) => !isInstalled(path));
}

function filesAt(name: string, from: string): string[] {
  if (PATTERN.test(name)) return matching([name], from);
  const endings = name.includes('/') ? ['', ...ENDINGS] : [''];
  return endings.map((ending) => resolve(from, name + ending)).filter((path) => isFile(path));
}

/** `jobs/*` names `jobs`. An absolute name is a route, or a folder of the simulated machine. */
function foldersAt(name: string, from: string): string[] {
  const folder = name.replace(/\/[^/]*\*.*/, '');
  if (PATTERN.test(name) || isAbsolute(folder) || /^[./]*$/.test(folder)) return [];
  return [resolve(from, folder)].filter((path) => isFolder(path));
}

/** What the options of a test or a scenario run. The first folder is that of its own file. */
export async function programsNamedBy(
  strings: readonly KeyedString[],
  folders: readonly [string, ...string[]],
): Promise<Named> {
  const [folder] = folders;
  const valuesOf = (wanted: string): string[] => [
    ...new Set(strings.filter(({ key }) => key === wanted).map(({ text }) => text)),
  ];
  const entriesOf = (scenario: object): Promise<string[]> =>
    commandFilesIn(JSON.stringify(scenario), join(folder, 'scenario.yaml'));
  /** The entry files of each program or Compose project. */
  const entries: string[][] = [];
  const settings: string[] = [];
  const cwds = ['.', ...valuesOf('cwd')];

  for (const string of strings.filter(({ key }) => PROGRAM_KEYS.has(key))) {
    const { text } = string;
    if (isCommand(text)) {
      const found = cwds.map((cwd) => entriesOf({ programs: { app: { run: text, cwd } } }));
      entries.push((await Promise.all(found)).flat());
    } else {
      // Without a file, it is the name of a stand-in, or a part of a computed path.
      const paths = pathsNamedBy(string, folders).filter((path) => isFile(path));
      const isPath = /^\.\.?\/.*\.\w+$/.test(text) || (isCode(text) && !string.isPart);
      if (paths.length > 0 || isPath) entries.push(paths);
    }
  }

  const merged = valuesOf('file').filter(isYaml);
  const projects = [
    ...valuesOf('compose').filter(isYaml),
    ...(merged.length > 1 ? [merged] : merged),
  ];
  for (const file of projects) {
    const compose = { file, without: valuesOf('without'), profiles: valuesOf('profiles') };
    entries.push(await entriesOf({ compose }));
    for (const one of [file].flat())
      settings.push(...matching(IMPLIED, dirname(resolve(folder, one))));
  }

  const homes = [...valuesOf('build'), ...valuesOf('context')];
  if (entries.length > 0) homes.push(...folders, ...cwds, ...entries.flat().map(dirname));
  for (const home of new Set(homes)) settings.push(...matching(IMPLIED, resolve(folder, home)));
  return {
    paths: [...entries.flat(), ...settings].filter((path) => !isInstalled(path)),
    isComplete: entries.every((files) => files.length > 0 && files.every(isOwnCode)),
  };
}

/** An installed tool, such as one for migrations, finds the project's files in its own way. */
const isOwnCode = (file: string): boolean => isCode(file) && !isInstalled(file);

/** No pattern can say this: Node puts `cwd` before it, and reads its brackets as wildcards. */
const isSkipped = (path: string): boolean => ['node_modules', 'out'].includes(basename(path));

export function matching(patterns: readonly string[], cwd: string): string[] {
  if (!isFolder(cwd)) return [];
  const options = { cwd, followSymlinks: true, exclude: isSkipped };
  return globSync(patterns, options)
    .map((path) => resolve(cwd, path))
    .filter((path) => isFile(path));
}
