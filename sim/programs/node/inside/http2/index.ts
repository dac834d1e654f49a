/** node:http2. Node sends from the real event loop, so sessions and streams are reimplemented. */
import type http from 'node:http';
import http2 from 'node:http2';
import { promisify } from 'node:util';
import { httpModule } from '../modules/http.ts';
import { secure, tls } from '../tls/index.ts';
import { net, type Socket } from '../net/index.ts';
import { listenerMethods, NetServer } from '../net/server.ts';
import { expectOptions } from '../net/arguments.ts';
import { expectFunction, expectType } from '../wrong-argument.ts';
import { failure, mayBePreface } from './frames.ts';
import { Session, type SessionOptions } from './session.ts';

type Listener = (...given: unknown[]) => void;
interface Options extends SessionOptions {
  readonly allowHTTP1?: boolean;
  readonly Http2ServerRequest?: typeof http2.Http2ServerRequest;
  readonly Http2ServerResponse?: typeof http2.Http2ServerResponse;
  readonly createConnection?: (origin: URL, options: Options) => Socket;
}
type Given = [options?: Options | Listener, listener?: Listener];

function sorted([first = {}, second]: Given): [Options, Listener | undefined] {
  if (typeof first === 'function') return [{}, first];
  expectType('options', 'object', first);
  expectOptions(first, { settings: 'object' });
  return [first, second];
}

class Server extends NetServer {
  timeout = 0;
  private settings: object;
  private readonly options: Options;
  private readonly sessions = new Set<Session>();

  constructor(isSecure: boolean, options: Options, listener?: Listener) {
    super(options as object);
    this.options = options;
    const { settings = {}, allowHTTP1 } = options;
    const ALPNProtocols = allowHTTP1 === true ? ['h2', 'http/1.1'] : ['h2'];
    const chooses = 'ALPNCallback' in options;
    if (isSecure) secure(this, { ...(!chooses && { ALPNProtocols }), ...(options as object) });
    this.settings = settings;
    if (listener !== undefined) this.on('request', listener);
    this.on(isSecure ? 'secureConnection' : 'connection', (socket: Socket) => {
      if (isSecure && allowHTTP1 === true) this.serveEither(socket);
      else if (Reflect.get(socket, 'alpnProtocol') !== false) this.serve(socket);
      else if (!this.emit('unknownProtocol', socket)) socket.end('HTTP/1.0 403 Forbidden\r\n\r\n');
    });
  }
  setTimeout(ms: number, callback?: Listener): this {
    if (callback !== undefined) expectFunction('callback', callback);
    this.timeout = ms;
    return callback === undefined ? this : this.on('timeout', callback);
  }
  close(callback?: Listener): void {
    Reflect.apply(listenerMethods['close']?.value as Listener, this, [callback]);
    for (const session of this.sessions) session.close();
  }
  updateSettings(settings: object): void {
    http2.getPackedSettings(settings);
    this.settings = { ...this.settings, ...settings };
  }
  private serveEither(socket: Socket): void {
    socket.on('error', () => socket.destroy());
    socket.once('data', (bytes: Buffer) => {
      if (mayBePreface(bytes.toString('latin1'))) this.serve(socket);
      else {
        const older = (httpModule as typeof http).createServer((...both) =>
          this.emit('request', ...both),
        );
        older.emit('connection', socket);
      }
      socket.unshift(bytes);
    });
  }
  private serve(socket: Socket): void {
    const session = Object.assign(
      new Session(socket, null, { ...this.options, settings: this.settings }),
      { server: this },
    );
    this.sessions.add(session);
    session.once('close', () => this.sessions.delete(session));
    session.on('error', (error) => this.emit('sessionError', error, session));
    session.setTimeout(this.timeout, () => {
      if (!this.emit('timeout', session)) session.destroy();
    });
    session.on('stream', (stream: http2.ServerHttp2Stream, headers, flags, raw) => {
      this.emit('stream', stream, headers, flags, raw);
      if (this.listenerCount('request') > 0) this.onRequest(stream, headers, raw);
    });
    this.emit('session', session);
  }
  private onRequest(
    stream: http2.ServerHttp2Stream,
    headers: http2.IncomingHttpHeaders,
    raw: string[],
  ): void {
    const { Http2ServerRequest, Http2ServerResponse } = { ...http2, ...this.options };
    const request = new Http2ServerRequest(stream, headers, {}, raw);
    const response = new Http2ServerResponse(stream);
    const { expect, ':method': method } = headers;
    if (method === 'CONNECT') {
      if (!this.emit('connect', request, response)) response.writeHead(405).end();
    } else if (expect === undefined) this.emit('request', request, response);
    else if (expect !== '100-continue') {
      if (!this.emit('checkExpectation', request, response)) response.writeHead(417).end();
    } else if (!this.emit('checkContinue', request, response)) {
      response.writeContinue();
      this.emit('request', request, response);
    }
  }
}

function originOf(authority: string | Partial<URL>): URL {
  if (typeof authority === 'string') return new URL(authority);
  expectType('authority', 'object', authority);
  const { protocol = 'https:', hostname, host, port } = authority;
  const origin = new URL(`${protocol}//${hostname || host || 'localhost'}`);
  return Object.assign(origin, port && { port });
}

function connect(authority: string | URL, ...given: Given): Session {
  const [options, listener] = sorted(given);
  const origin = originOf(authority);
  if (options.createConnection === undefined && !/^https?:$/.test(origin.protocol)) {
    throw failure('UNSUPPORTED_PROTOCOL', `protocol "${origin.protocol}" is unsupported.`);
  }
  const [way, port] = origin.protocol === 'https:' ? [tls, 443] : [net, 80];
  const host = origin.hostname.replace(/^\[|\]$/g, '');
  const socket =
    options.createConnection?.(origin, options) ??
    way.connect({
      host,
      servername: net.isIP(host) ? '' : host,
      port: origin.port || port,
      ALPNProtocols: ['h2'],
      ...options,
    });
  const session = new Session(socket, origin, options);
  return listener === undefined ? session : session.once('connect', listener);
}

Object.assign(connect, {
  [promisify.custom]: (authority: string, options?: Options) =>
    new Promise((resolve, reject) => {
      const session: Session = connect(authority, options ?? {}, () =>
        resolve(session.off('error', reject)),
      );
      session.once('error', reject);
    }),
});

export const http2Module = {
  ...http2,
  connect,
  createServer: (...given: Given) => new Server(false, ...sorted(given)),
  createSecureServer: (...given: Given) => new Server(true, ...sorted(given)),
  performServerHandshake: (socket: Socket, options: Options = {}) =>
    new Session(socket, null, options),
};
