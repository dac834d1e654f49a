/** The JavaScript of a user's module, and further instances of that module. */
import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { pathToFileURL } from 'node:url';
import type * as Esbuild from 'esbuild';
import type { Module } from './load-module.ts';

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
 * Packages are shared. It returns null if that fails, as with a top-level `await`.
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
  const { outputFiles } = esbuild().buildSync({
    entryPoints: [path],
    bundle: true,
    packages: 'external',
    platform: 'node',
    format: 'cjs',
    define: { 'import.meta.url': JSON.stringify(pathToFileURL(path).href) },
    write: false,
    logLevel: 'silent',
  });
  return outputFiles[0]?.text ?? null;
}
