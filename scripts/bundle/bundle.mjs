// Writes the bundle of all entry points, its source map, its loader and its entry files.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { build } from 'esbuild';
import {
  exported,
  OWN_FAST_CHECK,
  PLUGIN,
  programs,
  root,
  write,
  writeEntries,
} from './entries.mjs';

/** @returns {Map<string, string>} the text of each source, by its path without the extension */
export function readSources() {
  const paths = ['sim', 'protocols', 'invariants']
    .flatMap((folder) =>
      readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map(
        (path) => `${folder}/${path.replaceAll('\\', '/')}`,
      ),
    )
    .filter((path) => /(?<!\.d)\.ts$/.test(path) && !path.startsWith('sim/report/viewer/page/'));
  return new Map(paths.map((path) => [path.slice(0, -3), readFileSync(join(root, path), 'utf8')]));
}

/** @type {import('esbuild').BuildOptions} */
const common = {
  absWorkingDir: root,
  bundle: true,
  platform: 'node',
  format: 'cjs',
  target: 'node26',
  logLevel: 'error',
};

/**
 * @param {string} folder
 * @param {Record<string, string>} layout as in `sim/support/package/load.ts`, with absolute paths
 */
export async function writeLoader(folder, { extension, ...paths }) {
  const fields = Object.entries({ folder, ...paths }).map(
    ([key, path]) => `${key}: join(__dirname, ${JSON.stringify(relative(folder, path))})`,
  );
  const contents = `import { join } from 'node:path';
    import { Loader } from './sim/support/package/load.ts';
    export const loader = new Loader({ ${fields.join(', ')}, extension: '${extension}' });`;
  await build({
    ...common,
    stdin: { contents, resolveDir: root },
    footer: { js: 'module.exports = loader;' },
    outfile: join(folder, 'load.cjs'),
  });
}

/** @param {string} folder */
export async function writeBundle(folder) {
  const hooks = join(root, 'scripts/bundle/hooks.mjs');
  await writeLoader(folder, { modules: root, extension: '.ts', hooks });
  const file = join(folder, 'bundle.cjs');
  const inputs = [...(await bundle(file, readSources())), ...(await bundleFastCheck(folder))];
  write(join(folder, 'bundle.licences.txt'), licencesOf(inputs));
  const code = readFileSync(file, 'latin1');
  writeEntries(folder, (name) => exportsIn(code, name));
}

/**
 * Schism's own fast-check is no dependency, because pnpm would take that for the peer.
 * @param {string} folder
 * @returns {Promise<string[]>} the files in it
 */
async function bundleFastCheck(folder) {
  const { metafile } = await build({
    ...common,
    stdin: { contents: "export * from 'fast-check';", resolveDir: root },
    format: 'esm',
    outfile: join(folder, OWN_FAST_CHECK),
    metafile: true,
  });
  return Object.keys(metafile.inputs);
}

/**
 * Reads a module's exports from esbuild's table of them. Evaluating all modules takes far longer.
 * @param {string} code
 * @param {string} name
 */
function exportsIn(code, name) {
  // A module of types has no table.
  if (!/^export (?!type )/m.test(readFileSync(join(root, `${name}.ts`), 'utf8'))) return [];
  const head = String.raw`\n// ${name}\.ts\nvar (\w+) = \{\};\n__export\(\1, \{\n([^}]*)`;
  const table = new RegExp(head).exec(code)?.[2];
  if (table === undefined) throw new Error(`the bundle has no table of the exports of ${name}`);
  return table.match(/[\w$]+(?=: )/g) ?? [];
}

/**
 * The bundle is a function that takes what `sim/support/package/load.ts` supplies: as a module it
 * exports it, and as a script it evaluates to it. zod would compile a validator for each schema,
 * which is slower overall; the user's zod keeps its settings.
 */
const banner = `(this === globalThis ? {} : module).exports =
(function (schismBundle, require, __later, __metaOf) {'use strict';
const module = {}, exports = {}, __first = (one) => one, __zodConfig = { jitless: true };`;

