/** `copyFile` and `cp`. */
import { constants } from 'node:fs';
import { posix } from 'node:path';
import { updateInode, type Inode } from '../../disk/disk.ts';
import { running } from '../../runtime.ts';
import { expectFunction, wrongType } from '../wrong-argument.ts';
import { boolean, flagsOf, integer, pathOf, type Options } from './arguments.ts';
import { fileError, nodeError, withBothPaths } from './errors.ts';
import * as files from './files.ts';
import { makeDirectories, makeLink, unlink } from './name-calls.ts';
import type { Steps } from './steps.ts';
import { find, locate, lookUp, namesIn } from './tree.ts';

/** The target is truncated first, so a kill can leave it empty. */
function* copyFile(from: unknown, to: unknown, given?: unknown): Steps {
  const [source, target] = [pathOf(from, 'src'), pathOf(to, 'dest')];
  const mode = integer(given ?? 0, 'mode', 0, 7);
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
  if (typeof given !== 'object' || given === null) {
    throw wrongType('options', 'of type object', given);
  }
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

function checkPair(source: string, target: string, from: Inode, to: Inode | null): void {
  const fail = (code: string, message: string) =>
    nodeError(`ERR_FS_CP_${code}`, message, { syscall: 'cp', path: target });
  const isDirectory = from.kind === 'directory';
  if (to?.number === from.number) throw fail('EINVAL', 'src and dest cannot be the same');
  if (to !== null && isDirectory && to.kind !== 'directory') {
    throw fail('DIR_TO_NON_DIR', `cannot overwrite non-directory ${target} with ${source}`);
  }
  if (to?.kind === 'directory' && !isDirectory) {
    throw fail('NON_DIR_TO_DIR', `cannot overwrite directory ${target} with ${source}`);
  }
  if (isDirectory && posix.resolve(target).startsWith(`${posix.resolve(source)}/`)) {
    throw fail('EINVAL', `cannot copy ${source} to a subdirectory of self ${target}`);
  }
}

function* copyTree(source: string, target: string, options: CopyOptions): Steps {
  if (!(yield { call: () => options.filter(source, target) })) return;
  yield 'lstat';
  const { inode } = find(source, options.dereference ? 'stat' : 'lstat', options.dereference);
  const existing = lookUp(target, options.dereference);
  checkPair(source, target, inode, existing);
  makeDirectories(posix.dirname(target), 0o777);
  if (inode.kind === 'directory') {
    if (!options.recursive) {
      const message = `Path is a directory: cp returned EISDIR (${source} is a directory)`;
      throw nodeError('ERR_FS_EISDIR', message, { syscall: 'cp', path: source });
    }
    makeDirectories(target, inode.mode);
    for (const name of namesIn(inode)) {
      yield* copyTree(posix.join(source, name), posix.join(target, name), options);
    }
  } else if (inode.kind === 'link') {
    if (existing?.kind === 'link') unlink(target);
    const resolved = posix.resolve(posix.dirname(source), inode.target);
    makeLink(options.verbatimSymlinks ? inode.target : resolved, target);
  } else if (existing === null || options.force) {
    if (existing !== null) unlink(target);
    yield* copyFile(source, target, options.mode);
    const times = { accessed: inode.accessed, modified: inode.modified };
    if (options.preserveTimestamps) {
      updateInode(running().disk, find(target, 'utime').inode.number, times);
    }
  } else if (options.errorOnExist) {
    const more = { syscall: 'cp', path: target };
    throw nodeError('ERR_FS_CP_EEXIST', `${target} already exists`, more);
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
