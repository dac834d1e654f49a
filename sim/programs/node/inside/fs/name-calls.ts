/** The functions of `fs` that create, list, move and remove directory entries. */
import { posix } from 'node:path';
import type { Inode } from '../../../machine/disk/disk.ts';
import { running } from '../../runtime.ts';
import { expectType, wrongValue } from '../wrong-argument.ts';
import { boolean, encoded, integer, modeOf, optionsOf, pathOf, type Options } from './arguments.ts';
import { fileError, systemError, warnOnce, withBothPaths } from './errors.ts';
import { Dirent, direntTypes } from './stats.ts';
import type { Steps } from './steps.ts';
import { reach } from './failpoints.ts';
import { childOf, create, expectSpace, find, locate, lookUp, namesIn } from './tree.ts';
import { remove, rename, withUmask, type Place } from './tree.ts';

/** Finds the location for a new entry. Throws if the path exists. */
function vacant(path: string, syscall: string): Place {
  const place = locate(path.replace(/(?<=[^/])\/+$/, ''), syscall, false);
  if (place.inode !== null) throw fileError('EEXIST', syscall, path);
  expectSpace(syscall, !syscall.endsWith('link'), path);
  reach('create', place.path, syscall);
  return place;
}

function makeDirectory(path: string, mode: number, syscall = 'mkdir'): void {
  create(vacant(path, syscall), 'directory', { mode: withUmask(mode) });
}

/** Returns the first directory that it had to create. */
export function makeDirectories(path: string, mode: number): string | undefined {
  const missing: string[] = [];
  let existing = path;
  for (; existing !== '' && lookUp(existing, false) === null; existing = posix.dirname(existing)) {
    missing.unshift(existing);
  }
  const kind = lookUp(existing)?.kind;
  if (kind !== 'directory') {
    // A dangling or circular symbolic link: `find` throws the right error.
    if (kind === undefined) find(path, 'mkdir');
    throw fileError(existing === path ? 'EEXIST' : 'ENOTDIR', 'mkdir', path);
  }
  for (const one of missing) if (lookUp(one) === null) makeDirectory(one, mode);
  return missing[0];
}

export function makeLink(target: string, path: string): void {
  withBothPaths(target, path, () => {
    if (target === '') throw fileError('ENOENT', 'symlink');
    create(vacant(path, 'symlink'), 'link', { target });
  });
}

export function unlink(path: string): void {
  const place = find(path, 'unlink', false);
  if (place.inode.kind === 'directory') throw fileError('EISDIR', 'unlink', path);
  reach('remove', place.path, 'unlink');
  remove(place);
}

