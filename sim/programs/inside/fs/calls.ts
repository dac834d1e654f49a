/** The functions of node:fs in their synchronous form; the others follow from them. */
import path from 'node:path';
import { running } from '../../turn.ts';
import { fileError } from './errors.ts';
import * as files from './files.ts';
import type { Inode } from './inode.ts';
import { Dir, Dirent, Stats } from './stats.ts';
import { disk, plainPath, type PathLike } from './tree.ts';

type Encoding = BufferEncoding | 'buffer' | null;
interface FileOptions {
  readonly encoding?: Encoding;
  readonly flag?: string;
  readonly mode?: number;
  /** Syncs before it closes. */
  readonly flush?: boolean;
}
type Options = Encoding | undefined | FileOptions;
type Data = string | NodeJS.ArrayBufferView;
const now = () => Math.floor(running().now());
const optionsOf = (given: Options): FileOptions =>
  typeof given === 'object' && given !== null ? given : { encoding: given ?? null };

function textOr(bytes: Buffer, given: Options): string | Buffer {
  const { encoding } = optionsOf(given);
  return encoding === undefined || encoding === null || encoding === 'buffer'
    ? Buffer.from(bytes)
    : bytes.toString(encoding);
}

function writeWhole(target: PathLike | number, data: Data, given: Options, flag: string): void {
  const { encoding, flag: asked = flag, mode, flush } = optionsOf(given);
  const bytes =
    typeof data === 'string' ? Buffer.from(data, (encoding ?? 'utf8') as BufferEncoding) : data;
  const descriptor = typeof target === 'number' ? target : files.openSync(target, asked, mode);
  try {
    files.writeSync(descriptor, bytes);
    if (flush === true) files.syncNow(descriptor);
  } finally {
    if (typeof target !== 'number') files.closeSync(descriptor);
  }
}

interface StatOptions {
  readonly throwIfNoEntry?: boolean;
}
function stat(
  given: PathLike,
  options: StatOptions | undefined,
  follow: boolean,
): Stats | undefined {
  const syscall = follow ? 'stat' : 'lstat';
  const place = plainPath(given, syscall);
  if (options?.throwIfNoEntry === false && !disk().exists(place)) return undefined;
  return new Stats(disk().find(place, syscall, follow));
}

interface Deep {
  readonly recursive?: boolean;
  readonly force?: boolean;
  readonly mode?: number;
}

function mkdir(given: PathLike, options?: number | Deep): string | undefined {
  const place = plainPath(given, 'mkdir');
  const { recursive = false, mode } = typeof options === 'object' ? options : { mode: options };
  const tree = disk();
  if (!tree.exists(place)) files.expectSpace('mkdir', place);
  if (!recursive) {
    tree.make(place, 'directory', now(), mode);
    return undefined;
  }
  let first: string | undefined;
  let whole = '';
  for (const part of place.slice(1).split('/')) {
    whole += `/${part}`;
    const { inode } = tree.place(whole, 'mkdir');
    if (inode === null) {
      tree.make(whole, 'directory', now(), mode);
      first ??= whole;
    } else if (inode.kind !== 'directory') {
      throw fileError(whole === place ? 'EEXIST' : 'ENOTDIR', 'mkdir', place);
    }
  }
  return first;
}

function rm(given: PathLike, { recursive = false, force = false }: Deep = {}): void {
  const place = plainPath(given, 'rm');
  if (force && !disk().exists(place)) return;
  const inode = disk().find(place, 'lstat', false);
  if (inode.kind === 'directory' && !recursive) {
    const error = new Error(`Path is a directory: rm returned EISDIR (is a directory) ${place}`);
    throw Object.assign(error, { code: 'ERR_FS_EISDIR' });
  }
  disk().remove(place, 'rm');
}

function rmdir(given: PathLike, { recursive = false }: Deep = {}): void {
  const place = plainPath(given, 'rmdir');
  if (disk().find(place, 'rmdir').kind !== 'directory') throw fileError('ENOTDIR', 'rmdir', place);
  if (!recursive && disk().names(place).length > 0) throw fileError('ENOTEMPTY', 'rmdir', place);
  disk().remove(place, 'rmdir');
}

