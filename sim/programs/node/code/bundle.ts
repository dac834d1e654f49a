/** Bundles several files into one: those with top-level await, and the stand-ins. */
import { build, type BuildOptions, type ImportKind, type Loader, type Plugin } from 'esbuild';
import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { errorsOf, optionsIn, refusalOf, toRun, withInterop, type Text } from './build.ts';
import { withMetadata } from './decorators.ts';
import { placeOf, type Folders } from './located.ts';

interface Bundled extends Text {
  readonly inputs: readonly string[];
}

/**
 * Bundles a stand-in with all its imports. Calls within a bundle are faster than between modules.
 */
export function bundleWhole(file: string, folders: Folders): Promise<Bundled> {
  return bundle(folders, { entryPoints: [file], format: 'cjs', external: ['*.node'] });
}

/** The imports of each file that lead to a top-level await, by their names in the graph. */
export type WaitingImports = Readonly<Record<string, readonly string[]>>;

const LOADER_METHODS: Partial<Record<ImportKind, string>> = {
  'dynamic-import': 'import',
  'import-statement': 'importStatement',
};

export const BUNDLER_URL: string = import.meta.url;

/**
 * Bundles a file and the imports that wait, as the body of a function that returns a promise. When
 * that has resolved, `module.exports` holds the exports of the file, if it `isImported`.
 */
export async function bundleWaiting(
  file: string,
  folders: Folders,
  waiting: WaitingImports,
  isImported = false,
): Promise<Text> {
  const others: Plugin = {
    name: 'others',
    setup({ onResolve, onLoad }) {
      onResolve({ filter: /.*/ }, ({ path: name, importer, kind }) => {
        const listed = kind === 'dynamic-import' ? `import:${name}` : name;
        if (name === file || waiting[importer]?.includes(listed) === true) return null;
        const how = LOADER_METHODS[kind] ?? 'require';
        const place = JSON.stringify(placeOf(importer, folders));
        return { path: `at(${place}).${how}(${JSON.stringify(name)})`, namespace: 'other' };
      });
      onLoad({ filter: /.*/, namespace: 'other' }, ({ path }) => ({
        contents: `module.exports = __loader.${path};`,
      }));
    },
  };
  const contents = isImported
    ? `import * as all from ${JSON.stringify(file)}; __loader.module.exports = all;`
    : `import ${JSON.stringify(file)};`;
  const stdin = { contents, resolveDir: folders[0] };
  const { inputs: _inputs, ...text } = await bundle(folders, {
    stdin,
    format: 'esm',
    keepNames: true,
    plugins: [others],
  });
  // Setting a function's name is slow, so do it only for the few that were renamed.
  const code = text.code.replace(/^var __name = \((\w+), (\w+)\) => /m, '$&$1.name === $2 ? $1 : ');
  return { ...text, code: `return (async () => { ${code}\n})();` };
}

async function bundle(folders: Folders, options: BuildOptions): Promise<Bundled> {
  const [root] = folders;
  const { outputFiles, metafile } = await build({
    ...options,
    ...optionsIn(root),
    ...toRun,
    bundle: true,
    metafile: true,
    define: {
      __filename: '__place.filename',
      __dirname: '__place.dirname',
      'import.meta': '__place',
    },
    plugins: [...(options.plugins ?? []), located(folders)],
  }).catch((error: unknown) => {
    throw refusalOf(errorsOf(error), root);
  });
  const text = (ending: string) =>
    outputFiles.find(({ path }) => path.endsWith(ending))?.text ?? '';
  const inputs = Object.keys(metafile.inputs).map((path) => resolve(root, path));
  return { code: withInterop(text('.js')), map: text('.map'), inputs };
}

const USES_OWN_PATH = /\b__(?:dir|file)name\b|\bimport\.meta\b/;
/** Leading comments and directives, which must stay at the start of a file. */
const HEAD = /^(?:#!.*|\s+|\/\/.*|\/\*[^]*?\*\/|'use \w+'(?:;|(?=\s))|"use \w+"(?:;|(?=\s)))*/;

/**
 * Gives each bundled file its own `__dirname` and `import.meta`, because some read nearby files.
 */
function located(folders: Folders): Plugin {
  return {
    name: 'located',
    setup({ onLoad }) {
      onLoad({ filter: /\.[cm]?[jt]sx?$|[\\/][^.\\/]+$/, namespace: 'file' }, ({ path }) => {
        const written = readFileSync(path, 'utf8');
        const text = withMetadata(path, written) ?? written;
        if (text === written && !USES_OWN_PATH.test(text)) return null;
        const place = JSON.stringify(placeOf(path, folders));
        const contents = text.replace(
          HEAD,
          (head) => `${head}var __place = __loader.at(${place}).meta;`,
        );
        const loader = (/\.[cm]?(tsx?)$/.exec(path)?.[1] ?? 'jsx') as Loader;
        return { contents, loader, resolveDir: dirname(path) };
      });
    },
  };
}
