/** Tells the programs for the simulated Node.js from those that need the model of Linux. */
import { accessSync, closeSync, constants, openSync, readSync, statSync } from 'node:fs';
import { delimiter, dirname, extname, isAbsolute, resolve } from 'node:path';
import which from 'which';

const JAVASCRIPT = /^\.(?:[cm]?[jt]sx?|json)$/;
const HEAD_SIZE = 65_536;

/** The start of a file as latin1 text; null if it cannot be read. */
export function headOf(path: string): string | null {
  try {
    const [head, descriptor] = [Buffer.alloc(HEAD_SIZE), openSync(path, 'r')];
    try {
      return head.toString('latin1', 0, readSync(descriptor, head));
    } finally {
      closeSync(descriptor);
    }
  } catch {
    return null;
  }
}

export function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}

export const hostPath = (): string[] =>
  (process.env['PATH'] ?? '')
    .split(delimiter)
    .filter(isAbsolute)
    .map((folder) => resolve(folder));

/** The first of these folders that has the command. */
export function folderWith(command: string, folders: readonly string[]): string | undefined {
  const found = which.sync(command, { path: folders.join(delimiter), nothrow: true });
  return found !== null && isAbsolute(found) ? dirname(found) : undefined;
}

/** A name with a slash is relative to `folder`. Servers often lie outside a user's `PATH`. */
export function installedCommand(name: string, folder: string): string | undefined {
  const path = [...hostPath(), '/usr/local/sbin', '/usr/sbin'].join(delimiter);
  const command = name.includes('/') ? resolve(folder, name) : name;
  return which.sync(command, { path, nothrow: true }) ?? undefined;
}

/** `problems.ts` explains why one that is for Linux cannot run. */
export function isForLinux(path: string): boolean {
  const [head, ending] = [headOf(path), extname(path)];
  // The compiler of JavaScript reports a missing file.
  if (head === null) return !JAVASCRIPT.test(ending) && isExecutable(path);
  const [first = ''] = head.split('\n');
  if (/^#!.*\b(?:node|nodejs|tsx|ts-node)\b/.test(first)) return false;
  if (JAVASCRIPT.test(ending)) {
    const [, runtime] = /^#!.*\b(deno|bun)\b/.exec(first) ?? [];
    const isInstalled =
      runtime !== undefined &&
      (!/\benv\b/.test(first) || folderWith(runtime, hostPath()) !== undefined);
    return isInstalled && !/['"]schism['"/]/.test(head);
  }
  return (
    first.startsWith('#!') ||
    head.includes('\0') ||
    ending !== '' ||
    !/\b(?:require|import)\b/.test(head)
  );
}
