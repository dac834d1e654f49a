/** Web streams: those of Node settle by promises of the host, these by promises of the realm. */
import * as polyfill from 'web-streams-polyfill';
import { Readable, Writable, type Duplex } from 'node:stream';
import zlib from 'node:zlib';
import { chunks } from '../promises/streams.ts';

type Chunk = unknown;

/** Node's own functions ask by these symbols in which state a stream is. */
interface Inner {
  readonly _disturbed?: boolean;
  readonly _state?: string;
}
const questions: Readonly<Record<string, (stream: Inner) => boolean>> = {
  'nodejs.stream.disturbed': ({ _disturbed }) => _disturbed === true,
  'nodejs.stream.readable': ({ _state }) => _state === 'readable',
  'nodejs.stream.errored': ({ _state }) => _state === 'errored',
};
for (const [name, answer] of Object.entries(questions)) {
  Object.defineProperty(polyfill.ReadableStream.prototype, Symbol.for(name), {
    get(this: Inner) {
      return answer(this);
    },
  });
}

/** Turns text into bytes, or bytes into text. */
function encoding(make: () => (chunk: Chunk, isLast: boolean) => Chunk) {
  return class {
    readonly readable: polyfill.ReadableStream;
    readonly writable: polyfill.WritableStream;
    readonly encoding = 'utf-8';
    constructor() {
      const step = make();
      const { readable, writable } = new polyfill.TransformStream<Chunk, Chunk>({
        transform: (chunk, controller) => controller.enqueue(step(chunk, false)),
      });
      this.readable = readable;
      this.writable = writable;
    }
  };
}

const TextEncoderStream = encoding(() => {
  const encoder = new TextEncoder();
  return (chunk) => encoder.encode(String(chunk));
});
const TextDecoderStream = encoding(() => {
  const decoder = new TextDecoder();
  return (chunk) => decoder.decode(chunk as Uint8Array, { stream: true });
});

function compression(formats: Readonly<Record<string, () => Duplex>>) {
  return class {
    readonly readable: polyfill.ReadableStream;
    readonly writable: polyfill.WritableStream;
    constructor(format: string) {
      const stream = formats[format]?.();
      if (stream === undefined) throw new TypeError(`There is no format '${format}'`);
      this.readable = toWeb(stream);
      this.writable = writableToWeb(stream);
    }
  };
}

export const webStreams = {
  CompressionStream: compression({
    gzip: zlib.createGzip,
    deflate: zlib.createDeflate,
    'deflate-raw': zlib.createDeflateRaw,
  }),
  DecompressionStream: compression({
    gzip: zlib.createGunzip,
    deflate: zlib.createInflate,
    'deflate-raw': zlib.createInflateRaw,
  }),
  ReadableStream: polyfill.ReadableStream,
  ReadableStreamDefaultReader: polyfill.ReadableStreamDefaultReader,
  ReadableStreamBYOBReader: polyfill.ReadableStreamBYOBReader,
  ReadableStreamBYOBRequest: polyfill.ReadableStreamBYOBRequest,
  ReadableByteStreamController: polyfill.ReadableByteStreamController,
  ReadableStreamDefaultController: polyfill.ReadableStreamDefaultController,
  WritableStream: polyfill.WritableStream,
  WritableStreamDefaultWriter: polyfill.WritableStreamDefaultWriter,
  WritableStreamDefaultController: polyfill.WritableStreamDefaultController,
  TransformStream: polyfill.TransformStream,
  TransformStreamDefaultController: polyfill.TransformStreamDefaultController,
  ByteLengthQueuingStrategy: polyfill.ByteLengthQueuingStrategy,
  CountQueuingStrategy: polyfill.CountQueuingStrategy,
  TextEncoderStream,
  TextDecoderStream,
};

/** Readable.toWeb */
export function toWeb(readable: Readable): polyfill.ReadableStream {
  const iterator = chunks(readable);
  return new polyfill.ReadableStream({
    async pull(controller) {
      const { value, done } = await iterator.next();
      if (done === true) controller.close();
      else if (!Buffer.isBuffer(value)) controller.enqueue(value);
      else controller.enqueue(new Uint8Array(value));
    },
    async cancel() {
      readable.destroy();
      await iterator.return(undefined);
    },
  });
}

/** Readable.fromWeb */
export function fromWeb(stream: polyfill.ReadableStream, options: object = {}): Readable {
  const reader = stream.getReader();
  const readable = new Readable({
    ...options,
    read() {
      reader.read().then(
        ({ value, done }) => this.push(done ? null : (value as Uint8Array)),
        (error: unknown) => this.destroy(error as Error),
      );
    },
    destroy(error, done) {
      reader.cancel(error).then(() => done(error), done);
    },
  });
  return readable;
}

/** Writable.toWeb */
export function writableToWeb(writable: Writable): polyfill.WritableStream {
  return new polyfill.WritableStream({
    write: (chunk) =>
      new Promise<void>((resolve, reject) => {
        writable.write(chunk, (error) => {
          if (error) reject(error);
          else resolve();
        });
      }),
    close: () => new Promise<void>((resolve) => writable.end(() => resolve())),
    abort: (reason) => void writable.destroy(reason as Error),
  });
}

/** Writable.fromWeb */
export function writableFromWeb(stream: polyfill.WritableStream, options: object = {}): Writable {
  const writer = stream.getWriter();
  return new Writable({
    ...options,
    write: (chunk, _encoding, done) => void writer.write(chunk).then(() => done(), done),
    final: (done) => void writer.close().then(() => done(), done),
    destroy: (error, done) => void writer.abort(error).then(() => done(error), done),
  });
}

type Done = (error?: unknown) => void;
interface Watched {
  _state: string;
  readonly _storedError: unknown;
}

/** stream.finished for web streams: Node's own waits for a promise of the host. */
export function whenOver(stream: object, done: Done): () => void {
  const watched = stream as Watched;
  let state = watched._state;
  let isWaiting = true;
  const look = () => {
    if (!isWaiting || (state !== 'closed' && state !== 'errored')) return;
    isWaiting = false;
    process.nextTick(() => done(state === 'errored' ? watched._storedError : undefined));
  };
  Object.defineProperty(watched, '_state', {
    configurable: true,
    get: () => state,
    set(next: string) {
      state = next;
      look();
    },
  });
  look();
  return () => {
    isWaiting = false;
  };
}
