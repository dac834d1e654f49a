/** The held-out mutants: patches to the protocols' sources, and the worlds to search them in. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { parse } from 'yaml';

export const ROOT = join(import.meta.dirname, '../../..');

export interface Patch {
  /** Below protocols/. */
  readonly file: string;
  readonly find: string;
  readonly replace: string;
}

export interface MutantSet {
  readonly protocol: string;
  /** Scenarios without name and protocol. */
  readonly worlds: Readonly<Record<string, object>>;
  readonly mutants: readonly (Patch & { readonly id: string; readonly world: string })[];
}

export interface Source {
  readonly path: string;
  readonly contents: string;
}

/** The search was tuned on the known sets, `mutants` and `second`, and not on `fresh`. */
export function readSets(name = 'mutants'): MutantSet[] {
  const folder = join(import.meta.dirname, name);
  return readdirSync(folder).map((file) => ({
    protocol: basename(file, '.yaml'),
    ...(parse(readFileSync(join(folder, file), 'utf8')) as Omit<MutantSet, 'protocol'>),
  }));
}

/** Null unless the text is there exactly once. A space stands for any white space. */
export function patched({ file, find, replace }: Patch, root = ROOT): Source | null {
  const path = join(root, 'protocols', file);
  if (!existsSync(path)) return null;
  const pattern = find.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&').replaceAll(' ', '\\s+');
  const parts = readFileSync(path, 'utf8').split(new RegExp(pattern));
  return parts.length === 2 ? { path, contents: parts.join(replace) } : null;
}