function removeDirectory(path: string): void {
  const place = find(path, 'rmdir', false);
  if (place.inode.kind !== 'directory') throw fileError('ENOTDIR', 'rmdir', path);
  if (/(?:^|\/)\.\/*$/.test(path)) throw fileError('EINVAL', 'rmdir', path);
  if (place.path === '/') throw fileError('EBUSY', 'rmdir', path);
  if (namesIn(place.inode).length > 0) throw fileError('ENOTEMPTY', 'rmdir', path);
  reach('remove', place.path, 'rmdir');
  remove(place);
}

/** One system call for each entry. Like Node, it ignores an entry that is already gone. */
function* removeTree(path: string): Steps {
  const inode = lookUp(path, false);
  const isDirectory = inode?.kind === 'directory';
  for (const name of isDirectory ? namesIn(inode) : []) yield* removeTree(`${path}/${name}`);
  yield isDirectory ? 'rmdir' : 'unlink';
  if (lookUp(path, false) !== null) (isDirectory ? removeDirectory : unlink)(path);
}

/** Retries apply to errors that this disk never raises, so their options are only validated. */
function removalOptions(given: unknown = {}): { recursive: boolean; force: boolean } {
  expectType('options', 'object', given);
  const all: Options = { recursive: false, force: false, ...(given as Options) };
  const { recursive, force, maxRetries = 0, retryDelay = 0 } = all;
  expectType('options.recursive', 'boolean', recursive);
  expectType('options.force', 'boolean', force);
  integer(maxRetries, 'options.maxRetries', 0, 2 ** 32 - 1);
  integer(retryDelay, 'options.retryDelay', 0, 2 ** 31 - 1);
  return { recursive: recursive === true, force: force === true };
}

/** `realpath.native` and the promise form, which make a single system call. */
export function* nativeRealpath(given: unknown, how: unknown): Steps<string | Buffer> {
  const [options, path] = [optionsOf(how), pathOf(given)];
  yield 'lstat';
  return encoded(find(path, 'realpath').path, options);
}

function move(source: string, target: string): void {
  const fail = (code: string) => fileError(code, 'rename');
  const [from, to] = [locate(source, 'rename', false), locate(target, 'rename', false)];
  const { inode } = from;
  if (inode === null) throw fail('ENOENT');
  // Renaming between two hard links to the same file does nothing.
  if (to.inode?.number === inode.number) return;
  if (from.path === '/') throw fail('EBUSY');
  if (to.path.startsWith(`${from.path}/`)) throw fail('EINVAL');
  if (from.path.startsWith(`${to.path}/`)) throw fail('ENOTEMPTY');
  if (to.inode?.kind === 'directory') {
    if (inode.kind !== 'directory') throw fail('EISDIR');
    if (namesIn(to.inode).length > 0) throw fail('ENOTEMPTY');
  } else if (to.inode !== null && inode.kind === 'directory') throw fail('ENOTDIR');
  reach('rename', from.path);
  rename(`rename of ${from.path} to ${to.path}`, [to, inode.number], [from, 0]);
}

/** Lists a directory breadth-first. Each entry comes with its path relative to that directory. */
export function list(path: string, syscall: string, options: Options): [string, Dirent][] {
  const { inode: top } = find(path, syscall);
  if (top.kind !== 'directory') throw fileError('ENOTDIR', syscall, path);
  const found: [string, Dirent][] = [];
  const directories: [string, Inode][] = [['', top]];
  for (const [prefix, directory] of directories) {
    const parent = prefix === '' ? path : posix.join(path, prefix.slice(0, -1));
    for (const name of namesIn(directory)) {
      const inode = childOf(directory.number, name);
      if (inode === null) continue;
      found.push([
        prefix + name,
        new Dirent(encoded(name, options), direntTypes[inode.kind], parent),
      ]);
      if (options['recursive'] !== true) continue;
      // Node follows symbolic links only when it lists names.
      const follows = inode.kind === 'link' && syscall === 'scandir' && !options['withFileTypes'];
      const below = follows ? lookUp(`${parent}/${name}`) : inode;
      if (below?.kind === 'directory') directories.push([`${prefix}${name}/`, below]);
    }
  }
  return found;
}

const LETTERS = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789';

/** Keyed by function name, without the "Sync" suffix. */
export const nameCalls = {
  *mkdir(given: unknown, how: unknown): Steps<string | undefined> {
    const path = pathOf(given);
    const options = (typeof how === 'object' ? (how ?? {}) : { mode: how }) as Options;
    const isRecursive = boolean(options['recursive'], 'options.recursive');
    const mode = modeOf(options['mode'], 0o777);
    yield 'mkdir';
    if (isRecursive) return makeDirectories(path, mode);
    makeDirectory(path, mode);
    return undefined;
  },
  *mkdtemp(prefix: unknown, given: unknown): Steps<string | Buffer> {
    const [start, options] = [pathOf(prefix, 'prefix'), optionsOf(given)];
    if (start.endsWith('X')) {
      const text = 'mkdtemp() templates ending with X are not portable.';
      warnOnce(`${text} For details see: https://nodejs.org/api/fs.html`);
    }
    yield 'mkdtemp';
    const letters = Array.from({ length: 6 }, () => LETTERS[running().random32() % LETTERS.length]);
    const path = start + letters.join('');
    makeDirectory(path, 0o700, 'mkdtemp');
    return encoded(path, options);
  },
  *readdir(given: unknown, how: unknown): Steps<unknown[]> {
    const [options, path] = [optionsOf(how), pathOf(given)];
    boolean(options['recursive'] ?? false, 'options.recursive');
    yield 'scandir';
    return list(path, 'scandir', options).map(([name, entry]) =>
      options['withFileTypes'] ? entry : encoded(name, options),
    );
  },
  *rename(from: unknown, to: unknown): Steps {
    const [source, target] = [pathOf(from, 'oldPath'), pathOf(to, 'newPath')];
    yield 'rename';
    withBothPaths(source, target, () => move(source, target));
  },
  *link(from: unknown, to: unknown): Steps {
    const [source, target] = [pathOf(from, 'existingPath'), pathOf(to, 'newPath')];
    yield 'link';
    withBothPaths(source, target, () => {
      const { inode } = find(source, 'link', false);
      const place = vacant(target, 'link');
      if (inode.kind === 'directory') throw fileError('EPERM', 'link');
      rename(`creation of the link ${place.path}`, [place, inode.number]);
    });
  },
  *symlink(to: unknown, given: unknown, type: unknown): Steps {
    const [target, path] = [pathOf(to, 'target'), pathOf(given)];
    if (![undefined, null, 'dir', 'file', 'junction'].includes(type as string)) {
      throw wrongValue('type', type, "must be one of: 'dir', 'file', 'junction', null, undefined");
    }
    yield 'symlink';
    makeLink(target, path);
  },
  *readlink(given: unknown, how: unknown): Steps<string | Buffer> {
    const [options, path] = [optionsOf(how), pathOf(given)];
    yield 'readlink';
    const { inode } = find(path, 'readlink', false);
    if (inode.kind !== 'link') throw fileError('EINVAL', 'readlink', path);
    return encoded(inode.target, options);
  },
  *realpath(given: unknown, how: unknown): Steps<string | Buffer> {
    const [options, path] = [optionsOf(how), pathOf(given)];
    yield 'lstat';
    // The error names the first part of the path that is missing.
    let reached = posix.resolve(path);
    while (lookUp(posix.dirname(reached)) === null) reached = posix.dirname(reached);
    return encoded(find(reached, lookUp(reached, false) === null ? 'lstat' : 'stat').path, options);
  },
  *unlink(given: unknown): Steps {
    const path = pathOf(given);
    yield 'unlink';
    unlink(path);
  },
  *rmdir(given: unknown, how: unknown): Steps {
    const path = pathOf(given);
    const { recursive } = Object(how) as Options;
    if (recursive !== undefined) {
      throw wrongValue('options.recursive', recursive, 'is no longer supported');
    }
    if (how !== undefined) expectType('options', 'object', how);
    yield 'rmdir';
    removeDirectory(path);
  },
  *rm(given: unknown, how: unknown): Steps {
    const [path, { recursive, force }] = [pathOf(given), removalOptions(how)];
    yield 'lstat';
    if (force && lookUp(path, false) === null) return;
    if (find(path, 'lstat', false).inode.kind === 'directory' && !recursive) {
      const info = { code: 'EISDIR', message: 'is a directory', syscall: 'rm', path };
      throw systemError('ERR_FS_EISDIR', 'Path is a directory', info);
    }
    yield* removeTree(path);
  },
};
