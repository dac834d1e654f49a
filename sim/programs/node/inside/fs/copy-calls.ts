/** `copyFile` and `cp`. */
import { constants } from 'node:fs';
import { posix } from 'node:path';
import { updateInode, type Inode } from '../../../machine/disk/disk.ts';
import { running } from '../../runtime.ts';
import { coded, expectFunction, expectType } from '../wrong-argument.ts';
import { boolean, flagsOf, integer, pathOf, smallModeOf, type Options } from './arguments.ts';
import { fileError, systemError, withBothPaths } from './errors.ts';
import * as files from './files.ts';
import { makeDirectories, makeLink, unlink } from './name-calls.ts';
import type { Steps } from './steps.ts';
import { find, locate, lookUp, namesIn } from './tree.ts';

/** The target is truncated first, so a kill can leave it empty. */
function* copyFile(from: unknown, to: unknown, given?: unknown): Steps {
  const [source, target] = [pathOf(from, 'src'), pathOf(to, 'dest')];
  const mode = smallModeOf(given);
  const open: number[] = [];
  const step = (work: () => void) =>
    withBothPaths(source, target, () => {
      try {
        work();
      } catch (error) {
        for (const descriptor of open.splice(0)) files.close(descriptor);
        const { code } = error as { readonly code?: string };
        throw code === undefined ? error : fileError(code, 'copyfile');
      }
    });
  yield 'open';
  step(() => {
    const { inode } = find(source, 'copyfile');
    const { inode: existing } = locate(target, 'copyfile');
    if (inode.kind === 'directory') throw fileError('EISDIR', 'copyfile');
    if ((mode & constants.COPYFILE_FICLONE_FORCE) !== 0) throw fileError('ENOTSUP', 'copyfile');
    const isExclusive = (mode & constants.COPYFILE_EXCL) !== 0;
    if (!isExclusive && existing?.number === inode.number) return;
    open.push(files.open(source, 0, 0));
    open.push(files.open(target, flagsOf(isExclusive ? 'wx' : 'w', 'w'), inode.mode));
    updateInode(running().disk, find(target, 'copyfile').inode.number, { mode: inode.mode });
  });
  const [input, output] = open;
  if (input === undefined || output === undefined) return;
  yield 'write';
  step(() => files.write(output, { bytes: files.readRest(input), position: null }));
  for (const descriptor of open) files.close(descriptor);
}

function copyOptions(given: unknown = {}) {
  expectType('options', 'object', given);
  const all = given as Options;
  const flag = (name: string, usual = false) => boolean(all[name], `options.${name}`, usual);
  const { filter = () => true } = all;
  expectFunction('options.filter', filter);
  const options = {
    dereference: flag('dereference'),
    errorOnExist: flag('errorOnExist'),
    force: flag('force', true),
    preserveTimestamps: flag('preserveTimestamps'),
    recursive: flag('recursive'),
    verbatimSymlinks: flag('verbatimSymlinks'),
    mode: integer(all['mode'] ?? 0, 'mode', 0, 7),
    filter: filter as (source: string, target: string) => unknown,
  };
  if (!options.dereference || !options.verbatimSymlinks) return options;
  const message = 'Option "dereference" cannot be used in combination with "verbatimSymlinks"';
  throw Object.assign(new TypeError(message), { code: 'ERR_INCOMPATIBLE_OPTION_PAIR' });
}

type CopyOptions = ReturnType<typeof copyOptions>;

/** By the end of Node's error code: the summary, and the code of the system call. */
const FAILURES = {
  EISDIR: ['Path is a directory', 'EISDIR'],
  CP_EINVAL: ['Invalid src or dest', 'EINVAL'],
  CP_EEXIST: ['Target already exists', 'EEXIST'],
  CP_DIR_TO_NON_DIR: ['Cannot overwrite non-directory with directory', 'EISDIR'],
  CP_NON_DIR_TO_DIR: ['Cannot overwrite directory with non-directory', 'ENOTDIR'],
  CP_SYMLINK_TO_SUBDIRECTORY: ['Cannot overwrite symlink in subdirectory of self', 'EINVAL'],
} as const;

