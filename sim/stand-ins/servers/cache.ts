/** What is built once on a machine: the preloaded library, and an empty database cluster. */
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
export class ServerError extends Error {}

export const hash = (value: unknown): string =>
  createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, 16);

function cacheFolder(): string {
  const personal = process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache');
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
  throw new ServerError(`cannot write to ${personal}: set XDG_CACHE_HOME to a writable folder`);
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

/** The library that is preloaded into the server. */
export function compiledLibrary(): string {
  const folder = inPackage('sim/stand-ins/servers/native');
  const files = readdirSync(folder).map((name) => join(folder, name));
  const key = hash([process.arch, files.map((file) => readFileSync(file, 'utf8'))]);
  return cachedPath(`library-${key}.so`, (path) => {
    const compiler = process.env['CC'] || 'cc';
    const flags = ['-O1', '-shared', '-fPIC', '-fvisibility=hidden', '-U_FORTIFY_SOURCE'];
    const sources = files.filter((file) => file.endsWith('.c'));
    const args = [...flags, '-o', path, ...sources, '-ldl', '-lpthread'];
    const { status, error, stderr } = spawnSync(compiler, args, { encoding: 'utf8' });
    if (status === 0) return;
    const why = error === undefined ? (/.*error.*/.exec(stderr)?.[0] ?? 'it failed') : 'not found';
    throw new ServerError(
      `the real server needs a C compiler once (${compiler}: ${why}): ` +
        "apt-get install gcc libc6-dev, or set CC; or use engine: 'pglite'",
    );
  });
}
