/**
 * A disk cache of compiled code, valid until one of its input files changes. Several processes may
 * use it at once. A damaged entry is rebuilt, and if the folder is unwritable nothing is saved.
 */
import { createHash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, readlinkSync, renameSync } from 'node:fs';
import { rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { credentials, expectBlocking, learnSecretsIn } from '../../../support/io/index.ts';
import { version } from 'esbuild';

interface Entry<Value> {
  readonly value: Value;
  /** The files and folders that it depends on, which need not exist. */
  readonly files: readonly (readonly [path: string, stamp: string])[];
}

const top = import.meta.url.endsWith('.ts') ? '../../../..' : '../../../../..';
const ownFolder = fileURLToPath(new URL(`${top}/node_modules/.cache/schism`, import.meta.url));

/** Entries of programs that were moved or deleted would otherwise stay for ever. */
const MAX_AGE_MS = 30 * 24 * 3600 * 1000;

const hash = (text: string) => createHash('sha256').update(text).digest('hex').slice(0, 32);

function attempt<Result>(action: () => Result): Result | undefined {
  try {
    return action();
  } catch {
    return undefined;
  }
}

const stat = (path: string) => attempt(() => statSync(path, { throwIfNoEntry: false }));

/** Package managers set a file's mtime, but cannot set its ctime. */
function stamp(path: string): string {
  const stats = stat(path);
  if (stats?.isFile() === true) return `${stats.size} ${stats.mtimeMs} ${stats.ctimeMs}`;
  return stats === undefined ? 'absent' : hash(attempt(() => listing(path)) ?? '');
}

/** What imports can resolve to. Tools keep changing hidden entries, so only `folder/.` has them. */
function listing(folder: string): string {
  const visible = readdirSync(folder, { withFileTypes: true }).filter(
    ({ name }) => name[0] !== '.' || folder.endsWith('/.'),
  );
  const lines = visible.map((entry) => {
    const path = join(folder, entry.name);
    if (entry.isSymbolicLink()) return `${entry.name} > ${readlinkSync(path)}`;
    const isScope = entry.isDirectory() && entry.name.startsWith('@');
    return isScope ? `${entry.name}/(${listing(path)})` : entry.name;
  });
  return lines.toSorted().join('\n');
}

/** The JSON value that is cached under `name`, or else the one that `make` builds. */
export async function cached<Value>(
  name: string,
  make: () => Promise<{ readonly value: Value; readonly files: readonly string[] }>,
  folder: string = ownFolder,
): Promise<Value> {
  const found = recall(name, folder) as Value | undefined;
  if (found !== undefined) return found;
  expectBlocking();
  const began = Date.now();
  const made = await make();
  store(name, made, () => began, folder);
  return made.value;
}

const keyFor = (name: string) => hash(`${version} ${name}`);

export function recall(name: string, folder: string = ownFolder): unknown {
  const entry = attempt(() => read(folder, keyFor(name)));
  // The value may hold the secrets of its files, which no program now reads.
  for (const [path] of entry?.files ?? []) learnSecretsIn(path);
  return entry?.value;
}

/** `readAt`: the time before which a file was not read. */
export function store(
  name: string,
  { value, files }: { readonly value: unknown; readonly files: readonly string[] },
  readAt: (path: string) => number,
  folder: string = ownFolder,
): void {
  for (const path of files) learnSecretsIn(path);
  const key = keyFor(name);
  const entry = { value, files: files.map((path) => [path, stamp(path)] as const) };
  // A file that changed meanwhile may have been read before or after the change.
  if (files.every((path) => (stat(path)?.ctimeMs ?? 0) < readAt(path))) write(folder, key, entry);
}

/** The first line is a checksum, because damaged code may still be valid JSON. */
function read<Value>(folder: string, key: string): Entry<Value> | undefined {
  const [checksum, json = ''] = readFileSync(join(folder, key), 'utf8').split('\n');
  if (checksum !== hash(key + json)) return undefined;
  const entry = JSON.parse(json) as Entry<Value>;
  return entry.files.every(([path, before]) => stamp(path) === before) ? entry : undefined;
}

/** The rename is atomic, so another process reads a whole entry or none. */
function write(folder: string, key: string, entry: Entry<unknown>): void {
  const unfinished = join(folder, `${key}.${process.pid}`);
  const json = JSON.stringify(entry);
  // The cache outlives the code that has such a secret in its text.
  if (credentials().some((secret) => secret.length >= 8 && json.includes(secret))) return;
  attempt(() => {
    mkdirSync(folder, { recursive: true });
    writeFileSync(unfinished, `${hash(key + json)}\n${json}`);
    renameSync(unfinished, join(folder, key));
    removeOld(folder, key);
  });
  attempt(() => rmSync(unfinished, { force: true }));
}

const writes = new Map<string, number>();

/** This looks at every entry, so a process does it only at its writes 1, 2, 4, 8 and so on. */
function removeOld(folder: string, key: string): void {
  const count = (writes.get(folder) ?? 0) + 1;
  writes.set(folder, count);
  if (!Number.isInteger(Math.log2(count))) return;
  const newest = statSync(join(folder, key)).mtimeMs;
  for (const path of readdirSync(folder).map((name) => join(folder, name))) {
    if (newest - (stat(path)?.mtimeMs ?? newest) > MAX_AGE_MS) rmSync(path, { force: true });
  }
}
