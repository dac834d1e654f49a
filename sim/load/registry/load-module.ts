/** Imports a user's module. */
import { existsSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type * as TsxRequire from 'tsx/cjs/api';
import type * as Tsx from 'tsx/esm/api';

export type Module = Readonly<Record<string, unknown>>;

/** Returns the module's exports, or an error message. */
export async function loadModule(name: string, path: string): Promise<Module | string> {
  try {
    return await importModule(path);
  } catch (error) {
    return failureText(name, path, error);
  }
}

/** Like `loadModule`, but synchronous, so the module cannot have a top-level `await`. */
export function requireModule(name: string, path: string): Module | string {
  const load = process.getBuiltinModule('node:module').createRequire(import.meta.url);
  const { typescript = false } = process.features as { readonly typescript?: string | false };
  const withTsx = (): Module =>
    (load('tsx/cjs/api') as typeof TsxRequire).require(path, import.meta.url) as Module;
  try {
    if (typescript === false && TYPESCRIPT_FILE.test(path)) return withTsx();
    try {
      return load(path) as Module;
    } catch (error) {
      if (!needsTsx(error, path)) throw error;
      return withTsx();
    }
  } catch (error) {
    return failureText(name, path, error);
  }
}

function failureText(name: string, path: string, error: unknown): string {
  const reason = existsSync(path)
    ? adviceFor(error) + lineOf(error)
    : 'there is no such file beside the scenario';
  return `the module ${name} cannot be loaded: ${reason}`;
}

async function importModule(path: string): Promise<Module> {
  const { href } = pathToFileURL(path);
  try {
    return (await import(href)) as Module;
  } catch (error) {
    if (!needsTsx(error, path)) throw error;
    // A computed name keeps tsx out of the viewer's bundle.
    const tsx = ['tsx', 'esm', 'api'].join('/');
    const { tsImport } = (await import(tsx)) as typeof Tsx;
    return tsImport(href, import.meta.url);
  }
}

const TYPESCRIPT_FILE = /\.[cm]?ts(?:$|[:'\s])/;
/** The codes with which Node refuses a syntax, or an import that only TypeScript resolves. */
const REFUSED = /^ERR_(?:UNSUPPORTED_|IMPORT_|REQUIRE_ESM)|MODULE_NOT_FOUND$/;

/**
 * Node strips types, but it transforms no `enum`, and treats imports and `__dirname` as in
 * JavaScript. A module that has thrown by itself is not evaluated again.
 */
function needsTsx(error: unknown, path: string): boolean {
  const code = String(codeOf(error));
  if (code === 'ERR_UNKNOWN_FILE_EXTENSION' || code === 'ERR_UNSUPPORTED_TYPESCRIPT_SYNTAX')
    return true;
  const { name, message, stack = '' } = Object(error) as Partial<Error>;
  // The lines before the calls name the file that Node was loading.
  const [heading = ''] = stack.split('\n    at ');
  if (![path, heading].some((text) => TYPESCRIPT_FILE.test(text))) return false;
  if (name === 'ReferenceError') return message?.includes('ES module scope') === true;
  return REFUSED.test(code) || (name === 'SyntaxError' && lineOf(error) === '');
}

/** Returns the error's first line. For a syntax error, the second line has the details. */
function adviceFor(error: unknown): string {
  const text = error instanceof Error ? error.message : String(error);
  const [first = '', second = ''] = text.split('\n').filter((line) => line.trim() !== '');
  return first.trimEnd().endsWith(':') ? `${first.trimEnd()} ${second.trim()}` : first;
}

function codeOf(error: unknown): unknown {
  return (error as { readonly code?: unknown } | null)?.code;
}

/** Frames of Node, of the simulated Node.js, of packages, and of a checkout's loader. */
const OF_LOADERS = /node:|schism:|node_modules|data:|\/scripts\/sources\/hooks\.mjs:/;

/** The location at which the module threw while loading, or '' if the loader itself threw. */
function lineOf(error: unknown): string {
  const stack = error instanceof Error ? (error.stack ?? '') : '';
  const calls = stack.split('\n').filter((line) => /^ +at .*:\d+\)?$/.test(line));
  const own = calls.find((line) => !OF_LOADERS.test(line)) ?? '';
  return own === '' || /(?:import|require)Module/.test(own) ? '' : `, thrown ${own.trim()}`;
}
