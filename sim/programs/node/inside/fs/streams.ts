/** Node's own file streams, redirected to the simulated disk through their `fs` option. */
import fs from 'node:fs';
import { optionsOf } from './arguments.ts';
import { nodeError } from './errors.ts';

type Made<Stream> = new (path: unknown, given?: unknown) => Stream;

/** The part of a `FileHandle` that a stream uses. */
interface Handle {
  readonly fd: number;
  close(): Promise<void>;
  once(event: 'close', listener: () => void): unknown;
}

/** The simulated `fs`. It imports this file, so it is injected to avoid an import cycle. */
let simulated: object = {};

export function useForStreams(module: object): void {
  simulated = module;
}

const isHandle = (fd: unknown): fd is Handle => typeof (fd as Handle | null)?.close === 'function';

/** Node's classes are functions, and graceful-fs calls them on objects of its own. */
function onSimulatedDisk<Stream extends fs.ReadStream | fs.WriteStream>(real: {
  readonly name: string;
  readonly prototype: Stream;
}): Made<Stream> {
  function FileStream(this: Stream | undefined, path: unknown, given?: unknown): Stream {
    const stream = this instanceof FileStream ? this : (Object.create(prototype) as Stream);
    const options = optionsOf(given);
    const { fd } = options;
    if (isHandle(fd) && options['fs'] !== undefined) {
      const message = 'The FileHandle with fs method is not implemented';
      throw nodeError('ERR_METHOD_NOT_IMPLEMENTED', message);
    }
    const own = isHandle(fd) ? throughHandle(fd, stream) : { fs: options['fs'] ?? simulated };
    Reflect.apply(real as never, stream, [path, Object.assign(Object.create(options), own)]);
    return stream;
  }
  const constructor = { value: FileStream, writable: true, configurable: true };
  const prototype = Object.create(real.prototype, { constructor }) as Stream;
  FileStream.prototype = prototype;
  Object.defineProperty(FileStream, 'name', { value: real.name });
  return FileStream as unknown as Made<Stream>;
}

/** A stream and its handle close each other. */
function throughHandle(handle: Handle, stream: { close(): void }): object {
  handle.once('close', () => stream.close());
  const close = (_fd: number, done: (error?: unknown) => void) =>
    void handle.close().then(() => done(), done);
  return { fd: handle.fd, fs: Object.create(simulated, { close: { value: close } }) as object };
}

export const ReadStream: Made<fs.ReadStream> = onSimulatedDisk(fs.ReadStream);
export const WriteStream: Made<fs.WriteStream> = onSimulatedDisk(fs.WriteStream);
