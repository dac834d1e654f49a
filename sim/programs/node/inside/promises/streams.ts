/**
 * The parts of node:stream that use promises. The package readable-stream is Node's own code, and
 * when evaluated in the realm it uses the realm's promises. `bundle-inside.ts` gives it Node's real
 * classes.
 */
import stream, { Readable, type Duplex, type Writable } from 'node:stream';
import aborting from 'readable-stream/lib/internal/streams/add-abort-signal.js';
import composeStreams from 'readable-stream/lib/internal/streams/compose.js';
import duplexify from 'readable-stream/lib/internal/streams/duplexify.js';
import endOfStream from 'readable-stream/lib/internal/streams/end-of-stream.js';
import fromSource from 'readable-stream/lib/internal/streams/from.js';
import library from 'readable-stream/lib/internal/streams/operators.js';
import piping from 'readable-stream/lib/internal/streams/pipeline.js';
import kinds from 'readable-stream/lib/internal/streams/utils.js';
import { SimulatedBlob } from '../web/blob.ts';
import { aborted } from './events.ts';
import { expectType } from '../wrong-argument.ts';

const { isIterable, isNodeStream, isWebStream } = kinds;

/** The chunks of a readable stream, as its own asynchronous iterator gives them. */
export async function* chunks(
  readable: Readable,
  { destroyOnReturn = true }: { readonly destroyOnReturn?: boolean } = {},
): AsyncGenerator {
  let wake: (() => void) | null = null;
  let end: { readonly error: Error | null } | null = null;
  const notify = () => {
    wake?.();
    wake = null;
  };
  readable.on('readable', notify);
  const off = stream.finished(readable, { writable: false }, (error) => {
    end = { error: error ?? null };
    notify();
  });
  const ended = () => end;
  try {
    for (;;) {
      const chunk = readable.destroyed ? null : (readable.read() as unknown);
      const over = ended();
      if (chunk !== null) yield chunk;
      else if (over !== null && over.error !== null) throw over.error;
      else if (over !== null) return;
      else {
        await new Promise<void>((resolve) => {
          wake = resolve;
        });
      }
    }
  } finally {
    readable.removeListener('readable', notify);
    const over = ended();
    // An early exit follows `destroyOnReturn`. At the end of the stream, `autoDestroy` decides.
    const isWanted = over === null ? destroyOnReturn : destroysItself(readable);
    if (isWanted)
      (stream as unknown as { destroy(one: Readable, error: null): void }).destroy(readable, null);
    else off();
  }
}

const destroysItself = (readable: Readable): boolean =>
  (readable as unknown as { readonly _readableState: { readonly autoDestroy: boolean } })
    ._readableState.autoDestroy;

/** What `await using` calls on a stream. */
export function disposeStream(one: Readable | Writable): Promise<void> {
  const isOver = one instanceof Readable ? one.readableEnded : one.writableFinished;
  const reason = one.destroyed || isOver ? undefined : aborted();
  if (!one.destroyed) one.destroy(reason);
  return new Promise((resolve, reject) => {
    stream.finished(one, (error) => {
      const isExpected = one instanceof Readable ? error === reason : error?.name === 'AbortError';
      if (error && !isExpected) reject(error);
      else resolve();
    });
  });
}

/** Readable.from */
export const from = (source: unknown, options?: object): Readable =>
  fromSource(Readable, source, options);

type Operator = (this: Readable, ...given: unknown[]) => unknown;

/** Map, filter and the other operators of readable streams. */
export const operators: Record<string, Operator> = {
  ...library.promiseReturningOperators,
  iterator(options = {}) {
    expectType('options', 'object', options);
    return chunks(this, options as object);
  },
};
for (const [name, operator] of Object.entries(library.streamReturningOperators)) {
  operators[name] = function (...given) {
    return from(operator.apply(this, given));
  };
}

export const duplexFrom = (source: unknown): Duplex =>
  duplexify(source instanceof SimulatedBlob ? source.stream() : source, 'body');

const { finished: realFinished, addAbortSignal: realAddAbortSignal } = stream;

/** Node's version would wait for a web stream with a promise of the host's realm. */
export const finished = (one: never, ...given: [never]): unknown =>
  isWebStream(one) ? endOfStream(one, ...given) : realFinished(one, ...given);
export const addAbortSignal = (signal: AbortSignal, one: never): unknown =>
  isWebStream(one) ? aborting.addAbortSignal(signal, one) : realAddAbortSignal(signal, one);

export const { pipeline } = piping;
export const compose: (...given: unknown[]) => unknown = composeStreams;

/** node:stream/promises */
export const streamPromises = {
  pipeline: (...given: unknown[]): Promise<unknown> =>
    new Promise((resolve, reject) => {
      const last = given.at(-1);
      const isPart = isNodeStream(last) || isIterable(last) || isWebStream(last);
      const options = typeof last === 'object' && !isPart ? given.pop() : {};
      const done = (error: unknown, value: unknown) => (error ? reject(error) : resolve(value));
      piping.pipelineImpl(given, done, options);
    }),
  finished: endOfStream.finished,
};