/**
 * @param {string} outfile
 * @param {Map<string, string>} sources
 * @returns {Promise<string[]>} the files in the bundle
 */
async function bundle(outfile, sources) {
  /** @param {RegExp} pattern */
  const having = (pattern) =>
    [...sources].flatMap(([name, text]) => (pattern.test(text) ? name : []));
  const names = [
    ...exported().values(),
    ...Object.values(programs),
    PLUGIN,
    ...having(/^export const task\b/m),
  ];
  // Each module is evaluated when it is first required.
  const entries = names.map((name) => `'${name}': () => require('./${name}.ts'),`);
  /** @type {{ peerDependencies: object }} */
  const { peerDependencies } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const { metafile, outputFiles } = await build({
    ...common,
    stdin: { contents: `module.exports = {\n${entries.join('\n')}\n};`, resolveDir: root },
    outfile,
    write: false,
    metafile: true,
    sourcemap: 'external',
    sourcesContent: false,
    legalComments: 'none',
    mainFields: ['module', 'main'],
    external: ['esbuild', 'open', 'tsx', ...Object.keys(peerDependencies)],
    plugins: [adapted(sources, having(/\bimport\.meta\b/))],
    supported: { 'dynamic-import': false },
    define: { 'import.meta': '__meta', 'globalThis.__zod_globalConfig': '__zodConfig' },
    banner: { js: banner },
    footer: { js: 'return module.exports;\n});\n//# sourceMappingURL=bundle.cjs.map' },
  });
  for (const { path, text } of outputFiles) write(path, path === outfile ? finished(text) : text);
  return Object.keys(metafile.inputs);
}

/** @param {string} code */
function finished(code) {
  // esbuild has turned `import()` into `require`. The same length keeps the source map right.
  const later = 'Promise.resolve().then(() => ';
  return code
    .replaceAll(`${later}__toESM(require(`, `${later}__first(__later(`)
    // V8 reads ASCII without decoding and in half the memory. esbuild does not escape regexps.
    .replaceAll(
      /[\u0080-\uffff]/g,
      (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`,
    );
}

/**
 * Gives each module its own `import.meta`, through which it finds the files beside it.
 * @param {Map<string, string>} sources
 * @param {string[]} names the modules that use it
 * @returns {import('esbuild').Plugin}
 */
function adapted(sources, names) {
  const filter = new RegExp(`(?:${names.join('|').replaceAll('/', String.raw`[\\/]`)})\\.ts$`);
  return {
    name: 'adapted',
    setup(bundler) {
      // zod's messages in other languages are never shown.
      bundler.onLoad({ filter: /zod.v4.locales.index\.js$/ }, () => ({ contents: '' }));
      bundler.onLoad({ filter }, ({ path }) => {
        const name = relative(root, path).replaceAll('\\', '/').slice(0, -3);
        const contents = `const __meta = __metaOf('${name}');${sources.get(name)}`;
        return sources.has(name) ? { contents, loader: 'ts' } : null;
      });
    },
  };
}

/** @param {string[]} inputs */
export function licencesOf(inputs) {
  const packages = inputs.flatMap((path) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path) ?? []);
  /** @type {Map<string, string>} the names of the packages that have each text */
  const headings = new Map();
  for (const path of new Set(packages)) {
    const text = licenceOf(path);
    headings.set(text, `${headings.get(text) ?? ''}== ${path.replace(/^.*node_modules\//, '')}\n`);
  }
  return [...headings].map(([text, heading]) => `${heading}\n${text}`).join('\n');
}

/** @param {string} path of a package, whose licence is a file or the end of its README */
function licenceOf(path) {
  const file = readdirSync(join(root, path)).find((name) => /^licen[cs]e/i.test(name));
  const text = readFileSync(join(root, path, file ?? 'README.md'), 'utf8');
  const from = file === undefined ? text.search(/^\W*licen[cs]e/im) : 0;
  if (from < 0) throw new Error(`${path} is in the bundle, but its licence was not found`);
  const notice = join(root, path, 'NOTICE');
  return (existsSync(notice) ? readFileSync(notice, 'utf8') : '') + text.slice(from);
}
