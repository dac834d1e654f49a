/** Imports a module of the user's. */
import { existsSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type * as Tsx from 'tsx/esm/api';

export type Module = Readonly<Record<string, unknown>>;

/** Its exports, or a sentence that says why it cannot be loaded. */
export async function loadModule(name: string, path: string): Promise<Module | string> {
  try {
    return await importModule(path);
  } catch (error) {
    return `the module ${name} cannot be loaded: ${adviceFor(error, path)}${lineOf(error)}`;
  }
}

/** Node reads TypeScript by itself from 22.18 on; before, tsx does. */
async function importModule(path: string): Promise<Module> {
  const { href } = pathToFileURL(path);
  try {
    return (await import(href)) as Module;
  } catch (error) {
    if (codeOf(error) !== TYPESCRIPT) throw error;
    // By a name that is computed, so that the page is bundled without it.
    const tsx = ['tsx', 'esm', 'api'].join('/');
    const { tsImport } = (await import(tsx)) as typeof Tsx;
    return tsImport(href, import.meta.url);
  }
}

/** What Node says of a file whose kind it does not know. */
const TYPESCRIPT = 'ERR_UNKNOWN_FILE_EXTENSION';

/** The first line of what was thrown; of a syntax error the second says what and where. */
function adviceFor(error: unknown, path: string): string {
  if (!existsSync(path)) return 'there is no such file beside the scenario';
  const text = error instanceof Error ? error.message : String(error);
  const [first = '', second = ''] = text.split('\n').filter((line) => line.trim() !== '');
  return first.trimEnd().endsWith(':') ? `${first.trimEnd()} ${second.trim()}` : first;
}

function codeOf(error: unknown): unknown {
  return (error as { readonly code?: unknown } | null)?.code;
}

/** Where a module threw while it was loaded; nothing when it was the loader that threw. */
function lineOf(error: unknown): string {
  const stack = error instanceof Error ? (error.stack ?? '') : '';
  const calls = stack.split('\n').filter((line) => /^ +at .*:\d+\)?$/.test(line));
  const own = calls.find((line) => !/node:|node_modules|data:/.test(line)) ?? '';
  return own === '' || own.includes('importModule') ? '' : `, thrown ${own.trim()}`;
}
