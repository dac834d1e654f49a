/** Node streams and web streams: their promise-based functions and their error handling. */
import stream, { Duplex, PassThrough, Readable, Transform, Writable } from 'node:stream';
import { buffer, json, text } from 'node:stream/consumers';
import { finished, pipeline } from 'node:stream/promises';
import { createGunzip, createGzip } from 'node:zlib';
import type { Cases } from './case.ts';

const upper = () =>
  new Transform({
    transform(chunk: Buffer, _encoding, done) {
      done(null, String(chunk).toUpperCase());
    },
  });
async function* spaced(source: AsyncIterable<unknown>) {
  for await (const chunk of source) yield String(chunk).replaceAll(/./g, '$& ');
}

export const streams: Cases = {
  async 'a pipeline of streams and generators'(say) {
    const all: string[] = [];
    const end = new Writable({
      write(chunk: Buffer, _encoding, done) {
        all.push(String(chunk));
        done();
      },
    });
    await pipeline(Readable.from(['a', 'b']), upper(), spaced, end);
    say(all.join(''));
    await pipeline(Readable.from(['a']), createGzip(), createGunzip(), async (source) => {
      for await (const chunk of source as AsyncIterable<Buffer>) say(String(chunk));
    });
    const failing = new Transform({
      transform: (_chunk, _encoding, done) => done(new Error('no')),
    });
    await pipeline(Readable.from(['a']), failing, new PassThrough()).catch((error: Error) =>
      say(error.message, failing.destroyed),
    );
  },
  async 'iterating over a stream'(say) {
    for await (const chunk of Readable.from([1, 2, 3])) say(chunk);
    const source = new PassThrough();
    source.write('a');
    source.end('b');
    say(await text(source), await json(Readable.from(['{"a":', '1}'])));
    say((await buffer(Readable.from([Buffer.from('x')]))).length);
    const broken = new Readable({ read() {} });
    setTimeout(() => broken.destroy(new Error('broken')), 1);
    try {
      for await (const chunk of broken) say(chunk);
    } catch (error) {
      say((error as Error).message);
    }
    const left = Readable.from([1, 2, 3]);
    for await (const chunk of left) if (chunk === 1) break;
    say(left.destroyed);
  },
  async 'operators of readable streams'(say) {
    const numbers = () => Readable.from([1, 2, 3, 4]);
    say(
      await numbers()
        .map((n: number) => n * 2)
        .toArray(),
    );
    say(
      await numbers()
        .filter((n: number) => n > 2)
        .toArray(),
    );
    say(await numbers().take(2).toArray(), await numbers().drop(3).toArray());
    say(await numbers().reduce((sum: number, n: number) => sum + n, 0));
    say(await numbers().some((n: number) => n === 3), await numbers().every((n: number) => n < 3));
    say(await numbers().find((n: number) => n > 2));
    say(
      await numbers()
        .flatMap((n: number) => [n, n])
        .toArray(),
    );
    await numbers().forEach((n: number) => say(n));
  },
  async 'composed streams and duplexes from other things'(say) {
    const both = (stream as unknown as { compose(...all: unknown[]): Duplex }).compose(
      upper(),
      spaced,
    );
    both.end('ab');
    say(await text(both));
    say(await text(Duplex.from(['x', 'y'])));
    const made = Duplex.from(async function* (source: AsyncIterable<Buffer>) {
      for await (const chunk of source) yield `<${String(chunk)}>`;
    });
    made.end('in');
    say(await text(made));
    say(await text(Duplex.from(Promise.resolve('later'))));
  },
  async 'streams of Node and of the web'(say) {
    const web = Readable.toWeb(Readable.from([Buffer.from('ab')]));
    const reader = web.getReader() as ReadableStreamDefaultReader<Uint8Array>;
    say(Buffer.from((await reader.read()).value ?? []).toString(), (await reader.read()).done);
    const source = new ReadableStream({
      start(controller) {
        controller.enqueue('x');
        controller.close();
      },
    });
    say(await text(Readable.fromWeb(source as never)));
    const letters = new ReadableStream<string>({
      start(controller) {
        for (const letter of 'abc') controller.enqueue(letter);
        controller.close();
      },
    });
    const [left, right] = letters.tee();
    const shout = new TransformStream<string, string>({
      transform: (chunk, controller) => controller.enqueue(chunk.toUpperCase()),
    });
    const all: string[] = [];
    await left.pipeThrough(shout).pipeTo(
      new WritableStream({
        write(chunk) {
          all.push(chunk);
        },
      }),
    );
    say(all);
    for await (const chunk of right as unknown as AsyncIterable<string>) say(chunk);
    const bytes = new ReadableStream<NodeJS.BufferSource>({
      start(controller) {
        controller.enqueue(new Uint8Array([0xc3]));
        controller.enqueue(new Uint8Array([0xa4, 33]));
        controller.close();
      },
    }).pipeThrough<string>(new TextDecoderStream());
    let whole = '';
    for await (const chunk of bytes as unknown as AsyncIterable<string>) whole += chunk;
    say(whole);
  },
  async 'finished and errors that come late'(say) {
    const one = new PassThrough();
    setTimeout(() => one.destroy(), 1);
    await finished(one).catch((error: Error & { code?: string }) => say(error.code));
    const events: string[] = [];
    const two = new Writable({ write: (_chunk, _encoding, done) => done(new Error('full')) });
    for (const name of ['error', 'close', 'finish']) two.on(name, () => events.push(name));
    two.write('x', () => events.push('callback'));
    await new Promise((resolve) => two.once('close', resolve));
    say(events, two.errored?.message, two.writable);
    say(stream.isReadable(new PassThrough()), stream.isErrored(two));
  },
  async 'backpressure makes the writer wait'(say) {
    const slow = new Writable({
      highWaterMark: 4,
      write: (_chunk, _encoding, done) => void setTimeout(done, 1),
    });
    say(slow.write('ab'), slow.write('cd'), slow.writableNeedDrain);
    slow.once('drain', () => say('drain', slow.writableLength));
    slow.end();
    await finished(slow);
    say(slow.writableFinished);
  },
};