/** Errors of calls with two paths name both. */
function twoPaths(source: string, target: string, work: () => void): void {
  try {
    work();
  } catch (error) {
    const { code, syscall } = error as { readonly code?: string; readonly syscall?: string };
    if (code === undefined || syscall === undefined) throw error;
    throw fileError(code, syscall, source, target);
  }
}

function rename(from: PathLike, to: PathLike): void {
  const [source, target] = [plainPath(from, 'rename'), plainPath(to, 'rename')];
  twoPaths(source, target, () => move(source, target));
}
function move(source: string, target: string): void {
  const { inode } = disk().place(source, 'rename', false);
  const { inode: there } = disk().place(target, 'rename', false);
  if (inode === null) throw fileError('ENOENT', 'rename');
  // Two names of one file stay as they are.
  if (there === inode) return;
  const isDirectory = inode.kind === 'directory';
  if (isDirectory && target.startsWith(`${source}/`)) {
    throw fileError('EINVAL', 'rename');
  }
  if (there?.kind === 'directory') {
    if (!isDirectory) throw fileError('EISDIR', 'rename');
    if (disk().names(target).length > 0) throw fileError('ENOTEMPTY', 'rename');
  } else if (there !== null && isDirectory) throw fileError('ENOTDIR', 'rename');
  disk().put(target, inode, 'rename');
  disk().remove(source, 'rename');
}

function copy(from: PathLike, to: PathLike, mode = 0): void {
  const [source, target] = [plainPath(from, 'copyfile'), plainPath(to, 'copyfile')];
  twoPaths(source, target, () => {
    const inode = disk().find(source, 'copyfile');
    const { inode: there } = disk().place(target, 'copyfile');
    if (inode.kind === 'directory') throw fileError('EISDIR', 'copyfile');
    if (there?.kind === 'directory') throw fileError('EISDIR', 'copyfile');
    if (there !== null && (mode & 1) === 1) throw fileError('EEXIST', 'copyfile');
    if (there !== inode) writeWhole(target, Buffer.from(inode.content), undefined, 'w');
  });
}
function copyDeep(from: PathLike, to: PathLike, options: Deep = {}): void {
  const [source, target] = [plainPath(from, 'cp'), plainPath(to, 'cp')];
  if (disk().find(source, 'cp').kind !== 'directory') {
    copy(source, target);
    return;
  }
  if (options.recursive !== true) throw fileError('EISDIR', 'cp', source);
  mkdir(target, { recursive: true });
  for (const name of disk().names(source))
    copyDeep(`${source}/${name}`, `${target}/${name}`, options);
}

interface Listing {
  readonly withFileTypes?: boolean;
  readonly recursive?: boolean;
}
function readdir(given: PathLike, options?: Listing | string): (string | Dirent)[] {
  const place = plainPath(given, 'scandir');
  const { withFileTypes = false, recursive = false } = typeof options === 'object' ? options : {};
  const list = (folder: string, before: string): (string | Dirent)[] =>
    disk()
      .names(folder)
      .flatMap((name) => {
        const inode = disk().find(`${folder}/${name}`, 'scandir', false);
        const one = withFileTypes ? new Dirent(name, folder, inode.kind) : before + name;
        const isDeep = recursive && inode.kind === 'directory';
        return isDeep ? [one, ...list(`${folder}/${name}`, `${before}${name}/`)] : [one];
      });
  return list(place === '/' ? '' : place, '');
}

function readFile(given: PathLike | number, options?: Options): string | Buffer {
  if (typeof given === 'number') return textOr(files.readRest(given), options);
  const descriptor = files.openSync(given, optionsOf(options).flag);
  try {
    return readFile(descriptor, options);
  } finally {
    files.closeSync(descriptor);
  }
}

