/** The functions of `fs` that read and set the attributes of a file. */
import { constants } from 'node:fs';
import { record, updateInode, type Inode } from '../../../machine/disk/disk.ts';
import { running } from '../../runtime.ts';
import {
  descriptorOf,
  integer,
  smallModeOf,
  modeOf,
  pathOf,
  timeOf,
  type Options,
} from './arguments.ts';
import { deviceInode, devices } from './devices.ts';
import { fileError } from './errors.ts';
import { inodeBehind, pathBehind } from './files.ts';
import { statsOf } from './stats.ts';
import type { Steps } from './steps.ts';
import { find, lookUp, now } from './tree.ts';
import { reportChange } from './watchers.ts';

/** Validates a path or descriptor now, and returns a function that finds its inode later. */
type Finder = (given: unknown, syscall: string) => () => { inode: Inode; path: string };

const byPath =
  (follow: boolean): Finder =>
  (given, syscall) => {
    const path = pathOf(given);
    return () => (devices.has(path) ? { inode: deviceInode(), path } : find(path, syscall, follow));
  };
const byDescriptor: Finder = (given, syscall) => {
  const descriptor = descriptorOf(given);
  return () => ({ inode: inodeBehind(descriptor, syscall), path: pathBehind(descriptor) });
};

function reader(syscall: string, finder: Finder) {
  return function* (given: unknown, options: unknown): Steps<object> {
    const found = finder(given, syscall);
    yield syscall;
    return statsOf(found().inode, (options as Options | undefined)?.['bigint'] === true);
  };
}

function setter(syscall: string, finder: Finder, fieldsOf: (...given: unknown[]) => object) {
  return function* (given: unknown, ...rest: unknown[]): Steps {
    const [fields, found] = [fieldsOf(...rest), finder(given, syscall)];
    yield syscall;
    const { disk } = running();
    const { inode, path } = found();
    // A device keeps its attributes.
    if (inode.number === 0) return;
    reportChange('change', path);
    updateInode(disk, inode.number, { ...fields, changed: now() });
    record(disk, JSON.stringify(fields));
  };
}

const mode = (given: unknown) => ({ mode: modeOf(given) });
const times = (accessed: unknown, modified: unknown) => ({
  accessed: timeOf(accessed),
  modified: timeOf(modified),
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
    const [found, bits] = [byPath(true)(given, 'access'), smallModeOf(wanted)];
    yield 'access';
    const { inode } = found();
    if ((bits & constants.X_OK) !== 0 && inode.kind === 'file' && (inode.mode & 0o111) === 0) {
      throw fileError('EACCES', 'access', pathOf(given));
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
    const path = pathOf(given);
    return devices.has(path) || lookUp(path) !== null;
  } catch (error) {
    if (error instanceof TypeError) return false;
    throw error;
  }
}
