/** The events of HTTP/2 streams and sessions, at both ends. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import http2, {
  type ClientHttp2Session,
  type ClientHttp2Stream,
  type Http2Server,
  type ServerHttp2Stream,
} from 'node:http2';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { nextEvent, sayResult, type Cases, type Say } from './case.ts';

async function talk(server: Http2Server, work: (session: ClientHttp2Session) => Promise<unknown>) {
  await nextEvent(server.listen(0, '127.0.0.1'), 'listening');
  const session = http2.connect(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
  await work(session);
  session.close();
  await new Promise((closed) => server.close(closed));
}

async function tell(stream: ClientHttp2Stream, say: Say): Promise<void> {
  let body = '';
  stream.on('response', (headers) => say(headers[':status'], headers['set-cookie']));
  stream.on('trailers', ({ sum }) => say('trailers', sum));
  stream.on('error', ({ message }) => say(message));
  await nextEvent(
    stream.setEncoding('utf8').on('data', (text) => (body += text)),
    'close',
  );
  say(body.length, body.slice(0, 9), stream.rstCode);
}

export const http2Cases: Cases = {
  'HTTP/2 carries headers, long bodies and trailers'(say) {
    const server = http2.createServer((request, response) => {
      say(request.method, request.url, request.httpVersion);
      response.addTrailers({ sum: 7 });
      request.pipe(response.writeHead(201, { 'Set-Cookie': ['a', 'b'] }));
    });
    return talk(server, async (session) => {
      await tell(session.request({ ':method': 'PUT' }).end('é\n'.repeat(70_000)), say);
      await tell(session.request({ ':path': '/empty' }), say);
    });
  },
  'an HTTP/2 stream is refused or cancelled, and its session continues'(say) {
    const server = http2.createServer();
    return talk(server, async (session) => {
      server.once('stream', (stream) => stream.on('error', () => {}).close(7));
      await tell(session.request(), say);
      const asked = session.request();
      const taken = (await nextEvent(server, 'stream')) as http2.ServerHttp2Stream;
      asked.close(http2.constants.NGHTTP2_CANCEL);
      await nextEvent(taken, 'close');
      say(taken.aborted, taken.rstCode, await new Promise((done) => session.ping(done)));
    });
  },
  'an HTTP/2 response closes, and answers HEAD and Expect'(say) {
    const server = http2.createServer((_request, response) => {
      response.on('close', () => closed++).end('body');
    });
    let closed = 0;
    return talk(server, async (session) => {
      for (const headers of [{ ':method': 'HEAD' }, { expect: '100-continue' }, { expect: 'x' }]) {
        await tell(
          session.request(headers).on('continue', () => say('continue')),
          say,
        );
      }
      say(closed);
      for (const headers of [{ ':x': '1' }, { connection: 'close' }, { ':method': 'CONNECT' }]) {
        sayResult(say, () => session.request(headers));
      }
    });
  },
  'an HTTP/2 server pushes, and limits its streams'(say) {
    let open = 0;
    const server = http2.createServer({ settings: { maxConcurrentStreams: 1 } });
    server.on('stream', (stream: ServerHttp2Stream) => {
      say(++open);
      stream.pushStream({ ':path': '/pushed' }, (_error, pushed) => pushed.end('gift'));
      setTimeout(() => stream.end(String(open--)), 20);
    });
    return talk(server, async (session) => {
      session.on('stream', (pushed, headers) =>
        pushed.on('data', (data: Buffer) => say(headers[':path'], String(data))),
      );
      await nextEvent(session, 'localSettings');
      await Promise.all([1, 2].map(() => nextEvent(session.request().resume(), 'close')));
    });
  },
  'an HTTP/2 server sends a file, or reports why it cannot'(say) {
    const path = join(mkdtempSync(join(tmpdir(), 'alike-')), 'file');
    writeFileSync(path, 'abcdef');
    const server = http2.createServer().on('stream', (stream: ServerHttp2Stream) => {
      const onError = () => stream.respond({ ':status': 404 }, { endStream: true });
      stream.respondWithFile(path, {}, { offset: 1, length: 3, onError });
    });
    return talk(server, async (session) => {
      await tell(session.request(), say);
      rmSync(dirname(path), { recursive: true });
      await tell(session.request(), say);
    });
  },
  'an HTTP/2 session that is closed finishes its streams'(say) {
    const server = http2.createServer().on('stream', (stream) => {
      stream.session?.close();
      setTimeout(() => stream.end('late'), 20);
    });
    return talk(server, async (session) => {
      await tell(session.request(), say);
      say(session.closed);
    });
  },
};
