/** Paths as the arguments of calls. */
import { AT, E, S } from '../abi.ts';
import { fail } from '../errors.ts';
import { DiskFile } from '../files/disk-file.ts';
import { Device, ownPath } from '../files/made-up.ts';
import { fileOrPathOf } from '../files/open-file.ts';
import type { OpenFile, Thread } from '../kernel.ts';

/** The open file that a path in /proc/self/fd stands for. */
export const fileBehind = ({ process }: Thread, path: string): OpenFile | undefined =>
  process.descriptors.get(Number(/^\/proc\/self\/fd\/(\d+)$/.exec(path)?.[1]))?.file;

/** What `readlink` shows for an open file that has no path on the disk. */
export function labelOf({ kernel }: Thread, file: OpenFile): string {
  if (file instanceof DiskFile) return `${file.path} (deleted)`;
  if (file instanceof Device) return `/dev/${file.name}`;
  const kind = file.status(kernel).mode & ~0o7777;
  return `${kind === S.SOCK ? 'socket' : kind === S.FIFO ? 'pipe' : 'anon_inode'}:[0]`;
}

/** The target of a symbolic link in /proc, if that is a path on the disk. */
export function linkTarget(thread: Thread, path: string): string | null {
  const { kernel, process } = thread;
  if (!path.startsWith('/proc/self/')) return null;
  if (path === '/proc/self/exe') return process.executable;
  if (path === '/proc/self/cwd') return process.cwd;
  const file = fileBehind(thread, path);
  return file instanceof DiskFile && file.inode(kernel).links > 0 ? file.path : null;
}

export function absolute(folder: string, name: string): string {
  if (name === '') fail(E.NOENT);
  return name.startsWith('/') ? name : `${folder === '/' ? '' : folder}/${name}`;
}

/** The absolute form of a name that is relative to a descriptor, or to `AT_FDCWD`. */
export function pathFrom(thread: Thread, folder: number, name: string): string {
  if (name.startsWith('/') || (folder | 0) === AT.FDCWD)
    return ownPath(thread, absolute(thread.process.cwd, name));
  const file = fileOrPathOf(thread, folder);
  return file instanceof DiskFile ? absolute(file.path, name) : fail(E.NOTDIR);
}

export function pathAt(thread: Thread, folder: number, address: number): string {
  const path = pathFrom(thread, folder, thread.process.memory.readString(address));
  return linkTarget(thread, path) ?? path;
}
