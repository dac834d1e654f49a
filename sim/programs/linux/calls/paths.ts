/** Paths as the arguments of calls. */
import { AT, E, S } from '../abi.ts';
import { fail } from '../errors.ts';
import { DiskFile } from '../files/disk-file.ts';
import { Device } from '../files/made-up.ts';
import { fileOrPathOf } from '../files/open-file.ts';
import { procEntry } from '../files/proc.ts';
import type { OpenFile, Thread } from '../kernel.ts';

/** The open file that a path in /proc/PID/fd stands for. */
export function fileBehind(thread: Thread, path: string): OpenFile | undefined {
  const entry = procEntry(thread, path);
  return entry?.kind === 'link' && typeof entry.target !== 'string' ? entry.target : undefined;
}

/** What `readlink` shows for an open file that has no path on the disk. */
export function labelOf({ kernel }: Thread, file: OpenFile): string {
  if (file instanceof DiskFile) return `${file.path} (deleted)`;
  if (file instanceof Device) return `/dev/${file.name}`;
  const kind = file.status(kernel).mode & ~0o7777;
  return `${kind === S.SOCK ? 'socket' : kind === S.FIFO ? 'pipe' : 'anon_inode'}:[0]`;
}

/** The target of a symbolic link in /proc, if that is a path on the disk. */
export function linkTarget(thread: Thread, path: string): string | null {
  const entry = procEntry(thread, path);
  if (entry?.kind !== 'link') return null;
  const { target } = entry;
  if (typeof target === 'string') return target;
  return target instanceof DiskFile && target.inode(thread.kernel).links > 0 ? target.path : null;
}

export function absolute(folder: string, name: string): string {
  if (name === '') fail(E.NOENT);
  return name.startsWith('/') ? name : `${folder === '/' ? '' : folder}/${name}`;
}

/** The absolute form of a name that is relative to a descriptor, or to `AT_FDCWD`. */
export function pathFrom(thread: Thread, folder: number, name: string): string {
  if (name.startsWith('/') || (folder | 0) === AT.FDCWD) return absolute(thread.process.cwd, name);
  const file = fileOrPathOf(thread, folder);
  return file instanceof DiskFile ? absolute(file.path, name) : fail(E.NOTDIR);
}

export function pathAt(thread: Thread, folder: number, address: number): string {
  const path = pathFrom(thread, folder, thread.process.memory.readString(address));
  return linkTarget(thread, path) ?? path;
}
