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
  try {
    if (typescript !== false || !/\.[cm]?ts$/.test(path)) return load(path) as Module;
    return (load('tsx/cjs/api') as typeof TsxRequire).require(path, import.meta.url) as Module;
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

/** Node runs TypeScript natively from 22.18. Older versions need tsx. */
async function importModule(path: string): Promise<Module> {
  const { href } = pathToFileURL(path);
  try {
    return (await import(href)) as Module;
  } catch (error) {
    if (codeOf(error) !== TYPESCRIPT) throw error;
    // A computed name keeps tsx out of the viewer's bundle.
    const tsx = ['tsx', 'esm', 'api'].join('/');
    const { tsImport } = (await import(tsx)) as typeof Tsx;
    return tsImport(href, import.meta.url);
  }
}

/** Node's error code for an unknown file type. */
const TYPESCRIPT = 'ERR_UNKNOWN_FILE_EXTENSION';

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
