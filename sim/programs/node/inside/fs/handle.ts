/** FileHandle: an open file whose methods return promises. */
import { EventEmitter } from 'node:events';
import type { Readable } from 'node:stream';
import { readlineModule } from '../modules/readline.ts';
import { webStreams } from '../modules/web.ts';
import { expectType, wrongValue } from '../wrong-argument.ts';
import { optionsOf, positionOf, type Options } from './arguments.ts';
import { attributeCalls } from './attribute-calls.ts';
import { contentCalls, wholeFileWriter } from './content-calls.ts';
import { nodeError } from './errors.ts';
import { withPromise, type Call } from './steps.ts';
import { ReadStream, WriteStream } from './streams.ts';

const writeFile = wholeFileWriter('w', true);

const result = (fields: object): object => Object.assign(Object.create(null) as object, fields);
const invalidState = (state: string) =>
  nodeError('ERR_INVALID_STATE', `Invalid state: The FileHandle is ${state}`);

/** Normalizes the arguments of `read` so that the first one is a buffer. */
export function readArguments([first, ...rest]: readonly unknown[]): unknown[] {
  if (ArrayBuffer.isView(first) || rest.length > 0) return [first, ...rest];
  expectType('options', 'object', first ?? {});
  const { buffer = Buffer.alloc(16_384) } = (first ?? {}) as Options;
  return [buffer, first ?? {}];
}

export class FileHandle extends EventEmitter {
  fd: number;
  private readonly pending = new Set<Promise<unknown>>();
  private closing: Promise<void> | null = null;
  private hasWebStream = false;

  constructor(fd: number) {
    super();
    this.fd = fd;
  }
  async read(...given: unknown[]): Promise<object> {
    const [buffer, second, length, position] = readArguments(given);
    const range = (
      Object(second) === second ? second : { offset: second, length, position }
    ) as Options;
    // Unlike `fs.read`, this method takes an invalid position for the current one.
    const at =
      typeof range['position'] === 'bigint' ? range['position'] : positionOf(range['position']);
    const all = [buffer, range['offset'], range['length'], at];
    return result({ bytesRead: await this.run('read', contentCalls.read, all), buffer });
  }
  async readv(...given: unknown[]): Promise<object> {
    return result({
      bytesRead: await this.run('readv', contentCalls.readv, given),
      buffers: given[0],
    });
  }
  async write(...given: unknown[]): Promise<object> {
    return result({
      bytesWritten: await this.run('write', contentCalls.write, given),
      buffer: given[0],
    });
  }
  async writev(...given: unknown[]): Promise<object> {
    const bytesWritten = await this.run('writev', contentCalls.writev, given);
    return result({ bytesWritten, buffers: given[0] });
  }
  readFile(...given: unknown[]): Promise<unknown> {
    return this.run('readFile', contentCalls.readFile, given);
  }
  writeFile(...given: unknown[]): Promise<unknown> {
    return this.run('writeFile', writeFile, given);
  }
  appendFile(...given: unknown[]): Promise<unknown> {
    return this.run('appendFile', writeFile, given);
  }
  stat(...given: unknown[]): Promise<unknown> {
    return this.run('fstat', attributeCalls.fstat, given);
  }
  truncate(...given: unknown[]): Promise<unknown> {
    return this.run('ftruncate', contentCalls.ftruncate, given);
  }
  chmod(...given: unknown[]): Promise<unknown> {
    return this.run('fchmod', attributeCalls.fchmod, given);
  }
  chown(...given: unknown[]): Promise<unknown> {
    return this.run('fchown', attributeCalls.fchown, given);
  }
  utimes(...given: unknown[]): Promise<unknown> {
    return this.run('futimes', attributeCalls.futimes, given);
  }
  sync(): Promise<unknown> {
    return this.run('fsync', contentCalls.fsync, []);
  }
  datasync(): Promise<unknown> {
    return this.run('fdatasync', contentCalls.fdatasync, []);
  }
  /** Waits for the calls that are in flight. */
  close(): Promise<void> {
    if (this.closing !== null) return this.closing;
    const { fd, pending } = this;
    const close = () => {
      this.fd = -1;
      return withPromise('close', contentCalls.close)(fd) as Promise<void>;
    };
    this.closing = pending.size === 0 ? close() : Promise.allSettled(pending).then(close);
    this.emit('close');
    return this.closing;
  }
  createReadStream(options?: unknown): Readable {
    return new ReadStream(undefined, { ...optionsOf(options), fd: this });
  }
  createWriteStream(options?: unknown): object {
    return new WriteStream(undefined, { ...optionsOf(options), fd: this });
  }
  readLines(options?: unknown): object {
    return readlineModule.createInterface({ input: this.createReadStream(options) });
  }
  readableWebStream(options?: unknown): object {
    if (this.closing !== null) throw invalidState('closed');
    if (this.hasWebStream) throw invalidState('locked');
    const { type, autoClose = false } = optionsOf(options);
    if (type !== undefined && type !== 'bytes')
      throw wrongValue('options.type', type, 'is invalid');
    this.hasWebStream = true;
    const { ReadableStream } = webStreams() as Required<ReturnType<typeof webStreams>>;
    const end = () => (autoClose === true ? this.close() : undefined);
    return new ReadableStream({
      type: 'bytes',
      cancel: end,
      pull: async (controller) => {
        const bytes = new Uint8Array(65_536);
        const isOpen = this.closing === null;
        const count = isOpen ? ((await this.run('read', contentCalls.read, [bytes])) as number) : 0;
        if (count > 0) return controller.enqueue(bytes.subarray(0, count));
        controller.close();
        controller.byobRequest?.respond(0);
        return end();
      },
    });
  }
  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  private run(syscall: string, call: Call, given: readonly unknown[]): Promise<unknown> {
    if (this.fd === -1) return Promise.reject(nodeError('EBADF', 'file closed', { syscall }));
    const work = withPromise(syscall, call)(this.fd, ...given);
    this.pending.add(work);
    return work.finally(() => this.pending.delete(work));
  }
}
