/** The functions of `fs` that read and set the attributes of a file. */
import { constants } from 'node:fs';
import { record, updateInode, type Inode } from '../../disk/disk.ts';
import { running } from '../../runtime.ts';
import { descriptorOf, integer, modeOf, pathOf, timeOf, type Options } from './arguments.ts';
import { fileError } from './errors.ts';
import { inodeBehind } from './files.ts';
import { statsOf } from './stats.ts';
import type { Steps } from './steps.ts';
import { find, lookUp, now } from './tree.ts';

/** Validates a path or descriptor now, and returns a function that finds its inode later. */
type Finder = (given: unknown, syscall: string) => () => Inode;

const byPath =
  (follow: boolean): Finder =>
  (given, syscall) => {
    const path = pathOf(given);
    return () => find(path, syscall, follow).inode;
  };
const byDescriptor: Finder = (given, syscall) => {
  const descriptor = descriptorOf(given);
  return () => inodeBehind(descriptor, syscall);
};

function reader(syscall: string, finder: Finder) {
  return function* (given: unknown, options: unknown): Steps<object> {
    const inode = finder(given, syscall);
    yield syscall;
    return statsOf(inode(), (options as Options | undefined)?.['bigint'] === true);
  };
}

function setter(syscall: string, finder: Finder, fieldsOf: (...given: unknown[]) => object) {
  return function* (given: unknown, ...rest: unknown[]): Steps {
    const [inode, fields] = [finder(given, syscall), fieldsOf(...rest)];
    yield syscall;
    const { disk } = running();
    const { number } = inode();
    updateInode(disk, number, { ...fields, changed: now() });
    record(disk, JSON.stringify(fields));
  };
}

const mode = (given: unknown) => ({ mode: modeOf(given) });
const times = (accessed: unknown, modified: unknown) => ({
  accessed: timeOf(accessed, 'atime'),
  modified: timeOf(modified, 'mtime'),
});
/** -1 leaves an id unchanged. */
const owner = (uid: unknown, gid: unknown) => ({
  ...(integer(uid, 'uid', -1, 2 ** 32 - 1) >= 0 && { uid }),
  ...(integer(gid, 'gid', -1, 2 ** 32 - 1) >= 0 && { gid }),
});

/** Keyed by function name, without the "Sync" suffix. */
export const attributeCalls = {
  stat: reader('stat', byPath(true)),
  lstat: reader('lstat', byPath(false)),
  fstat: reader('fstat', byDescriptor),
  chmod: setter('chmod', byPath(true), mode),
  fchmod: setter('fchmod', byDescriptor, mode),
  chown: setter('chown', byPath(true), owner),
  lchown: setter('lchown', byPath(false), owner),
  fchown: setter('fchown', byDescriptor, owner),
  utimes: setter('utime', byPath(true), times),
  lutimes: setter('lutime', byPath(false), times),
  futimes: setter('futime', byDescriptor, times),
  /** Programs run as root, so the only access denied is executing a file with no execute bit. */
  *access(given: unknown, wanted: unknown): Steps {
    const [path, bits] = [pathOf(given), integer(wanted ?? 0, 'mode', 0, 7)];
    yield 'access';
    const { inode } = find(path, 'access');
    if ((bits & constants.X_OK) !== 0 && inode.kind === 'file' && (inode.mode & 0o111) === 0) {
      throw fileError('EACCES', 'access', path);
    }
  },
  *statfs(given: unknown, options: unknown): Steps<object> {
    const path = pathOf(given);
    yield 'statfs';
    find(path, 'statfs');
    const free = running().diskError === 'ENOSPC' ? 0 : 5e6;
    const sizes = { bsize: 4096, blocks: 1e7, bfree: free, bavail: free, files: 1e6, ffree: 9e5 };
    const number = (options as Options | undefined)?.['bigint'] === true ? BigInt : Number;
    const fields = Object.entries({ type: 0xef53, ...sizes });
    return Object.fromEntries(fields.map(([name, value]) => [name, number(value)]));
  },
};

export function* exists(given: unknown): Steps<boolean> {
  yield 'access';
  try {
    return lookUp(pathOf(given)) !== null;
  } catch (error) {
    if (error instanceof TypeError) return false;
    throw error;
  }
}
