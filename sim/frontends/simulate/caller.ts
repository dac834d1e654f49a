/** Finds the calling test file, against which relative paths are resolved. */
import { existsSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The file that called `entry`; null for a call from the REPL or from evaluated code. */
export function callerOf(entry: (...given: never[]) => unknown): string | null {
  const before = Object.getOwnPropertyDescriptor(Error, 'prepareStackTrace');
  const { stackTraceLimit } = Error;
  const held: { stack?: unknown } = {};
  try {
    // Test runners rewrite the text of a stack, so read the file names from the call sites. Define
    // the property instead of assigning it, because an existing setter would keep the value.
    const value = (_error: unknown, calls: readonly NodeJS.CallSite[]) =>
      calls.map((call) => call.getFileName());
    Object.defineProperty(Error, 'prepareStackTrace', { value, configurable: true });
    Error.stackTraceLimit = 20;
    Error.captureStackTrace(held, entry);
    const names = held.stack as readonly (string | null | undefined)[];
    return names.map(pathOf).find((path) => path !== null) ?? null;
  } finally {
    if (before === undefined) Reflect.deleteProperty(Error, 'prepareStackTrace');
    else Object.defineProperty(Error, 'prepareStackTrace', before);
    Error.stackTraceLimit = stackTraceLimit;
  }
}

/** Loaders may append a query to the name of a file. */
function pathOf(name: string | null | undefined): string | null {
  if (typeof name !== 'string' || name.startsWith('node:')) return null;
  const path = name.startsWith('file:') ? fileURLToPath(name) : name.replace(/[?#].*$/, '');
  return existsSync(path) ? path : existsSync(name) ? name : null;
}

/** A path that a test in `folder` may have given, as seen from the working directory. */
export function pathFrom(folder: string, path: string | undefined): string | undefined {
  return path && (relative('.', resolve(folder, path)) || '.');
}
