/** Paths as the arguments of calls. */
import { AT, E } from '../abi.ts';
import { fail } from '../errors.ts';
import { DiskFile } from '../files/disk-file.ts';
import { ownPath } from '../files/made-up.ts';
import { fileOf } from '../files/open-file.ts';
import type { Thread } from '../kernel.ts';

/** The target of a symbolic link in /proc. */
export function linkTarget({ process }: Thread, path: string): string | null {
  if (!path.startsWith('/proc/self/')) return null;
  if (path === '/proc/self/exe') return process.executable;
  if (path === '/proc/self/cwd') return process.cwd;
  const file = process.descriptors.get(Number(/^\/proc\/self\/fd\/(\d+)$/.exec(path)?.[1]))?.file;
  return file instanceof DiskFile ? file.path : null;
}

export function absolute(folder: string, name: string): string {
  if (name === '') fail(E.NOENT);
  return name.startsWith('/') ? name : `${folder === '/' ? '' : folder}/${name}`;
}

/** The absolute form of a name that is relative to a descriptor, or to `AT_FDCWD`. */
export function pathFrom(thread: Thread, folder: number, name: string): string {
  if (name.startsWith('/') || (folder | 0) === AT.FDCWD)
    return ownPath(thread, absolute(thread.process.cwd, name));
  const file = fileOf(thread, folder);
  return file instanceof DiskFile ? absolute(file.path, name) : fail(E.NOTDIR);
}

export function pathAt(thread: Thread, folder: number, address: number): string {
  const path = pathFrom(thread, folder, thread.process.memory.readString(address));
  return linkTarget(thread, path) ?? path;
}
