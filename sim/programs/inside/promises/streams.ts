/** What node:stream answers with promises, written with promises of the realm. */
import stream, { Duplex, PassThrough, Readable, Writable } from 'node:stream';

type Chunk = unknown;
type Step = (chunk: Chunk, options?: object) => unknown;
type Source = AsyncIterable<Chunk> | Iterable<Chunk>;
type Done = (error?: Error | null) => void;

/** The chunks of a readable stream, as its own asynchronous iterator gives them. */
export async function* chunks(
  readable: Readable,
  { destroyOnReturn = true }: { readonly destroyOnReturn?: boolean } = {},
): AsyncGenerator {
  let wake: (() => void) | null = null;
  let end: { readonly error: Error | null } | null = null;
  const stir = () => {
    wake?.();
    wake = null;
  };
  readable.on('readable', stir);
  const off = stream.finished(readable, { writable: false }, (error) => {
    end = { error: error ?? null };
    stir();
  });
  const ended = () => end;
  try {
    for (;;) {
      const chunk = readable.destroyed ? null : (readable.read() as Chunk);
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
    readable.removeListener('readable', stir);
    off();
    const over = ended();
    // Who leaves before the end is asked for; at the end a stream is destroyed if it wants to be.
    const isWanted = over === null ? destroyOnReturn : destroysItself(readable);
    if (isWanted && !readable.destroyed) readable.destroy();
  }
}

const destroysItself = (readable: Readable): boolean =>
  (readable as unknown as { readonly _readableState: { readonly autoDestroy: boolean } })
    ._readableState.autoDestroy;

/** Readable.from */
export function from(iterable: Source | string | Buffer, options: object = {}): Readable {
  if (typeof iterable === 'string' || Buffer.isBuffer(iterable)) {
    const whole = iterable;
    return new Readable({
      objectMode: true,
      ...options,
      read() {
        this.push(whole);
        this.push(null);
      },
    });
  }
  const source = iterable as Partial<AsyncIterable<Chunk>> & Partial<Iterable<Chunk>>;
  const iterator = (source[Symbol.asyncIterator]?.() ??
    source[Symbol.iterator]?.()) as AsyncIterator<Chunk>;
  let isReading = false;
  const readable = new Readable({
    objectMode: true,
    highWaterMark: 1,
    ...options,
    read() {
      if (isReading) return;
      isReading = true;
      void next();
    },
    destroy(error, done) {
      Promise.resolve(iterator.return?.()).then(() => done(error), done);
    },
  });
  async function next(): Promise<void> {
    try {
      for (;;) {
        const { value, done } = await iterator.next();
        if (done === true) {
          readable.push(null);
          return;
        }
        if (!readable.push(await value)) {
          isReading = false;
          return;
        }
      }
    } catch (error) {
      readable.destroy(error as Error);
    }
  }
  return readable;
}

/** Map, filter and the other operators of readable streams. */
export const operators: Readonly<Record<string, (this: Readable, ...given: never[]) => unknown>> = {
  iterator(options?: object) {
    return chunks(this, options);
  },
  map(step: Step) {
    const self = this;
    return from(
      (async function* () {
        for await (const chunk of chunks(self)) yield await step(chunk);
      })(),
    );
  },
  filter(step: Step) {
    const self = this;
    return from(
      (async function* () {
        for await (const chunk of chunks(self)) if (await step(chunk)) yield chunk;
      })(),
    );
  },
  flatMap(step: Step) {
    const self = this;
    return from(
      (async function* () {
        for await (const chunk of chunks(self)) yield* (await step(chunk)) as Source;
      })(),
    );
  },
  take(count: number) {
    const self = this;
    return from(
      (async function* () {
        let left = count;
        if (left > 0) {
          for await (const chunk of chunks(self)) {
            yield chunk;
            if (--left <= 0) return;
          }
        }
      })(),
    );
  },
  drop(count: number) {
    const self = this;
    return from(
      (async function* () {
        let left = count;
        for await (const chunk of chunks(self)) if (left-- <= 0) yield chunk;
      })(),
    );
  },
  toArray() {
    return gather(this);
  },
  async forEach(step: Step) {
    for await (const chunk of chunks(this)) await step(chunk);
  },
  async reduce(...given: [step: (sum: unknown, chunk: Chunk) => unknown, first?: unknown]) {
    const [step] = given;
    let sum = given[1];
    let isFirst = given.length < 2;
    for await (const chunk of chunks(this)) {
      sum = isFirst ? chunk : await step(sum, chunk);
      isFirst = false;
    }
    return sum;
  },
  async some(step: Step) {
    for await (const chunk of chunks(this)) if (await step(chunk)) return true;
    return false;
  },
  async every(step: Step) {
    for await (const chunk of chunks(this)) if (!(await step(chunk))) return false;
    return true;
  },
  async find(step: Step) {
    for await (const chunk of chunks(this)) if (await step(chunk)) return chunk;
    return undefined;
  },
};

async function gather(readable: Readable): Promise<Chunk[]> {
  const all: Chunk[] = [];
  for await (const chunk of chunks(readable)) all.push(chunk);
  return all;
}

type Transform = (source: AsyncGenerator) => unknown;
interface Ending extends Writable {
  result?: unknown;
}

/** A generator between two streams, as a stream. */
function stage(transform: Transform): Duplex {
  const input = new PassThrough({ objectMode: true });
  const output = from(transform(chunks(input)) as Source);
  const both: Duplex = new Duplex({
    objectMode: true,
    write(chunk: Chunk, encoding, done: Done) {
      input.write(chunk, encoding, done);
    },
    final(done: Done) {
      input.end();
      done();
    },
    read() {
      output.resume();
    },
    destroy(error, done: Done) {
      input.destroy();
      output.destroy();
      done(error);
    },
  });
  output.on('data', (chunk: Chunk) => {
    if (!both.push(chunk)) output.pause();
  });
  output.on('end', () => both.push(null));
  output.on('error', (error) => both.destroy(error));
  return both;
}

/** A function at the end of a pipeline: it only takes, and what it returns is the result. */
function ending(take: Transform): Ending {
  const input = new PassThrough({ objectMode: true });
  const result = Promise.resolve(take(chunks(input)));
  const end: Ending = new Writable({
    objectMode: true,
    write(chunk: Chunk, encoding, done: Done) {
      input.write(chunk, encoding, done);
    },
    final(done: Done) {
      input.end();
      result.then((value) => {
        end.result = value;
        done();
      }, done);
    },
  });
  result.catch((error: unknown) => end.destroy(error as Error));
  return end;
}

const isStream = (one: unknown): one is Duplex =>
  typeof one === 'object' && one !== null && ('pipe' in one || 'write' in one);
const isGenerator = (call: object) => call.constructor.name.endsWith('GeneratorFunction');

type Piped = (error?: Error | null, value?: unknown) => void;
const realPipeline = stream.pipeline as unknown as (...all: unknown[]) => Duplex;
const realCompose = (stream as unknown as { compose(...all: unknown[]): Duplex }).compose;

export function pipeline(...given: unknown[]): Duplex {
  let all = [...given];
  const callback =
    all.length > 1 && typeof all.at(-1) === 'function' ? (all.pop() as Piped) : undefined;
  if (Array.isArray(all[0]) && all.length === 1) all = [...(all[0] as unknown[])];
  const streams = all.map((one, place) => {
    if (typeof one !== 'function') return isStream(one) ? one : from(one as Source);
    if (place === 0) return from((one as () => Source)());
    const isLast = place === all.length - 1;
    return isLast && !isGenerator(one) ? ending(one as Transform) : stage(one as Transform);
  });
  const last = streams.at(-1) as Ending;
  return realPipeline(...streams, (error?: Error | null) => callback?.(error, last.result));
}

/** Node's own composes generators by promises of the host. */
export function compose(...all: unknown[]): Duplex {
  const streams = all.map((one) => {
    if (typeof one === 'function') return stage(one as Transform);
    return isStream(one) ? one : from(one as Source);
  });
  return streams.length === 1 ? (streams[0] as Duplex) : realCompose.call(stream, ...streams);
}

/** node:stream/promises */
export const streamPromises = {
  pipeline: (...given: unknown[]) =>
    new Promise((resolve, reject) => {
      const last = given.at(-1);
      const hasOptions = given.length > 1 && typeof last === 'object' && !isStream(last);
      const { signal } = hasOptions ? (last as { signal?: AbortSignal }) : {};
      const streams = hasOptions ? given.slice(0, -1) : given;
      if (signal !== undefined) {
        for (const one of streams) if (isStream(one)) stream.addAbortSignal(signal, one);
      }
      pipeline(...streams, (error: Error | null, value: unknown) => {
        if (error) reject(error);
        else resolve(value);
      });
    }),
  finished: (one: Duplex, options: object = {}) =>
    new Promise<void>((resolve, reject) => {
      stream.finished(one, options, (error) => {
        if (error) reject(error);
        else resolve();
      });
    }),
};
