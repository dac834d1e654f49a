/** node:tls: a handshake with real certificates, and no encryption. */
import { EventEmitter } from 'node:events';
import type { Duplex } from 'node:stream';
import real from 'node:tls';
import { expectOptions, normalize } from '../net/arguments.ts';
import { isListener, NetServer, setUpServer } from '../net/server.ts';
import type { Socket } from '../net/socket.ts';
import { refusing } from '../refusal.ts';
import { clearTimeout, setTimeout } from '../timers.ts';
import { coded, expectType, wrongValue } from '../wrong-argument.ts';
import { defaults, SecureContext } from './certificates.ts';
import { TLSSocket, type SecureOptions } from './socket.ts';

type Listener = (socket: TLSSocket) => void;

function connect(...given: unknown[]): Socket {
  const [place] = normalize(given);
  const asked = Object.assign(
    {},
    place,
    ...given.filter((one) => typeof one === 'object'),
  ) as SecureOptions;
  expectOptions(asked, { checkServerIdentity: 'function', minDHSize: 'number' });
  const socket = new TLSSocket(asked.socket, asked);
  const callback = given.at(-1);
  if (typeof callback === 'function') socket.once('secureConnect', callback as () => void);
  if (!asked.socket) (socket.transport as Socket).connect({ ...asked, signal: undefined });
  if ((socket.transport as Socket).connecting) socket.once('connect', () => socket._start());
  else socket._start();
  return socket as unknown as Socket;
}

/** Makes a server perform a handshake on each connection, and then emit `secureConnection`. */
export function secure(server: EventEmitter, options: SecureOptions): void {
  expectOptions(options, { handshakeTimeout: 'number', SNICallback: 'function' });
  if (options.ALPNCallback && options.ALPNProtocols) {
    const message = 'The ALPNCallback and ALPNProtocols TLS options are mutually exclusive';
    throw coded('ERR_TLS_ALPN_CALLBACK_WITH_PROTOCOLS', message, TypeError);
  }
  let secureContext = new SecureContext(options);
  let ticketKeys = options.ticketKeys ?? Buffer.alloc(48);
  const named: [pattern: RegExp, context: SecureContext][] = [];
  const byName: SecureOptions['SNICallback'] = (name, done) =>
    done(null, named.findLast(([pattern]) => pattern.test(name))?.[1]);
  Object.assign(server, {
    requestCert: options.requestCert === true,
    rejectUnauthorized: options.rejectUnauthorized !== false,
    setSecureContext(next: SecureOptions) {
      expectType('options', 'object', next);
      secureContext = new SecureContext(next);
    },
    addContext(name: string, context: SecureOptions | SecureContext) {
      if (!name) {
        const message = '"servername" is required parameter for Server.addContext';
        throw coded('ERR_TLS_REQUIRED_SERVER_NAME', message);
      }
      const pattern = name
        .split('*')
        .map((text) => RegExp.escape(text))
        .join('[^.]*');
      const made = context instanceof SecureContext ? context : new SecureContext(context);
      named.push([new RegExp(`^${pattern}$`), made]);
    },
    // The keys have no effect, because sessions are never resumed.
    getTicketKeys: () => Buffer.from(ticketKeys),
    setTicketKeys(keys: Buffer) {
      if (keys?.byteLength !== 48) throw wrongValue('keys', keys, 'must be exactly 48 bytes');
      ticketKeys = Buffer.from(keys);
    },
  });
  server.on('connection', (transport: Duplex) => {
    const { SNICallback = byName, handshakeTimeout = 120_000 } = options;
    const socket = new TLSSocket(transport, {
      ...options,
      SNICallback,
      secureContext,
      isServer: true,
    });
    const late = () => socket.destroy(coded('ERR_TLS_HANDSHAKE_TIMEOUT', 'TLS handshake timeout'));
    const timer = setTimeout(late, handshakeTimeout).unref();
    const failed = (error: Error) => server.emit('tlsClientError', error, socket);
    socket.on('error', failed).once('close', () => clearTimeout(timer));
    socket.once('secure', () => {
      clearTimeout(timer);
      if (options.pauseOnConnect === true) socket.pause();
      server.emit('secureConnection', Object.assign(socket.off('error', failed), { server }));
    });
  });
}

/** Server is a function, as in Node, so that it also works without `new`. */
function Server(this: unknown, first?: SecureOptions | Listener, second?: Listener): NetServer {
  const server = (
    this instanceof Server ? this : Object.create(Server.prototype as object)
  ) as NetServer;
  const [options = {}, listener] = typeof first === 'function' ? [{}, first] : [first, second];
  Reflect.apply(EventEmitter, server, []);
  setUpServer(server, options as object);
  secure(server, options ?? {});
  return listener === undefined ? server : server.on('secureConnection', listener);
}
Object.setPrototypeOf(Server.prototype, NetServer.prototype);
// In Node, HTTPS servers inherit from tls.Server.
Object.defineProperty(Server, Symbol.hasInstance, {
  value(this: () => void, value: unknown): boolean {
    const inherits = Function.prototype[Symbol.hasInstance].call(this, value);
    return inherits || (this === Server && isListener(value) && 'addContext' in Object(value));
  },
});

/** The machine has no certificates but Node's own. */
function getCACertificates(type: string = 'default'): readonly string[] {
  expectType('type', 'string', type);
  if (type === 'default' || type === 'bundled') return [...real.rootCertificates];
  if (type === 'system' || type === 'extra') return [];
  throw wrongValue('type', type, 'is invalid');
}

export const tls = Object.assign(defaults, {
  TLSSocket,
  Server,
  SecureContext,
  connect,
  createServer: (options?: SecureOptions, listener?: Listener): NetServer =>
    Server(options, listener),
  createSecureContext: (options?: SecureOptions): SecureContext => new SecureContext(options),
  checkServerIdentity: real.checkServerIdentity,
  getCiphers: (): string[] => [...real.getCiphers()],
  convertALPNProtocols: Reflect.get(real, 'convertALPNProtocols') as unknown,
  rootCertificates: real.rootCertificates,
  CLIENT_RENEG_LIMIT: 3,
  CLIENT_RENEG_WINDOW: 600,
  DEFAULT_ECDH_CURVE: 'auto',
  getCACertificates,
  ...refusing('tls', 'setDefaultCACertificates', 'use the option ca'),
  ...refusing('tls', 'getCertificateCompressionAlgorithms', 'certificates are not compressed'),
});
