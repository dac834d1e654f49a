/** The host's files, which nodes may read. They are assumed not to change while a test runs. */
import { closeSync, lstatSync, openSync, readdirSync, readlinkSync, readSync } from 'node:fs';
import { learnSecretsIn } from '../../../support/io/index.ts';
import { E } from '../abi.ts';
import type { Bytes } from '../elf.ts';
import { fail } from '../errors.ts';
import { decodeText, encodeText } from '../text.ts';

export interface HostEntry {
  readonly kind: 'file' | 'directory' | 'link';
  readonly mode: number;
  readonly size: number;
  /** In milliseconds since 1970. Python compares it with the time in a `.pyc` file. */
  readonly modified: number;
  readonly target: string;
  /** The content of a file that Schism derives from a host file, such as compiled TypeScript. */
  readonly derived?: Buffer;
}

/** Set by a runtime that has the host derive files. Any other path is its own source. */
export const derivedFiles = {
  sourceOf: (path: string): string => path,
  textOf: (_path: string): string | null => null,
};

const entries = new Map<string, HostEntry | null>();

/** A program may have been built again since the last test in this process. */
export function forgetHostFiles(): void {
  entries.clear();
}

/** Null for a path that does not exist, and for devices, sockets and pipes. */
export function hostEntry(path: string): HostEntry | null {
  let entry = entries.get(path);
  if (entry === undefined) entries.set(path, (entry = lookUp(path)));
  return entry;
}

function lookUp(path: string): HostEntry | null {
  const source = derivedFiles.sourceOf(path);
  if (source !== path) {
    const text = hostEntry(source)?.kind === 'file' ? derivedFiles.textOf(path) : null;
    if (text === null) return null;
    const derived = Buffer.from(text);
    return { kind: 'file', mode: 0o644, size: derived.length, modified: 0, target: '', derived };
  }
  try {
    const stats = lstatSync(encodeText(path), { throwIfNoEntry: false });
    if (stats === undefined) return null;
    // The usual umasks differ in who else may write, which must not change a run.
    const mode = stats.mode & (stats.isSymbolicLink() || stats.mode & 0o1000 ? 0o1777 : 0o755);
    if (stats.isDirectory()) return { kind: 'directory', mode, size: 0, modified: 0, target: '' };
    if (stats.isSymbolicLink()) {
      const target = decodeText(readlinkSync(encodeText(path), 'buffer'));
      return { kind: 'link', mode, size: 0, modified: 0, target };
    }
    const modified = Math.floor(stats.mtimeMs / 1000) * 1000;
    return stats.isFile() ? { kind: 'file', mode, size: stats.size, modified, target: '' } : null;
  } catch {
    return null;
  }
}

export function hostNames(path: string): string[] {
  try {
    return readdirSync(encodeText(`${path}/`), 'buffer').map(decodeText);
  } catch {
    return [];
  }
}

/** `path` has no symbolic link. */
export function hostBytes(path: string): Bytes {
  const { size = 0, derived } = hostEntry(path) ?? {};
  return {
    size,
    read(offset, length) {
      if (derived !== undefined) return derived.subarray(offset, offset + length);
      const bytes = Buffer.allocUnsafe(Math.max(Math.min(length, size - offset), 0));
      if (bytes.length === 0) return bytes;
      if (offset === 0) learnSecretsIn(path);
      let descriptor: number;
      try {
        descriptor = openSync(encodeText(path), 'r');
      } catch {
        return fail(E.ACCES);
      }
      try {
        return bytes.subarray(0, readSync(descriptor, bytes, 0, bytes.length, offset));
      } finally {
        closeSync(descriptor);
      }
    },
  };
}
