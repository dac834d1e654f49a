/** Web streams from a polyfill, because Node's use promises of the host's realm. */
import * as polyfill from 'web-streams-polyfill';
import { Duplex, finished, Readable, Writable } from 'node:stream';
import { inspect } from 'node:util';
import zlib from 'node:zlib';
import { expectType, wrongType, wrongValue } from '../wrong-argument.ts';

type Chunk = unknown;

/** Node's own functions read a stream's state through the symbols below. */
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

/** `stream.finished`, `pipeline` and `addAbortSignal` find these by their symbols. */
for (const { prototype } of [polyfill.ReadableStream, polyfill.WritableStream]) {
  Object.defineProperty(prototype, Symbol.for('nodejs.webstream.isClosedPromise'), {
    get(this: Watched) {
      return { promise: whenOver(this) };
    },
  });
  Object.defineProperty(prototype, Symbol.for('nodejs.webstream.controllerErrorFunction'), {
    value(this: Watched, error: unknown) {
      (this._readableStreamController ?? this._writableStreamController)?.error(error);
    },
  });
}

Object.defineProperty(polyfill.WritableStream.prototype, Symbol.for('nodejs.stream.errored'), {
  get(this: Inner) {
    return this._state === 'errored';
  },
});

/** `console.log` shows the public state, and not the polyfill's fields. */
for (const [name, { prototype }] of Object.entries({
  ReadableStream: polyfill.ReadableStream,
  WritableStream: polyfill.WritableStream,
})) {
  Object.defineProperty(prototype, inspect.custom, {
    value(this: Watched & { locked: boolean }, _depth: number, options: object) {
      const controller = this._readableStreamController;
      const supportsBYOB = controller instanceof polyfill.ReadableByteStreamController;
      const shown = {
        locked: this.locked,
        state: this._state,
        ...(controller && { supportsBYOB }),
      };
      return `${name} ${inspect(shown, options)}`;
    },
  });
}

/** Turns text into bytes, or bytes into text; `step` gets null at the end. */
class Coder {
  readonly readable: polyfill.ReadableStream;
  readonly writable: polyfill.WritableStream;
  constructor(step: (chunk: Chunk) => { readonly length: number }) {
    const transform = (chunk: Chunk, controller: { enqueue(chunk: Chunk): void }) => {
      const result = step(chunk);
      if (result.length > 0) controller.enqueue(result);
    };
    const { readable, writable } = new polyfill.TransformStream<Chunk, Chunk>({
      transform,
      flush: (controller) => transform(null, controller),
    });
    this.readable = readable;
    this.writable = writable;
  }
}

class TextEncoderStream extends Coder {
  readonly encoding = 'utf-8';
  constructor() {
    let rest = '';
    super((chunk) => {
      const text = chunk === null ? rest : `${rest}${chunk as string}`;
      // The first half of a surrogate pair waits for the second.
      rest = chunk !== null && /[\uD800-\uDBFF]$/.test(text) ? text.slice(-1) : '';
      return new TextEncoder().encode(text.slice(0, text.length - rest.length));
    });
  }
}
class TextDecoderStream extends Coder {
  constructor(...given: ConstructorParameters<typeof TextDecoder>) {
    const decoder = new TextDecoder(...given);
    super((chunk) =>
      chunk === null ? decoder.decode() : decoder.decode(chunk as Uint8Array, { stream: true }),
    );
    const { encoding, fatal, ignoreBOM } = decoder;
    Object.assign(this, { encoding, fatal, ignoreBOM });
  }
}

function compression(name: string, formats: Readonly<Record<string, () => Duplex>>) {
  return class {
    readonly readable: polyfill.ReadableStream;
    readonly writable: polyfill.WritableStream;
    get [Symbol.toStringTag](): string {
      return name;
    }
    constructor(format: string) {
      const stream = formats[format]?.();
      if (stream === undefined) throw wrongValue('format', format, 'is invalid');
      this.readable = toWeb(stream);
      this.writable = writableToWeb(stream);
    }
  };
}

/** `Response.clone` calls this. The `tee` of a byte stream copies its chunks by itself. */
function ReadableStreamTee(stream: polyfill.ReadableStream, clones = false): unknown[] {
  expectWeb('stream', 'ReadableStream', stream);
  const { _readableStreamController: controller } = stream as unknown as Watched;
  const [first, second] = stream.tee();
  if (!clones || controller instanceof polyfill.ReadableByteStreamController) {
    return [first, second];
  }
  const cloning = new polyfill.TransformStream({
    transform: (chunk, output) => output.enqueue(structuredClone(chunk)),
  });
  return [first, second.pipeThrough(cloning)];
}

