/**
 * node:fs on the simulated disk. It has every member of the real module, because some packages copy
 * or patch all of them when they load.
 */
import fs from 'node:fs';
import { promisify } from 'node:util';
import { overlay } from '../overlay.ts';
import { quietRefusal } from '../refusal.ts';
import { SimulatedBlob } from '../web/blob.ts';
import { expectFunction, expectType } from '../wrong-argument.ts';
import { pathOf, timeOf, type Options } from './arguments.ts';
import { attributeCalls, exists } from './attribute-calls.ts';
import { contentCalls, wholeFileWriter } from './content-calls.ts';
import { copyCalls } from './copy-calls.ts';
import { Dir, opendir } from './dir.ts';
import { nodeError } from './errors.ts';
import { FileHandle, readArguments } from './handle.ts';
import { nameCalls, nativeRealpath } from './name-calls.ts';
import { Dirent, Stats } from './stats.ts';
import { runLater, synchronous, withCallback, withPromise, type Call } from './steps.ts';
import { ReadStream, useForStreams, WriteStream } from './streams.ts';
import { unwatchFile, watchFile } from './watch-file.ts';
import { watch, watchChanges } from './watch.ts';

type Work = (...given: unknown[]) => unknown;

/** Adds the option `throwIfNoEntry`, which `lstat` has only in its synchronous form. */
const orUndefined = (call: Call): Call =>
  function* (path, options) {
    try {
      return yield* call(path, options);
    } catch (error) {
      const isMissing = ['ENOENT', 'ENOTDIR'].includes((error as { code: string }).code);
      if (isMissing && (options as Options | undefined)?.['throwIfNoEntry'] === false) return;
      throw error;
    }
  };

const stat = orUndefined(attributeCalls.stat);
const calls = { ...contentCalls, ...nameCalls, ...attributeCalls, ...copyCalls, opendir, stat };

/** Copies Node's members. Each function throws "not simulated" unless it is replaced below. */
function refusing(real: object, prefix: string): Record<string, unknown> {
  const members = Object.entries(real).map(([name, value]: [string, unknown]) => {
    // Not an arrow function, because some members are classes.
    function refuse(): never {
      throw quietRefusal(`${prefix}.${name} is not simulated`);
    }
    return [name, typeof value === 'function' ? refuse : value];
  });
  return Object.fromEntries(members) as Record<string, unknown>;
}

const named = (name: string, work: Work): Work =>
  Object.defineProperty(work, 'name', { value: name });

const common = refusing(fs, 'fs');
export const fsPromises: Record<string, unknown> = refusing(fs.promises, 'fs.promises');

for (const [name, call] of Object.entries(calls) as [string, Call][]) {
  common[`${name}Sync`] = named(`${name}Sync`, synchronous(call));
  common[name] = named(name, withCallback(name, call));
  if (name in fsPromises) fsPromises[name] = named(name, withPromise(name, call));
}

/** The promise forms take no descriptors. */
const byPath = (call: Call): Call =>
  function* (path, ...rest) {
    return yield* call(pathOf(path), ...rest);
  };
const orHandle =
  (name: string, call: Call): Work =>
  (target, ...rest) =>
    target instanceof FileHandle
      ? withPromise(name, call)(target.fd, ...rest)
      : withPromise(name, byPath(call))(target, ...rest);

Object.assign(fsPromises, {
  open: withPromise('open', function* (path, flags, mode) {
    return new FileHandle(yield* calls.open(path, flags, mode));
  }),
  // Node implements it only on macOS.
  lchmod: () =>
    Promise.reject(
      nodeError('ERR_METHOD_NOT_IMPLEMENTED', 'The lchmod() method is not implemented'),
    ),
  realpath: withPromise('realpath', nativeRealpath),
  watch: watchChanges,
  readFile: orHandle('readFile', calls.readFile),
  writeFile: orHandle('writeFile', wholeFileWriter('w', true)),
  appendFile: orHandle('appendFile', wholeFileWriter('a', true)),
});

/**
 * These functions pass a count and the buffer to their callback. Promisified, they return an
 * object.
 */
function counting(name: 'read' | 'readv' | 'write' | 'writev', count: string): Work {
  const call = withCallback(name, calls[name]);
  const argumentsOf = (rest: unknown[]) => (name === 'read' ? readArguments(rest) : rest);
  const work: Work = (descriptor, ...rest) => {
    const callback = rest.at(-1) as Work;
    if (typeof callback !== 'function') return call(descriptor, ...rest);
    const given = argumentsOf(rest.slice(0, -1));
    const done: Work = (error, bytes = 0) => callback(error, bytes, given[0]);
    return call(descriptor, ...given, done);
  };
  const promised = async (descriptor: unknown, ...rest: unknown[]) => {
    const given = argumentsOf(rest);
    const bytes = await withPromise(name, calls[name])(descriptor, ...given);
    return { [count]: bytes, [name === 'readv' ? 'buffers' : 'buffer']: given[0] };
  };
  return Object.assign(named(name, work), { [promisify.custom]: named(name, promised) });
}

function existsLater(path: unknown, callback: unknown): void {
  const done = callback as Work;
  expectFunction('cb', callback);
  runLater('exists', path, exists(path), (_error, isThere) => done(isThere));
}

function rethrow(error: unknown): void {
  if (error !== null) throw error;
}

export const fsModule: Record<string, unknown> = Object.assign(common, {
  Dir,
  Dirent,
  FileReadStream: ReadStream,
  FileWriteStream: WriteStream,
  ReadStream,
  Stats,
  WriteStream,
  close: (descriptor: unknown, callback: unknown = rethrow) =>
    withCallback('close', calls.close)(descriptor, callback),
  createReadStream: (path: unknown, options?: unknown) => new ReadStream(path, options),
  createWriteStream: (path: unknown, options?: unknown) => new WriteStream(path, options),
  exists: Object.assign(existsLater, {
    [promisify.custom]: named('exists', withPromise('exists', exists)),
  }),
  existsSync: synchronous(exists),
  lstatSync: synchronous(orUndefined(calls.lstat)),
  openAsBlob(path: unknown, options: Options = {}) {
    expectType('options', 'object', options);
    const bytes = synchronous(calls.readFile)(pathOf(path)) as Buffer;
    return Promise.resolve(new SimulatedBlob([bytes], options as object));
  },
  promises: fsPromises,
  _toUnixTimestamp: (time: unknown) => timeOf(time) / 1000,
  read: counting('read', 'bytesRead'),
  readv: counting('readv', 'bytesRead'),
  unwatchFile,
  watch,
  watchFile,
  write: counting('write', 'bytesWritten'),
  writev: counting('writev', 'bytesWritten'),
});
Object.assign(common['realpath'] as Work, { native: withCallback('realpath', nativeRealpath) });
Object.assign(common['realpathSync'] as Work, { native: synchronous(nativeRealpath) });
// Streams call the functions that the program has patched.
useForStreams(overlay(fsModule));
