/** Values and errors that Node's modules create, and the options of reimplemented functions. */
import channels from 'node:diagnostics_channel';
import events, { EventEmitter, on, once } from 'node:events';
import http from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import querystring from 'node:querystring';
import { Duplex, PassThrough, Readable } from 'node:stream';
import { finished, pipeline } from 'node:stream/promises';
import timers from 'node:timers/promises';
import util from 'node:util';
import v8 from 'node:v8';
import { pause, sayResult, type Cases } from './case.ts';

const nameOf = (error: Error) => error.name;

export const values: Cases = {
  'values of modules equal literals'(say) {
    const state = { log: [{ at: new Date(5) }], seen: new Map([[1, new Set([[2]])]]) };
    const pairs = [
      [v8.deserialize(v8.serialize(state)), state],
      [querystring.parse('a=1&a=2')['a'], ['1', '2']],
      [[...new URLSearchParams('a=1')], [['a', '1']]],
      [path.parse('/a.b'), { root: '/', dir: '/', base: 'a.b', ext: '.b', name: 'a' }],
      [Buffer.from('a').toJSON(), { type: 'Buffer', data: [97] }],
      [new EventEmitter().on('a', say).eventNames(), ['a']],
    ];
    say(pairs.map(([made, literal]) => util.isDeepStrictEqual(made, literal)).join());
  },
  async 'headers are a plain object'(say) {
    const server = http.createServer((request, response) => {
      say(Object.getPrototypeOf(request.headers) === Object.prototype);
      say(request.rawHeaders.constructor === Array);
      response.setHeader('set-cookie', ['a', 'b']).end();
    });
    await once(server.listen(0), 'listening');
    const asked = http.get({ port: (server.address() as AddressInfo).port, agent: false });
    const [answer] = (await once(asked, 'response')) as [http.IncomingMessage];
    say(util.isDeepStrictEqual(answer.resume().headers['set-cookie'], ['a', 'b']));
    server.close();
  },
  'errors have the constructors of the program'(say) {
    const works = [() => new URL('?'), () => Buffer.alloc(-1), () => JSON.parse('{') as unknown];
    for (const work of [...works, () => BigInt(0.5), () => Symbol.keyFor(1 as never)]) {
      try {
        work();
      } catch (error) {
        const { constructor, name } = error as Error;
        say(name, [TypeError, RangeError, SyntaxError].indexOf(constructor as never));
      }
    }
  },
  async 'options of pipeline and of operators'(say) {
    const open = new PassThrough();
    await pipeline(Readable.from(['a']), open, { end: false });
    say(open.writableEnded);
    let [active, most] = [0, 0];
    const slow = async (n: number) => {
      most = Math.max(most, ++active);
      await pause(2);
      active--;
      return n;
    };
    say(await Readable.from([1, 2, 3, 4]).map(slow, { concurrency: 2 }).toArray(), most);
    say(await Readable.from([1]).toArray({ signal: AbortSignal.abort() }).catch(nameOf));
    say(await Readable.from([null]).toArray().catch(nameOf));
  },
  async 'web streams in a pipeline'(say) {
    const decoder = new TextDecoderStream('latin1');
    const source = new Blob([new Uint8Array([228])]).stream();
    const parts = [source, decoder, new WritableStream({ write: (text) => say(text) })];
    await pipeline(parts as unknown as [Duplex, Duplex, Duplex]);
    const closing = new ReadableStream({ start: (controller) => controller.close() });
    await finished(closing as never);
    const both = Duplex.fromWeb(Duplex.toWeb(new PassThrough()));
    say(String((await once(both.end('through'), 'data'))[0]));
  },
  async 'options of events'(say) {
    const source = Object.assign(new EventEmitter(), {
      pause: () => say('pause'),
      resume: () => say('resume'),
    });
    const all = on(source, 'x', { highWaterMark: 1 });
    for (const n of [1, 2]) source.emit('x', n);
    say(await all.next(), await all.next());
    const target = new EventTarget();
    say(await once(target, 'x', { signal: AbortSignal.timeout(1) }).catch(nameOf));
    sayResult(say, () => on(source, 'x', { signal: 1 as never }));
    await new Promise((done) => events.addAbortListener(AbortSignal.abort(), done));
    await util.aborted(AbortSignal.timeout(1), target);
  },
  async 'options of timers with promises'(say) {
    const count = () => process.getActiveResourcesInfo().filter((one) => one === 'Timeout').length;
    const before = count();
    const unreferenced = timers.setTimeout(1, 'late', { ref: false });
    say(count() - before, await unreferenced);
    const beats = timers.setInterval(1, 'beat')[Symbol.asyncIterator]();
    await beats.next();
    await pause(20);
    say(await Promise.race([beats.next(), timers.setImmediate('no beat was kept')]));
    await beats.return?.();
  },
  async 'a traced promise'(say) {
    const tracing = channels.tracingChannel('job');
    const listener = (context: unknown) => say(context);
    tracing.asyncEnd.subscribe(listener);
    say(await tracing.tracePromise(() => Promise.resolve(5), {}));
    say(tracing.asyncEnd.unsubscribe(listener));
  },
};
