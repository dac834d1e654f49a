/**
 * TLS by name, without encryption: both ends have to speak it, and certificates are not looked
 * at.
 */
import type { EventEmitter } from 'node:events';
import { normalize, type Options } from '../net/arguments.ts';
import { NetServer, type Server as Listening } from '../net/server.ts';
import { Socket } from '../net/socket.ts';

interface SecureOptions extends Options {
  readonly servername?: string;
  /** A connection that turns to TLS on its way (STARTTLS). */
  readonly socket?: Socket;
}

/** What packages ask of an encrypted socket. */
const session = {
  encrypted: true,
  authorized: true,
  authorizationError: null,
  alpnProtocol: false,
  getPeerCertificate: () => ({}),
  getCertificate: () => ({}),
  getCipher: () => ({ name: 'TLS_AES_256_GCM_SHA384', version: 'TLSv1.3' }),
  getProtocol: () => 'TLSv1.3',
  getSession: () => undefined,
  isSessionReused: () => false,
  setServername() {},
};

/** A socket on which TLS is spoken from now on. */
export function encrypt<Kind extends EventEmitter>(socket: Kind): Kind {
  return Object.assign(socket, session);
}

class TLSSocket extends Socket {
  constructor(socket?: Socket | null, options: SecureOptions = {}) {
    super(options);
    this.tlsName = options.servername ?? options.host ?? 'localhost';
    encrypt(this);
    this.once('connect', () => this.emit('secureConnect'));
    if (socket instanceof Socket) {
      process.nextTick(() => socket.emit('secure'));
      return encrypt(socket);
    }
    // Packages look there for the class by which Node wraps streams that are no sockets.
    if (socket) Object.assign(this, { _handle: { _parentWrap: socket } });
  }
}

function connect(...given: unknown[]): Socket {
  const [options, callback] = normalize(given);
  const asked = { ...options, ...(given.find((one) => typeof one === 'object') as SecureOptions) };
  if (asked.socket !== undefined) {
    const socket = encrypt(asked.socket);
    if (callback !== null) socket.once('secureConnect', callback);
    process.nextTick(() => socket.emit('secureConnect'));
    return socket;
  }
  const socket = new TLSSocket(null, asked);
  if (callback !== null) socket.once('secureConnect', callback);
  return socket.connect(asked);
}

class SecureServer extends NetServer {
  constructor(options?: object, listener?: (socket: Socket) => void) {
    super(typeof options === 'function' ? {} : options);
    (this as unknown as Listening).expectsTls = true;
    const call = typeof options === 'function' ? (options as () => void) : listener;
    if (call !== undefined) this.on('secureConnection', call);
    this.on('connection', (socket: Socket) => this.emit('secureConnection', encrypt(socket)));
  }
}

export const tls = {
  TLSSocket,
  Server: SecureServer,
  connect,
  createServer: (options?: object, listener?: (socket: Socket) => void) =>
    new SecureServer(options, listener),
  createSecureContext: () => ({ context: {} }),
  checkServerIdentity: () => undefined,
  getCiphers: () => ['tls_aes_256_gcm_sha384'],
  rootCertificates: [],
  DEFAULT_MIN_VERSION: 'TLSv1.2',
  DEFAULT_MAX_VERSION: 'TLSv1.3',
};
