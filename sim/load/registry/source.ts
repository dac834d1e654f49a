/** The JavaScript of a user's module, and further instances of that module. */
import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { pathToFileURL } from 'node:url';
import type * as Esbuild from 'esbuild';
import { nodesIn, parsed } from '../../support/syntax/index.ts';
import type { Module } from './load-module.ts';

/** The only imports that a further instance may have. They change nothing outside it. */
const PURE_IMPORT = /^(?:node:)?(?:assert|assert\/strict|path|url|util)$/;
/** Through these, a module can start or change something outside itself. */
const EFFECTS = new Set([
  'process',
  'globalThis',
  'global',
  'fetch',
  'WebSocket',
  'BroadcastChannel',
  'MessageChannel',
  'setTimeout',
  'setInterval',
  'setImmediate',
]);

const requireFrom = (file: string): NodeJS.Require =>
  process.getBuiltinModule('node:module').createRequire(file);

/** Loaded late, because most commands do not need it. */
const esbuild = (): typeof Esbuild => requireFrom(import.meta.url)('esbuild') as typeof Esbuild;

/** The module's text without types. Empty if it cannot be read. */
export function javaScriptOf(path: string): string {
  try {
    const text = readFileSync(path, 'utf8');
    return /\.[cm]?ts$/.test(path) ? esbuild().transformSync(text, { loader: 'ts' }).code : text;
  } catch {
    return '';
  }
}

/**
 * Each call of the result evaluates the module and its own files anew, with a silent `console`.
 * It returns null if that fails, as with a top-level `await`, or if it could repeat a side effect.
 */
export function reloaderOf(path: string): () => Module | null {
  let code: string | null | undefined;
  return () => {
    try {
      if (code === undefined) code = bundled(path);
      if (code === null) return null;
      const module = { exports: {} };
      const silent = new Proxy({}, { get: () => () => {} });
      const scope = { module, exports: module.exports, require: requireFrom(path) };
      const given = { ...scope, console: silent, __filename: path, __dirname: dirname(path) };
      const vm = process.getBuiltinModule('node:vm');
      Reflect.apply(vm.compileFunction(code, Object.keys(given)), undefined, Object.values(given));
      return module.exports;
    } catch {
      code = null;
      return null;
    }
  };
}

function bundled(path: string): string | null {
  const { outputFiles, metafile } = esbuild().buildSync({
    entryPoints: [path],
    bundle: true,
    packages: 'external',
    platform: 'node',
    format: 'cjs',
    define: { 'import.meta.url': JSON.stringify(pathToFileURL(path).href) },
    write: false,
    metafile: true,
    logLevel: 'silent',
  });
  const code = outputFiles[0]?.text ?? '';
  const imports = Object.values(metafile.outputs).flatMap((output) => output.imports);
  return imports.every((one) => PURE_IMPORT.test(one.path)) && !mayHaveEffects(code) ? code : null;
}

function mayHaveEffects(code: string): boolean {
  const syntax = parsed(code);
  if (syntax === null) return true;
  return nodesIn(syntax).some((node) =>
    node.type === 'Identifier' ? EFFECTS.has(node.name) : node.type === 'ImportExpression',
  );
}
