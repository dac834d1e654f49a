/** The host's part of running a program on the real `node`: its options, and its TypeScript. */
import type { BuildOptions } from 'esbuild';
import { readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { Step } from '../../compose/index.ts';
import { build, errorsOf, observePath, optionsIn, refusalOf } from '../code/build.ts';
import { withMetadata } from '../code/decorators.ts';
import { importedPath } from '../code/graph.ts';
import { foldersWith } from '../code/located.ts';
import { derivationOf, derivedPath, FIRST_PROCESS, OWN_MODULE } from './names.ts';
import { PROBED, sourceOf, TYPESCRIPT } from './names.ts';

const ending = import.meta.url.endsWith('.ts') ? 'ts' : 'js';
const ownFile = (name: string) => fileURLToPath(new URL(`./${name}.${ending}`, import.meta.url));

const META =
  'const __meta = { filename: __filename, dirname: __dirname, ' +
  "url: require('node:url').pathToFileURL(__filename).href };";

/** The content of a path that `derivedPath` has made; null if there is none. */
export function derivedText(path: string): string | null {
  const [file, what] = [sourceOf(path), derivationOf(path)];
  if (what === 'cjs' || what === 'esm') return compile(file, what);
  if (what === 'bundle.cjs' || what === 'bundle.mjs') {
    const format = what === 'bundle.cjs' ? 'cjs' : 'esm';
    return textOf(file, { entryPoints: [file], bundle: true, format });
  }
  const name = new URLSearchParams(what).get('import');
  if (name === null) return null;
  return OWN_MODULE.test(name)
    ? derivedPath(observePath, 'bundle.cjs')
    : importedPath(name, file, dirname(file));
}

function textOf(file: string, options: BuildOptions): string {
  try {
    return build({ ...optionsIn(dirname(file)), ...options }).outputFiles?.[0]?.text ?? '';
  } catch (error) {
    const { message } = refusalOf(errorsOf(error), dirname(file));
    return `throw new SyntaxError(${JSON.stringify(message)});`;
  }
}

function compile(file: string, format: 'cjs' | 'esm'): string {
  const text = readFileSync(file, 'utf8');
  const contents = withMetadata(file, text);
  const input =
    contents === null
      ? { entryPoints: [file] }
      : { stdin: { contents, sourcefile: basename(file), resolveDir: dirname(file) } };
  const asCommonJs = format === 'cjs' && {
    supported: { 'dynamic-import': false },
    ...(text.includes('import.meta') && {
      banner: { js: `'use strict';${META}` },
      define: { 'import.meta': '__meta' },
    }),
  };
  // ORMs name their tables after classes. With tree shaking, esbuild hoists imports.
  const options = { format, keepNames: true, treeShaking: true, sourcesContent: false };
  return textOf(file, { ...input, ...options, ...asCommonJs, sourcemap: 'inline' });
}

function isModule(file: string): boolean {
  if (/\.[cm][jt]s$/.test(file)) return /\.m.s$/.test(file);
  const [folder] = foldersWith('package.json', file);
  const manifest = folder === undefined ? '' : readFileSync(join(folder, 'package.json'), 'utf8');
  return /"type"\s*:\s*"module"/.test(manifest);
}

/** What the program's own files need. Throws a `BundleError` for a syntax error in TypeScript. */
function survey(entries: readonly string[], root: string) {
  const hasModule = entries.some(isModule);
  try {
    const { metafile } = build({
      ...optionsIn(root),
      entryPoints: entries.map((path, i) => ({ in: path, out: String(i) })),
      bundle: true,
      metafile: true,
      format: 'cjs',
      packages: 'external',
      external: ['schism', 'schism/*', '*.node', '*.wasm'],
    });
    const files = Object.entries(metafile.inputs);
    return {
      hasTypeScript: files.some(([path]) => TYPESCRIPT.test(path)),
      observes: files.some(([, { imports }]) => imports.some(({ path }) => OWN_MODULE.test(path))),
      hasModule:
        hasModule || files.some(([path, { format }]) => format === 'esm' && /\.m?js$/.test(path)),
    };
  } catch (error) {
    const errors = errorsOf(error);
    const waits = errors.some(({ text }) => text.startsWith('Top-level await'));
    // Node may resolve what esbuild cannot, such as an add-on without its ending.
    const fatal = errors.filter(
      ({ text, location }) =>
        TYPESCRIPT.test(location?.file ?? '') && !/^(?:Top-level await|Could not res)/.test(text),
    );
    if (fatal.length > 0) throw refusalOf(fatal, root);
    const hasTypeScript = entries.some((path) => TYPESCRIPT.test(path));
    return { hasTypeScript, observes: true, hasModule: hasModule || waits };
  }
}

/** The variables and arguments of `node`. Its child processes inherit the variables. */
export function nodeOptionsFor({ file, args, env, preloads, flags = [], cwd }: Step) {
  const { hasTypeScript, observes, hasModule } = survey([file, ...preloads], cwd);
  // With hooks, Node loads every module in a slower way.
  const hasHooks = hasModule && (hasTypeScript || observes);
  const hooks = pathToFileURL(derivedPath(ownFile('hooks'), 'bundle.mjs')).href;
  const required = (name: string) =>
    `--require=${JSON.stringify(derivedPath(ownFile(name), 'bundle.cjs'))}`;
  const inherited = [
    required('preload'),
    ...(PROBED.variable in env ? [required('probed')] : []),
    ...(hasHooks ? [`--import=${hooks}`] : []),
    ...(hasTypeScript ? ['--enable-source-maps'] : []),
  ];
  const loads = preloads.map((path) =>
    isModule(path) ? `--import=${pathToFileURL(path).href}` : `--require=${path}`,
  );
  return {
    env: { ...env, NODE_OPTIONS: inherited.join(' '), [FIRST_PROCESS]: '1' },
    args: [...flags, ...loads, file, ...args],
  };
}
