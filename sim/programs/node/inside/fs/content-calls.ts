/** The functions of `fs` that open, read, write and sync files. */

import { boolean, buffersOf, dataOf, descriptorOf, flagsOf, integer, modeOf } from './arguments.ts';
import { optionsOf, pathOf, positionOf, readTransfer, writeTransfer } from './arguments.ts';
import type { Transfer } from './arguments.ts';
import { checkSignal } from './errors.ts';
import * as files from './files.ts';
import type { Steps } from './steps.ts';

/** `writeFile` of `fs/promises` writes this much at a time. */
const CHUNK = 512 * 1024;

/** Opens a path for `work` and closes it afterwards. A descriptor is used as it is. */
function* withFile<Result>(
  target: unknown,
  open: (path: string) => number,
  work: (descriptor: number) => Steps<Result>,
): Steps<Result> {
  if (Number.isInteger(target)) return yield* work(descriptorOf(target));
  const path = pathOf(target);
  yield 'open';
  const descriptor = open(path);
  try {
    return yield* work(descriptor);
  } finally {
    yield 'close';
    files.close(descriptor);
  }
}

function* writeBytes(descriptor: number, transfer: Transfer, signal?: AbortSignal): Steps<number> {
  yield 'write';
  checkSignal(signal);
  const count = files.write(descriptor, transfer);
  if (files.syncsEachWrite(descriptor)) yield { sync: descriptor, syscall: 'write' };
  return count;
}

/** `takesIterables` is set for `fs/promises`, which also accepts iterables as data. */
export function wholeFileWriter(usualFlag: 'w' | 'a', takesIterables: boolean) {
  return function* (target: unknown, data: unknown, given: unknown): Steps {
    const { encoding, flag, mode, flush, signal } = optionsOf(given);
    const [flags, bits] = [flagsOf(flag || null, usualFlag), modeOf(mode, 0o666)];
    const flushes = boolean(flush ?? false, 'options.flush');
    const iterator = takesIterables ? iteratorOf(data) : null;
    const whole = iterator === null ? dataOf(data, encoding) : null;
    const open = (path: string) => {
      checkSignal(signal);
      return files.open(path, flags, bits);
    };
    yield* withFile(target, open, function* (descriptor): Steps {
      if (signal !== undefined) yield { signal };
      function* writeAll(bytes: Buffer): Steps {
        for (let at = 0; at === 0 || at < bytes.length; at += CHUNK) {
          const transfer = { bytes: bytes.subarray(at, at + CHUNK), position: null };
          yield* writeBytes(descriptor, transfer, signal);
        }
      }
      if (iterator === null) yield* writeAll(whole as Buffer);
      else yield* forEach(iterator, (chunk) => writeAll(dataOf(chunk, encoding, 'chunk')));
      if (flushes) yield { sync: descriptor, syscall: 'fsync' };
    });
  };
}

type AnyIterator = Iterator<unknown> | AsyncIterator<unknown>;

function iteratorOf(data: unknown): AnyIterator | null {
  if (typeof data !== 'object' || data === null || ArrayBuffer.isView(data)) return null;
  const source = data as Partial<Iterable<unknown> & AsyncIterable<unknown>>;
  return source[Symbol.asyncIterator]?.() ?? source[Symbol.iterator]?.() ?? null;
}

function* forEach(iterator: AnyIterator, work: (item: unknown) => Steps): Steps {
  for (;;) {
    const next = (yield { call: () => iterator.next() }) as IteratorResult<unknown>;
    if (next.done === true) return;
    try {
      yield* work(next.value);
    } catch (error) {
      yield { call: () => iterator.return?.() };
      throw error;
    }
  }
}

const lengthOf = (given: unknown) => integer(given, 'len', Number.MIN_SAFE_INTEGER);

function* ftruncate(given: unknown, length: unknown = 0): Steps {
  const [size, descriptor] = [lengthOf(length), descriptorOf(given)];
  yield 'ftruncate';
  files.truncate(descriptor, Math.max(size, 0));
}

/** Keyed by function name, without the "Sync" suffix. */
export const contentCalls = {
  *open(given: unknown, flag: unknown, mode: unknown): Steps<number> {
    const [path, flags, bits] = [pathOf(given), flagsOf(flag, 'r'), modeOf(mode, 0o666)];
    yield 'open';
    return files.open(path, flags, bits);
  },
  *close(given: unknown): Steps {
    const descriptor = descriptorOf(given);
    yield 'close';
    files.close(descriptor);
  },
  *read(given: unknown, buffer: unknown, ...rest: unknown[]): Steps<number> {
    const [descriptor, transfer] = [descriptorOf(given), readTransfer(buffer, rest)];
    yield 'read';
    return transfer.bytes.length === 0 ? 0 : files.read(descriptor, transfer);
  },
  *readv(given: unknown, buffers: unknown, start: unknown): Steps<number> {
    const [descriptor, all, first] = [descriptorOf(given), buffersOf(buffers), positionOf(start)];
    yield 'read';
    let count = 0;
    for (const bytes of all) {
      count += files.read(descriptor, { bytes, position: first === null ? null : first + count });
    }
    return count;
  },
  *write(given: unknown, data: unknown, ...rest: unknown[]): Steps<number> {
    return yield* writeBytes(descriptorOf(given), writeTransfer(data, rest));
  },
  *writev(given: unknown, buffers: unknown, position: unknown): Steps<number> {
    const [descriptor, bytes] = [descriptorOf(given), Buffer.concat(buffersOf(buffers))];
    return yield* writeBytes(descriptor, { bytes, position: positionOf(position) });
  },
  *readFile(target: unknown, given: unknown): Steps<string | Buffer> {
    const { encoding, flag, signal } = optionsOf(given);
    const flags = flagsOf(flag, 'r');
    const open = (path: string) => {
      checkSignal(signal);
      return files.open(path, flags, 0o666);
    };
    const bytes = yield* withFile(target, open, function* (descriptor): Steps<Buffer> {
      if (signal !== undefined) yield { signal };
      yield 'read';
      checkSignal(signal);
      return files.readRest(descriptor);
    });
    return encoding && encoding !== 'buffer' ? bytes.toString(encoding) : bytes;
  },
  writeFile: wholeFileWriter('w', false),
  appendFile: wholeFileWriter('a', false),
  ftruncate,
  *truncate(target: unknown, length: unknown = 0): Steps {
    lengthOf(length);
    const open = (path: string) => files.open(path, flagsOf('r+', 'r+'), 0);
    yield* withFile(pathOf(target), open, (descriptor) => ftruncate(descriptor, length));
  },
  *fsync(given: unknown): Steps {
    yield { sync: descriptorOf(given), syscall: 'fsync' };
  },
  *fdatasync(given: unknown): Steps {
    yield { sync: descriptorOf(given), syscall: 'fdatasync' };
  },
};
