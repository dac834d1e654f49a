/** node:http2. Node sends from the real event loop, so sessions and streams are reimplemented. */
import type http from 'node:http';
import http2 from 'node:http2';
import { httpModule } from '../modules/http.ts';
import { secure, tls } from '../tls/index.ts';
import { net, type Socket } from '../net/index.ts';
import { NetServer } from '../net/server.ts';
import { mayBePreface } from './frames.ts';
import { Session } from './session.ts';

type Listener = (...given: unknown[]) => void;
interface Options {
  readonly settings?: object;
  readonly allowHTTP1?: boolean;
  readonly createConnection?: (origin: URL, options: Options) => Socket;
}
type Given = [options?: Options | Listener, listener?: Listener];

const sorted = ([first = {}, second]: Given): [Options, Listener | undefined] =>
  typeof first === 'function' ? [{}, first] : [first, second];

class Server extends NetServer {
  timeout = 0;
  private settings: object;

  constructor(isSecure: boolean, options: Options, listener?: Listener) {
    super();
    const { settings = {}, allowHTTP1 } = options;
    const ALPNProtocols = allowHTTP1 === true ? ['h2', 'http/1.1'] : ['h2'];
    if (isSecure) secure(this, { ALPNProtocols, ...(options as object) });
    this.settings = settings;
    if (listener !== undefined) this.on('request', listener);
    this.on(isSecure ? 'secureConnection' : 'connection', (socket: Socket) => {
      if (isSecure && allowHTTP1 === true) this.serveEither(socket);
      else this.serve(socket);
    });
  }
  setTimeout(ms: number, callback?: Listener): this {
    this.timeout = ms;
    return callback === undefined ? this : this.on('timeout', callback);
  }
  updateSettings(settings: object): void {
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
    const session = new Session(socket, null, this.settings);
    session.on('error', (error) => this.emit('sessionError', error, session));
    session.setTimeout(this.timeout, () => {
      if (!this.emit('timeout', session)) session.destroy();
    });
    session.on('stream', (stream: http2.ServerHttp2Stream, headers, flags, raw) => {
      this.emit('stream', stream, headers, flags, raw);
      if (this.listenerCount('request') === 0) return;
      const request = new http2.Http2ServerRequest(stream, headers, {}, raw);
      // Node's class looks for the socket under a private symbol.
      Object.defineProperty(request, 'socket', { value: socket });
      this.emit('request', request, new http2.Http2ServerResponse(stream));
    });
    this.emit('session', session);
  }
}

function connect(authority: string | URL, ...given: Given): Session {
  const [options, listener] = sorted(given);
  const origin = new URL(authority);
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
  const session = new Session(socket, origin, options.settings);
  return listener === undefined ? session : session.once('connect', listener);
}

export const http2Module = {
  ...http2,
  connect,
  createServer: (...given: Given) => new Server(false, ...sorted(given)),
  createSecureServer: (...given: Given) => new Server(true, ...sorted(given)),
  performServerHandshake: (socket: Socket, { settings }: Options = {}) =>
    new Session(socket, null, settings),
};
