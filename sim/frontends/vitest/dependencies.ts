/** Collects the files that a simulated test runs or reads. In doubt, a file counts. */
import { basename, dirname, resolve } from 'node:path';
import { isFolder, leadsOutside, relativePath } from '../../support/io/index.ts';
import { hasBuiltCode } from './built.ts';
import { isCode, type Imports } from './imports.ts';
import { matching, pathsNamedBy, programsNamedBy, type Named } from './named-files.ts';
import { isYaml, stringsIn } from './strings.ts';

export interface Dependencies {
  /** The absolute paths of the files that it reads. */
  readonly files: ReadonlySet<string>;
  /**
   * Files and whole folders that it may read or write. Watch mode ignores these, because a test
   * that writes one would start again for ever.
   */
  readonly data: ReadonlySet<string>;
  /** False if the test may depend on further files. */
  readonly isComplete: boolean;
}

/** A test that names such a file may write it. */
const OUTPUT = /\.(?:csv|html|info|jsonl?|log|md|msgpack|txt|xml)$/;
/** The files of a named folder that are taken for sources. */
const SOURCES = '**/*.{js,cjs,mjs,jsx,ts,cts,mts,tsx,yml,yaml,sql,lua}';
/** Reading a larger folder would take longer than running its test. */
const MAX_SOURCES = 1000;

export function isAffectedBy({ files, data, isComplete }: Dependencies, file: string): boolean {
  if (!isComplete || files.has(resolve(file))) return true;
  for (let path = resolve(file); path !== dirname(path); path = dirname(path)) {
    if (data.has(path)) return true;
  }
  return false;
}

/**
 * Null if the test does not use Schism. `simulate` reads paths from the folder of its caller, and
 * `subject` from the working directory `cwd`, so both are tried.
 */
export async function dependenciesOf(
  test: string,
  cwd: string,
  imports: Imports,
): Promise<Dependencies | null> {
  // First the test and its helpers, which Vitest loads. Any of them may have the options.
  const modules = new Set([resolve(test)]);
  const callers = new Set<string>();
  for (const module of modules) {
    const { files, usesSchism } = await imports.of(module);
    for (const file of files.filter(isCode)) modules.add(file);
    if (usesSchism) callers.add(dirname(module));
  }
  if (callers.size === 0) return null;

  const files = new Set<string>();
  const data = new Set<string>();
  let isComplete = true;
  const outputs = new Set<string>();
  const isOutput = (path: string): boolean => [...outputs].some((out) => isBelow(out, path));
  const addFolder = (folder: string): void => {
    if (data.has(folder) || isOutput(folder) || !mayBeInput(folder, test)) return;
    data.add(folder);
    const sources = matching([SOURCES], folder).filter((path) => !isOutput(path));
    if (sources.length > MAX_SOURCES) isComplete = false;
    else for (const source of sources) files.add(source);
  };
  const add = (named: Named): void => {
    for (const path of named.paths) {
      if (isFolder(path)) addFolder(path);
      else files.add(path);
    }
    isComplete &&= named.isComplete;
  };
  /** The folders in which programs may start. */
  const homes = new Set([cwd, ...callers]);
  for (const module of modules) {
    const strings = await stringsIn(module);
    const folders = [
      dirname(resolve(test)),
      ...new Set([dirname(module), ...callers, cwd]),
    ] as const;
    for (const { key, text } of strings ?? []) {
      if (key === 'cwd') homes.add(resolve(folders[0], text));
      const outs = key === 'out' ? folders.map((folder) => resolve(folder, text)) : [];
      for (const out of outs) if (!isBelow(out, test)) outputs.add(out);
    }
    const ownFirst = [...new Set([dirname(module), ...folders])];
    const named = (strings ?? []).flatMap((string) => pathsNamedBy(string, ownFirst));
    for (const path of named) if (OUTPUT.test(path)) data.add(path);
    add({ paths: named.filter((path) => !OUTPUT.test(path)), isComplete: strings !== null });
    add(await programsNamedBy(strings ?? [], folders));
  }

  // Then what they name, which Schism loads. The loop also visits the paths that it adds.
  for (const path of files) {
    const imported = await imports.of(path);
    add({ paths: imported.files, isComplete: imported.isComplete });
    if (modules.has(path)) continue;
    const strings = await stringsIn(path);
    const folders = [dirname(path), ...homes] as const;
    isComplete &&= strings !== null;
    for (const string of strings ?? []) {
      for (const named of pathsNamedBy(string, folders)) {
        // A computed name such as `*.json` also matches the reports of the test.
        if (OUTPUT.test(named) && !string.text.includes(basename(named))) data.add(named);
        else add({ paths: [named], isComplete: true });
      }
    }
    if (isYaml(path)) add(await programsNamedBy(strings ?? [], folders));
  }
  return { files, data, isComplete: isComplete && !hasBuiltCode([...files, ...modules], cwd) };
}

/** Rejects output, packages, and any folder that holds the test: `'test'` is mostly just a word. */
function mayBeInput(folder: string, test: string): boolean {
  if (['out', 'coverage', 'node_modules'].includes(basename(folder))) return false;
  return !isBelow(folder, test);
}

function isBelow(folder: string, path: string): boolean {
  return !leadsOutside(relativePath(folder, resolve(path)));
}
