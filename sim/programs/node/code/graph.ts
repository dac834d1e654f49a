/** The static import graph of a file. */
import type { Message } from 'esbuild';
import { existsSync, readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { installOnDemand } from '../../../support/package/index.ts';
import { build, errorsOf, observePath, optionsIn, refusalOf } from './build.ts';
import { packageOf, type Folders } from './located.ts';

export interface Listed {
  readonly isModern: boolean;
  /** Paths by import specifier. The specifiers of `import()` have the prefix `import:`. */
  readonly imports: ReadonlyMap<string, string>;
}

export interface Graph {
  readonly files: ReadonlyMap<string, Listed>;
  /** Whether any of its files calls `operation`. */
  readonly isClient: boolean;
  /** Whether it calls `observe` and has the word `commitIndex`. */
  readonly mayBeRaft: boolean;
  readonly importsUdp: boolean;
}

const following = {
  bundle: true,
  metafile: true,
  format: 'esm',
  alias: { schism: observePath, 'schism/observe': observePath, 'schism/engine': 'schism/engine' },
} as const;

const UNRESOLVED = /^Could not resolve "([^*]+)"$/;
const NOT_STRICT = /with the "esm" output format due to strict mode/;

/** Imports that match `external` are not followed. */
export function graphOf(
  file: string,
  folders: Folders,
  external: readonly string[],
  format: 'esm' | 'cjs' = 'esm',
): Graph {
  const [root] = folders;
  try {
    const { metafile, outputFiles } = build({
      ...optionsIn(root),
      ...following,
      format,
      entryPoints: [file],
      // esbuild knows these two modules of Node only with their prefix.
      external: ['*.node', '*.wasm', 'readline/promises', 'inspector/promises', ...external],
    });
    const files = new Map<string, Listed>();
    for (const [input, { format: system, imports: all }] of Object.entries(metafile.inputs)) {
      const found = all.filter((one) => one.external !== true);
      const imports = new Map(
        found.map(({ kind, path, original = path }) => [
          kind === 'dynamic-import' ? `import:${original}` : original,
          pathIn(root, path),
        ]),
      );
      const path = pathIn(root, input);
      // esbuild calls JSON a module when it is imported with attributes.
      files.set(path, { isModern: system === 'esm' && !path.endsWith('.json'), imports });
    }
    const text = outputFiles[0]?.text ?? '';
    const printsReports = /\bschism[:\]](?: |\\t)*[{$%"'`]/i.test(text);
    const isClient = printsReports || /function operation\d*\(\.\.\.given/.test(text);
    const mayBeRaft =
      (printsReports || text.includes('schism.program')) && /\bcommitIndex\b/.test(text);
    const importsUdp = Object.values(metafile.inputs).some(({ imports }) =>
      imports.some(({ path }) => path === 'dgram' || path === 'node:dgram'),
    );
    return { files, isClient, mayBeRaft, importsUdp };
  } catch (error) {
    const errors = errorsOf(error);
    // Only `esm` has top-level await, and only `cjs` has code that is not strict.
    const isOwn = ({ text, location }: Message) =>
      NOT_STRICT.test(text) && packageOf(resolve(root, location?.file ?? ''), folders) === null;
    if (format === 'esm' && errors.some(isOwn)) return graphOf(file, folders, external, 'cjs');
    const more = errors.flatMap((one) => leftToNode(one, folders) ?? []);
    if (more.some((name) => !external.includes(name)))
      return graphOf(file, folders, [...new Set([...external, ...more])], format);
    const missing = errors.flatMap(({ text }) => UNRESOLVED.exec(text)?.[1] ?? []);
    if (missing.some((name) => installOnDemand(name, file)))
      return graphOf(file, folders, external, format);
    if (missing.every((name) => external.includes(name))) throw refusalOf(errors, root);
    // For `require('./stores/' + name)`, esbuild reads the whole folder, and Node only one file.
    const graph = graphOf(file, folders, [...external, ...missing], format);
    const loaded = new Set([file]);
    for (const one of loaded) graph.files.get(one)?.imports.forEach((path) => loaded.add(path));
    const fatal = errors.filter(({ location }) =>
      loaded.has(resolve(root, location?.file ?? file)),
    );
    if (fatal.length > 0) throw refusalOf(fatal, root);
    return graph;
  }
}

/** esbuild appends the attributes of an import to its path. */
const pathIn = (root: string, input: string) => resolve(root, input.replace(/ with \{.*\}$/, ''));

/**
 * Returns the import or file to skip because of an error, or null if the error is fatal. Packages
 * have optional dependencies and files that cannot be bundled. These errors are reported only if
 * the program loads the file.
 */
function leftToNode({ text, location }: Message, folders: Folders): string | null {
  if (location === null) return null;
  const path = resolve(folders[0], location.file);
  const name = UNRESOLVED.exec(text)?.[1];
  if (packageOf(path, folders) !== null) return name ?? path;
  if (name === undefined || name.startsWith('.')) return null;
  const before = location.lineText.slice(0, location.column);
  if (!/\b(?:require|import)\s*\(\s*$/.test(before)) return null;
  const isConditional = /^\s|\bif\b|&&|\?|=>/.test(before);
  return isConditional || hasAliases(folders) ? name : null;
}

/** Whether the project resolves modules in ways that are known only at run time. */
function hasAliases([root]: Folders): boolean {
  const manifest = resolve(root, 'package.json');
  return existsSync(manifest) && /module-alias|NODE_PATH/.test(readFileSync(manifest, 'utf8'));
}

const endings = ['.js', '.mjs', '.cjs', '.jsx', '.ts', '.mts', '.cts', '.tsx', '.json'];

/** Resolves `import(name)` in a file. Returns null if there is no such module. */
export function importedPath(name: string, from: string, root: string): string | null {
  try {
    const { metafile } = build({
      ...optionsIn(root),
      ...following,
      stdin: { contents: `import(${JSON.stringify(name)})`, resolveDir: dirname(from) },
      loader: Object.fromEntries(endings.map((ending) => [ending, 'empty'])),
    });
    const [found] = metafile.inputs['<stdin>']?.imports ?? [];
    return found === undefined || found.external === true ? null : resolve(root, found.path);
  } catch (error) {
    errorsOf(error);
    return null;
  }
}

/** `some`, and all that depend on one of them directly or indirectly. */
export function withDependents(
  some: Iterable<string>,
  needs: Iterable<readonly [who: string, what: string]>,
): Set<string> {
  const dependents = new Map<string, Set<string>>();
  for (const [who, what] of needs)
    dependents.set(what, (dependents.get(what) ?? new Set()).add(who));
  const all = new Set(some);
  for (const one of all) for (const who of dependents.get(one) ?? []) all.add(who);
  return all;
}
