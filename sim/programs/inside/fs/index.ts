/**
 * node:fs on the simulated disk, with every name that Node's own has: packages copy or change all
 * of it when they are loaded.
 */
import fs from 'node:fs';
import { promisify } from 'node:util';
import { quietRefusal } from '../refusal.ts';
import { setImmediate } from '../timers.ts';
import { calls } from './calls.ts';
import * as files from './files.ts';
import { FileHandle } from './handle.ts';
import { Dir, Dirent, Stats } from './stats.ts';
import { ReadStream, WriteStream } from './streams.ts';
import { disk, plainPath, type PathLike } from './tree.ts';

type Work = (...given: unknown[]) => unknown;
type Callback = (error: unknown, ...values: unknown[]) => void;

/** The same with a callback, which comes when the present turn of the program has settled. */
function withCallback(work: Work): Work {
  return (...given) => {
    const callback = given.pop() as Callback;
    if (typeof callback !== 'function') {
      const error = new TypeError('The "cb" argument must be of type function.');
      throw Object.assign(error, { code: 'ERR_INVALID_ARG_TYPE' });
    }
    let value: unknown;
    try {
      value = work(...given);
    } catch (error) {
      setImmediate(() => callback(error));
      return;
    }
    setImmediate(() => callback(null, value));
  };
}
const withPromise = (work: Work): Work => {
  return (...given) =>
    new Promise((resolve) => setImmediate(() => resolve(null))).then(() => work(...given));
};

/** read and write answer with a count and the buffer; promisified, with both by their names. */
function counting(work: Work, name: string): Work {
  const call: Work = (descriptor, buffer, ...rest) => {
    const callback = rest.pop() as Callback;
    const done: Callback = (error, count) => callback(error, count, buffer);
    withCallback(work)(descriptor, buffer, ...rest, done);
  };
  const both = withPromise((...given) => ({ [name]: work(...given), buffer: given[1] }));
  return Object.assign(call, { [promisify.custom]: both });
}
const writevSync = (descriptor: number, all: readonly Buffer[], position?: number) =>
  files.writeSync(descriptor, Buffer.concat(all), { position });

function existsSync(given: unknown): boolean {
  try {
    return disk().exists(plainPath(given as PathLike));
  } catch {
    return false;
  }
}
const exists = (given: PathLike, callback: (there: boolean) => void) =>
  void setImmediate(() => callback(existsSync(given)));

const refuse = (name: string) => () => {
  throw quietRefusal(`fs.${name} is not simulated`);
};

const module_: Record<string, unknown> = {};
/** Names that nobody has simulated say so when they are called. */
for (const name of Object.keys(fs)) {
  const real = (fs as unknown as Record<string, unknown>)[name];
  if (name !== 'promises') module_[name] = typeof real === 'function' ? refuse(name) : real;
}
export const fsPromises: Record<string, unknown> = {
  constants: fs.constants,
  open: (...given: [PathLike]) => withPromise(() => new FileHandle(files.openSync(...given)))(),
  watch: refuse('promises.watch'),
};
for (const [name, call] of Object.entries(calls) as [string, Work][]) {
  module_[`${name}Sync`] = call;
  module_[name] = withCallback(call);
  if (!(name in fsPromises) && !name.startsWith('f') && name !== 'close') {
    fsPromises[name] = withPromise(call);
  }
}

export const fsModule = Object.assign(module_, {
  Dir,
  Dirent,
  FileReadStream: ReadStream,
  FileWriteStream: WriteStream,
  ReadStream,
  Stats,
  WriteStream,
  createReadStream: (...given: [PathLike]) => new ReadStream(...given),
  createWriteStream: (...given: [PathLike]) => new WriteStream(...given),
  exists: Object.assign(exists, { [promisify.custom]: withPromise(existsSync) }),
  existsSync,
  fdatasync: files.sync,
  fdatasyncSync: files.syncNow,
  fsync: files.sync,
  fsyncSync: files.syncNow,
  promises: fsPromises,
  read: counting(files.readSync as Work, 'bytesRead'),
  readSync: files.readSync,
  realpath: Object.assign(withCallback(calls.realpath as Work), {
    native: withCallback(calls.realpath as Work),
  }),
  realpathSync: Object.assign(calls.realpath, { native: calls.realpath }),
  unwatchFile() {},
  watchFile() {},
  write: counting(files.writeSync as Work, 'bytesWritten'),
  writeSync: files.writeSync,
  writev: counting(writevSync as Work, 'bytesWritten'),
  writevSync,
});
