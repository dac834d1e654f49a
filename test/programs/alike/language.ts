/** Explicit resource management, Temporal, and the functions of Node that belong with them. */
import { AsyncLocalStorage } from 'node:async_hooks';
import crypto from 'node:crypto';
import channels from 'node:diagnostics_channel';
import dns from 'node:dns';
import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import http2 from 'node:http2';
import net from 'node:net';
import { getDefaultHighWaterMark, PassThrough, Writable } from 'node:stream';
import { getCallSites, promisify } from 'node:util';
import vm from 'node:vm';
import zlib from 'node:zlib';
import { nextEvent, pause, type Cases } from './case.ts';
import { asCases, wrong } from './rows.ts';

const isNow = (ms: number): boolean => Math.abs(ms - Date.now()) < 60_000;

async function connected(server: http2.Http2Server): Promise<http2.ClientHttp2Session> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return http2.connect(`http://127.0.0.1:${(server.address() as net.AddressInfo).port}`);
}

export const language: Cases = asCases('language', {
  defaults: () => [
    process.versions.node.split('.')[0],
    navigator.userAgent,
    getDefaultHighWaterMark(false),
    net.getDefaultAutoSelectFamilyAttemptTimeout(),
  ],
  'the present': () => [
    isNow(Temporal.Now.instant().epochMilliseconds),
    isNow(Temporal.Now.plainDateTimeISO().toZonedDateTime('UTC').epochMilliseconds),
    Temporal.Now.zonedDateTimeISO('Asia/Tokyo').offset,
    Temporal.Now.timeZoneId(),
    isNow(fs.statSync('f').mtimeInstant.epochMilliseconds),
  ],
  'own globals of a context'() {
    const sandbox = { Temporal: 'polyfill' };
    return [vm.runInNewContext('[Temporal, typeof Date].join()', sandbox), Object.keys(sandbox)];
  },
  async 'using of timers'() {
    const fired: string[] = [];
    {
      using _timer = setTimeout(() => fired.push('timer'), 1);
      using _immediate = setImmediate(() => fired.push('immediate'));
    }
    await pause(5);
    return fired;
  },
  async 'using of streams, files and servers'() {
    const streams = [new PassThrough(), new Writable()] as const;
    const [file, server] = [await fs.promises.open('f'), http.createServer()];
    await once(server.listen(0, '127.0.0.1'), 'listening');
    {
      await using all = new AsyncDisposableStack();
      for (const one of [...streams, file, server]) all.use(one);
    }
    return [streams.map(({ destroyed }) => destroyed), file.fd, server.listening];
  },
  async 'scope of a storage'() {
    const storage = new AsyncLocalStorage({ defaultValue: 1, name: 'mine' });
    const inScope = () => {
      using _scope = storage.withScope(2);
      return pause(1).then(() => storage.getStore());
    };
    return [storage.name, await inScope(), storage.getStore()];
  },
  'store of a traced call'() {
    const storage = new AsyncLocalStorage<number>();
    const channel = channels.tracingChannel<object, number>('stored');
    channel.start.bindStore(storage, () => 7);
    return [channel.traceSync(() => storage.getStore()), storage.getStore()];
  },
  async 'negative delay'() {
    const warned = once(process, 'warning');
    setTimeout(() => {}, -1);
    return ((await warned)[0] as Error).name;
  },
  'call sites'() {
    const caller = () => getCallSites(1);
    return caller().map((site) => [site.functionName, Object.keys(site).toSorted()]);
  },
  'UUID of version 7'() {
    const id = crypto.randomUUIDv7();
    return [id[14], isNow(parseInt(id.replace('-', '').slice(0, 12), 16))];
  },
  async 'key object as a web key'() {
    const algorithm = { name: 'HMAC', hash: 'SHA-256' };
    const key = crypto.createSecretKey('secret', 'utf8').toCryptoKey(algorithm, false, ['sign']);
    return Buffer.from(await crypto.subtle.sign('HMAC', key, Buffer.from('a'))).toString('hex');
  },
  async 'web key as a key object'() {
    const key = await crypto.subtle.generateKey({ name: 'AES-GCM', length: 128 }, true, [
      'encrypt',
    ]);
    return crypto.KeyObject.from(key).symmetricKeySize;
  },
  async 'public key of a web key'() {
    const algorithm = { name: 'ECDSA', namedCurve: 'P-256' };
    const { privateKey } = await crypto.subtle.generateKey(algorithm, false, ['sign']);
    const key = await crypto.subtle.getPublicKey(privateKey, ['verify']);
    return [key.type, key.algorithm.name, key.extractable, key.usages];
  },
  zstd: async () =>
    String(await promisify(zlib.zstdDecompress)(await promisify(zlib.zstdCompress)('abc'))),
  'cloned response': () => new Response(ReadableStream.from([Buffer.from('a')])).clone().text(),
  'recursive rmdir': () => Reflect.apply(fs.rmdirSync, fs, ['d', { recursive: true }]),
  'stat of nothing': () => fs.promises.stat('none', wrong({ throwIfNoEntry: false })),
  'fields of stats and entries': () => [
    Object.keys(fs.statSync('f')),
    fs.readdirSync('d', { withFileTypes: true }).map((one) => Object.keys(one)),
  ],
  'lookup of no name': () => dns.promises.lookup(''),
  async 'a closed HTTP/2 server closes its sessions'() {
    const server = http2.createServer();
    server.on('stream', (stream: http2.ServerHttp2Stream, { ':path': path = '' }) =>
      stream.respond([':status', '204', 'a', path]),
    );
    const session = await connected(server);
    const [{ a }] = await once(session.request([':path', '/raw']), 'response');
    await Promise.all([promisify(server.close.bind(server))(), once(session, 'close')]);
    return [a, ((await nextEvent(session.request(), 'error')) as NodeJS.ErrnoException).code];
  },
  async 'a cancelled HTTP/2 request does not end'() {
    const server = http2.createServer();
    const session = await connected(server);
    const asked = session.request({ ':method': 'POST' });
    asked.on('error', () => {}).write('a part');
    const [request] = (await once(server, 'request')) as [http2.Http2ServerRequest];
    let hasEnded = false;
    request.on('end', () => (hasEnded = true)).resume();
    session.destroy();
    await nextEvent(request, 'close');
    await pause(5);
    server.close();
    return hasEnded;
  },
});
