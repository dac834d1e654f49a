/** `opendir`. The entries are those that the directory had when it was opened. */
import { integer, optionsOf, pathOf } from './arguments.ts';
import { nodeError } from './errors.ts';
import { list } from './name-calls.ts';
import type { Dirent } from './stats.ts';
import { runNow, withCallback, withPromise, type Steps } from './steps.ts';

export class Dir {
  readonly path: string;
  /** The remaining entries in reverse order, or null once the directory is closed. */
  private left: Dirent[] | null;

  constructor(path: string, entries: readonly Dirent[]) {
    this.path = path;
    this.left = entries.toReversed();
  }
  readSync(): Dirent | null {
    return runNow(this.reading());
  }
  read(callback?: unknown): unknown {
    return this.later('read', () => this.reading(), callback);
  }
  closeSync(): void {
    runNow(this.closing());
  }
  close(callback?: unknown): unknown {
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
  [Symbol.for('nodejs.dispose')](): void {
    this.left = null;
  }
  async [Symbol.for('nodejs.asyncDispose')](): Promise<void> {
    if (this.left !== null) await this.close();
  }

  private later(name: string, call: () => Steps<unknown>, callback: unknown): unknown {
    if (callback === undefined) return withPromise(name, call)(this.path);
    return withCallback(name, call)(this.path, callback);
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
    if (this.left === null) throw nodeError('ERR_DIR_CLOSED', 'Directory handle was closed');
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