function copyError(kind: keyof typeof FAILURES, message: string, path: string): Error {
  const [summary, code] = FAILURES[kind];
  return systemError(`ERR_FS_${kind}`, summary, { code, message, syscall: 'cp', path });
}

const isWithin = (outer: string, inner: string) =>
  `${posix.resolve(inner)}/`.startsWith(`${posix.resolve(outer)}/`);

function checkPair(source: string, target: string, from: Inode, to: Inode | null): void {
  const isDirectory = from.kind === 'directory';
  if (to?.number === from.number) {
    throw copyError('CP_EINVAL', 'src and dest cannot be the same', target);
  }
  if (to !== null && isDirectory && to.kind !== 'directory') {
    const message = `cannot overwrite non-directory ${target} with directory ${source}`;
    throw copyError('CP_DIR_TO_NON_DIR', message, target);
  }
  if (to?.kind === 'directory' && !isDirectory) {
    const message = `cannot overwrite directory ${target} with non-directory ${source}`;
    throw copyError('CP_NON_DIR_TO_DIR', message, target);
  }
  if (!isDirectory) return;
  // A symbolic link above the target may lead back into the source.
  for (let above = posix.resolve(target); above !== '/';) {
    above = posix.dirname(above);
    if (lookUp(above)?.number !== from.number) continue;
    const message = `cannot copy ${source} to a subdirectory of self ${target}`;
    throw copyError('CP_EINVAL', message, target);
  }
}

/** Removes the link at `target`, unless one of the two links points into the other's directory. */
function replaceLink(from: string, target: string, existing: Inode): void {
  const to = posix.resolve(posix.dirname(target), existing.target);
  if (lookUp(from)?.kind === 'directory' && isWithin(from, to)) {
    throw copyError('CP_EINVAL', `cannot copy ${from} to a subdirectory of self ${to}`, target);
  }
  if (lookUp(to)?.kind === 'directory' && isWithin(to, from)) {
    throw copyError('CP_SYMLINK_TO_SUBDIRECTORY', `cannot overwrite ${to} with ${from}`, target);
  }
  unlink(target);
}

function* copyTree(source: string, target: string, options: CopyOptions): Steps {
  const isWanted = yield { call: () => options.filter(source, target) };
  // The asynchronous forms have awaited the result.
  if (isWanted instanceof Promise) {
    const text = 'Expected boolean to be returned from the "filter" function';
    throw coded('ERR_INVALID_RETURN_VALUE', `${text} but got an instance of Promise.`, TypeError);
  }
  if (!isWanted) return;
  yield 'lstat';
  const { inode } = find(source, options.dereference ? 'stat' : 'lstat', options.dereference);
  const existing = lookUp(target, options.dereference);
  checkPair(source, target, inode, existing);
  makeDirectories(posix.dirname(target), 0o777);
  if (inode.kind === 'directory') {
    if (!options.recursive) {
      throw copyError('EISDIR', `${source} is a directory (not copied)`, source);
    }
    makeDirectories(target, inode.mode);
    for (const name of namesIn(inode)) {
      yield* copyTree(posix.join(source, name), posix.join(target, name), options);
    }
  } else if (inode.kind === 'link') {
    const resolved = posix.resolve(posix.dirname(source), inode.target);
    if (existing?.kind === 'link') replaceLink(resolved, target, existing);
    makeLink(options.verbatimSymlinks ? inode.target : resolved, target);
  } else if (existing === null || options.force) {
    if (existing !== null) unlink(target);
    yield* copyFile(source, target, options.mode);
    const times = { accessed: inode.accessed, modified: inode.modified };
    if (options.preserveTimestamps) {
      updateInode(running().disk, find(target, 'utime').inode.number, times);
    }
  } else if (options.errorOnExist) {
    throw copyError('CP_EEXIST', `${target} already exists`, target);
  }
}

/** Keyed by function name, without the "Sync" suffix. */
export const copyCalls = {
  copyFile,
  *cp(from: unknown, to: unknown, given: unknown): Steps {
    const options = copyOptions(given);
    yield* copyTree(pathOf(from, 'src'), pathOf(to, 'dest'), options);
  },
};