function link(from: PathLike, to: PathLike): void {
  const [source, target] = [plainPath(from, 'link'), plainPath(to, 'link')];
  twoPaths(source, target, () => {
    const inode = disk().find(source, 'link', false);
    if (disk().place(target, 'link', false).inode !== null) throw fileError('EEXIST', 'link');
    if (inode.kind === 'directory') throw fileError('EPERM', 'link');
    disk().put(target, inode, 'link');
  });
}
function readlink(given: PathLike): string {
  const place = plainPath(given, 'readlink');
  const inode = disk().find(place, 'readlink', false);
  if (inode.kind !== 'link') throw fileError('EINVAL', 'readlink', place);
  return inode.target;
}
function realpath(given: PathLike): string {
  const place = plainPath(given, 'lstat');
  const inode = disk().find(place, 'lstat', false);
  if (inode.kind !== 'link') return place;
  return realpath(path.posix.resolve(path.posix.dirname(place), inode.target));
}
const change = (given: PathLike, syscall: string, what: (inode: Inode) => void) =>
  what(disk().find(plainPath(given, syscall), syscall));
const seconds = (time: number | string | Date) =>
  time instanceof Date ? time.getTime() : Number(time) * 1000;

/** Each by its name without "Sync". */
export const calls = {
  access(given: PathLike): void {
    disk().find(plainPath(given, 'access'), 'access');
  },
  appendFile: (target: PathLike | number, data: Data, options?: Options) =>
    writeWhole(target, data, options, 'a'),
  chmod: (given: PathLike, mode: number) =>
    change(given, 'chmod', (inode) => {
      inode.mode = mode;
    }),
  chown: (given: PathLike) => change(given, 'chown', () => {}),
  close: files.closeSync,
  copyFile: copy,
  cp: copyDeep,
  fchmod(descriptor: number, mode: number): void {
    files.fileOf(descriptor, 'fchmod').inode.mode = mode;
  },
  fchown: (descriptor: number) => void files.fileOf(descriptor, 'fchown'),
  fstat: files.fstatSync,
  ftruncate: files.ftruncateSync,
  futimes: (descriptor: number) => void files.fileOf(descriptor, 'futimes'),
  link,
  lstat: (given: PathLike, options?: StatOptions) => stat(given, options, false),
  mkdir,
  mkdtemp(prefix: string): string {
    const letters = Array.from({ length: 6 }, () => Math.floor(Math.random() * 36).toString(36));
    const place = plainPath(prefix + letters.join(''), 'mkdtemp');
    mkdir(place);
    return place;
  },
  open: files.openSync,
  opendir: (given: PathLike, options?: Listing) =>
    new Dir(String(given), readdir(given, { ...options, withFileTypes: true }) as Dirent[]),
  readFile,
  readdir,
  readlink,
  realpath,
  rename,
  rm,
  rmdir,
  stat: (given: PathLike, options?: StatOptions) => stat(given, options, true),
  statfs: () => ({
    type: 61267,
    bsize: 4096,
    blocks: 1e7,
    bfree: 5e6,
    bavail: 5e6,
    files: 1e6,
    ffree: 9e5,
  }),
  symlink(target: unknown, given: PathLike): void {
    disk().make(plainPath(given, 'symlink'), 'link', now()).target = String(target);
  },
  truncate(given: PathLike, size = 0): void {
    const descriptor = files.openSync(given, 'r+');
    files.ftruncateSync(descriptor, size);
    files.closeSync(descriptor);
  },
  unlink(given: PathLike): void {
    const place = plainPath(given, 'unlink');
    if (disk().find(place, 'unlink', false).kind === 'directory')
      throw fileError('EISDIR', 'unlink', place);
    disk().remove(place, 'unlink');
  },
  utimes: (given: PathLike, _accessed: unknown, changed: number | string | Date) =>
    change(given, 'utime', (inode) => {
      inode.changed = seconds(changed);
    }),
  writeFile: (target: PathLike | number, data: Data, options?: Options) =>
    writeWhole(target, data, options, 'w'),
};
