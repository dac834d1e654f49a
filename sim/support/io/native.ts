/** What is built once on a machine, such as our C code. No binary is shipped. */
import { spawnSync } from 'node:child_process';
import { createHash, randomUUID } from 'node:crypto';
import { accessSync, chmodSync, constants, existsSync, mkdirSync, readdirSync } from 'node:fs';
import { readFileSync, renameSync, rmSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const top = import.meta.url.endsWith('.ts') ? '../../../' : '../../../../';
const inPackage = (path: string) => fileURLToPath(new URL(top + path, import.meta.url));

/** A problem with this machine or with the options. The message includes the remedy. */
export class NativeError extends Error {}

export const shortHash = (value: unknown): string =>
  createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, 16);

const personalCache = (): string => process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache');

function cacheFolder(): string {
  const personal = personalCache();
  for (const parent of [inPackage('node_modules/.cache'), personal]) {
    const folder = join(parent, 'schism-servers');
    try {
      mkdirSync(folder, { recursive: true });
      accessSync(folder, constants.W_OK);
      chmodSync(folder, 0o755);
      return folder;
    } catch {
      continue;
    }
  }
  throw new NativeError(`cannot write to ${personal}: set XDG_CACHE_HOME to a writable folder`);
}

/** The cached file or folder of this name. Several processes may build it at once. */
export function cachedPath(name: string, build: (path: string) => void): string {
  const path = join(cacheFolder(), name);
  if (existsSync(path)) return path;
  const unfinished = `${path}.${randomUUID()}`;
  try {
    build(unfinished);
    makeReadable(unfinished);
    renameSync(unfinished, path);
  } catch (error) {
    if (!existsSync(path)) throw error;
  } finally {
    rmSync(unfinished, { recursive: true, force: true });
  }
  return path;
}

/** The server runs as another user when we are root. Nothing in the cache is secret. */
function makeReadable(path: string): void {
  chmodSync(path, 0o755);
  if (!existsSync(`${path}/`)) return;
  for (const name of readdirSync(path)) makeReadable(join(path, name));
}

/**
 * Compiles the C files in a folder of the package. `explain` makes the message for a failure from a
 * text such as `cc: not found`.
 */
export function compiledC(
  folder: string,
  name: string,
  flags: readonly string[],
  explain: (why: string) => string,
): string {
  const files = readdirSync(inPackage(folder)).map((file) => join(inPackage(folder), file));
  const key = shortHash([process.arch, flags, files.map((file) => readFileSync(file, 'utf8'))]);
  return cachedPath(name.replace(/(?=\.)|$/, `-${key}`), (path) => {
    const compiler = process.env['CC'] || 'cc';
    const args = ['-o', path, ...files.filter((file) => file.endsWith('.c')), ...flags];
    const { status, error, stderr } = spawnSync(compiler, args, { encoding: 'utf8' });
    if (status === 0) return;
    const why = error === undefined ? (/.*error.*/.exec(stderr)?.[0] ?? 'it failed') : 'not found';
    throw new NativeError(explain(`${compiler}: ${why}`));
  });
}
