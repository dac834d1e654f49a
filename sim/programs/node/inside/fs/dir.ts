/** `opendir`. The entries are those that the directory had when it was opened. */
import { expectFunction, missing } from '../wrong-argument.ts';
import { integer, optionsOf, pathOf } from './arguments.ts';
import { nodeError } from './errors.ts';
import { list } from './name-calls.ts';
import type { Dirent } from './stats.ts';
import { runNow, withCallback, type Steps } from './steps.ts';

const closed = () => nodeError('ERR_DIR_CLOSED', 'Directory handle was closed');

export class Dir {
  readonly path: string;
  /** The remaining entries in reverse order, or null once the directory is closed. */
  private left: Dirent[] | null;
  /** The number of asynchronous calls in flight. */
  private busy = 0;

  constructor(path: string, entries?: readonly Dirent[]) {
    if (entries === undefined) throw missing('The "handle" argument must be specified');
    this.path = path;
    this.left = entries.toReversed();
  }
  readSync(): Dirent | null {
    return this.now(this.reading());
  }
  read(callback?: unknown): unknown {
    return this.later('read', () => this.reading(), callback);
  }
  closeSync(): void {
    this.now(this.closing());
  }
  close(callback?: unknown): unknown {
    if (this.left === null && typeof callback === 'function') {
      return process.nextTick(callback, closed());
    }
    return this.later('close', () => this.closing(), callback);
  }
  async *entries(): AsyncGenerator<Dirent> {
    try {
      for (let one = await this.read(); one !== null; one = await this.read()) yield one as Dirent;
    } finally {
      await this.close();
    }
  }
  [Symbol.asyncIterator](): AsyncGenerator<Dirent> {
    return this.entries();
  }
  [Symbol.dispose](): void {
    this.left = null;
  }
  async [Symbol.asyncDispose](): Promise<void> {
    if (this.left !== null) await this.close();
  }

  private now<Result>(steps: Steps<Result>): Result {
    this.open();
    if (this.busy === 0) return runNow(steps);
    const text = 'Cannot do synchronous work on directory handle with concurrent asynchronous';
    throw nodeError('ERR_DIR_CONCURRENT_OPERATION', `${text} operations`);
  }
  private later(name: string, call: () => Steps<unknown>, callback: unknown): unknown {
    if (callback === undefined) {
      return new Promise((resolve, reject) => {
        this.later(name, call, (error: unknown, value: unknown) =>
          error === null ? resolve(value) : reject(error),
        );
      });
    }
    expectFunction('callback', callback);
    withCallback(name, call)(this.path, (...result: []) => {
      this.busy--;
      callback(...result);
    });
    this.busy++;
    return undefined;
  }
  private *reading(): Steps<Dirent | null> {
    const entry = this.open().pop() ?? null;
    yield 'read';
    return entry;
  }
  private *closing(): Steps {
    this.open();
    this.left = null;
    yield 'close';
  }
  private open(): Dirent[] {
    if (this.left === null) throw closed();
    return this.left;
  }
}

export function* opendir(given: unknown, how: unknown): Steps<Dir> {
  const [path, options] = [pathOf(given), optionsOf(how)];
  const { bufferSize = 32 } = options;
  integer(bufferSize, 'options.bufferSize', 1, 2 ** 32 - 1);
  yield 'opendir';
  const entries = list(path, 'opendir', options).map(([, entry]) => entry);
  return new Dir(path, entries);
}