export const webStreams = {
  CompressionStream: compression('CompressionStream', {
    gzip: zlib.createGzip,
    deflate: zlib.createDeflate,
    'deflate-raw': zlib.createDeflateRaw,
    brotli: zlib.createBrotliCompress,
  }),
  DecompressionStream: compression('DecompressionStream', {
    gzip: zlib.createGunzip,
    deflate: zlib.createInflate,
    'deflate-raw': zlib.createInflateRaw,
    brotli: zlib.createBrotliDecompress,
  }),
  ReadableStream: polyfill.ReadableStream,
  ReadableStreamTee,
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

function expectWeb(name: string, kind: 'ReadableStream' | 'WritableStream', given: unknown): void {
  if (!(given instanceof webStreams[kind])) throw wrongType(name, `an instance of ${kind}`, given);
}

function expectOptions(options: { readonly objectMode?: unknown }): void {
  expectType('options', 'object', options);
  expectType('options.objectMode', 'boolean', options.objectMode ?? false);
}

/** A web stream reports a Node stream that was destroyed without an error as aborted. */
function asAbort(cause: unknown): unknown {
  if ((cause as { code?: string } | null)?.code !== 'ERR_STREAM_PREMATURE_CLOSE') return cause;
  const error = new Error('The operation was aborted', { cause });
  return Object.assign(error, { name: 'AbortError', code: 'ABORT_ERR' });
}

/** Readable.toWeb */
export function toWeb(
  readable: Readable,
  options?: { readonly strategy?: object },
): polyfill.ReadableStream {
  if (typeof readable?.[Symbol.asyncIterator] !== 'function') {
    throw wrongType('streamReadable', 'an stream.Readable', readable);
  }
  const iterator = readable[Symbol.asyncIterator]() as AsyncGenerator;
  return new polyfill.ReadableStream(
    {
      async pull(controller) {
        let next;
        try {
          next = await iterator.next();
        } catch (error) {
          throw asAbort(error);
        }
        const { value, done } = next;
        if (done === true) controller.close();
        else if (!Buffer.isBuffer(value)) controller.enqueue(value);
        else controller.enqueue(new Uint8Array(value));
      },
      async cancel(reason) {
        readable.on('error', () => {}).destroy(reason as Error | undefined);
        await iterator.return(undefined);
      },
    },
    options?.strategy,
  );
}

/** Readable.fromWeb */
export function fromWeb(stream: polyfill.ReadableStream, options: object = {}): Readable {
  expectWeb('readableStream', 'ReadableStream', stream);
  expectOptions(options);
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
  reader.closed.catch((error: unknown) => readable.destroy(error as Error));
  return readable;
}

/** Writable.toWeb */
export function writableToWeb(writable: Writable): polyfill.WritableStream {
  if (typeof writable?.write !== 'function') {
    throw wrongType('streamWritable', 'an stream.Writable', writable);
  }
  return new polyfill.WritableStream({
    start(controller) {
      finished(writable, { readable: false }, (error) => error && controller.error(asAbort(error)));
    },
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
  expectWeb('writableStream', 'WritableStream', stream);
  expectOptions(options);
  const writer = stream.getWriter();
  const writable = new Writable({
    ...options,
    write: (chunk, _encoding, done) => void writer.write(chunk).then(() => done(), done),
    final: (done) => void writer.close().then(() => done(), done),
    destroy: (error, done) => void writer.abort(error).then(() => done(error), done),
  });
  writer.closed.catch((error: unknown) => writable.destroy(error as Error));
  return writable;
}

/** Duplex.toWeb */
export function duplexToWeb(duplex: Duplex): object {
  return { readable: toWeb(duplex), writable: writableToWeb(duplex) };
}

/** Duplex.fromWeb */
export function duplexFromWeb(
  pair: { readonly readable: polyfill.ReadableStream; readonly writable: polyfill.WritableStream },
  options: object = {},
): Duplex {
  expectType('pair', 'object', pair);
  expectWeb('pair.readable', 'ReadableStream', pair.readable);
  expectWeb('pair.writable', 'WritableStream', pair.writable);
  const readable = fromWeb(pair.readable, options);
  return Object.assign(
    Duplex.from({ readable, writable: writableFromWeb(pair.writable, options) } as never),
    { allowHalfOpen: (options as { allowHalfOpen?: boolean }).allowHalfOpen ?? false },
  );
}

interface Watched {
  _state: string;
  readonly _storedError: unknown;
  readonly _readableStreamController?: { error(reason: unknown): void };
  readonly _writableStreamController?: { error(reason: unknown): void };
}
const ends = new WeakMap<Watched, Promise<void>>();

/** Settles when a stream is closed or has failed, whether or not it is locked. */
function whenOver(stream: Watched): Promise<void> {
  const end =
    ends.get(stream) ??
    new Promise<void>((resolve, reject) => {
      let state = stream._state;
      const set = (next: string) => {
        state = next;
        if (state === 'closed') resolve();
        // The error is stored after the state.
        if (state === 'errored') queueMicrotask(() => reject(stream._storedError));
      };
      Object.defineProperty(stream, '_state', { configurable: true, get: () => state, set });
      set(state);
    });
  ends.set(stream, end);
  return end;
}
