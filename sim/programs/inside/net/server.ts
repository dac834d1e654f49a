/** Servers: what listens is found by its port when a connection opens. */
import { EventEmitter } from 'node:events';
import type { NodeId } from '../../../engine/index.ts';
import { running } from '../../turn.ts';
import { PROBE, type Opening, type Part } from '../part.ts';
import type { Listening } from '../running.ts';
import { expectPort, isGiven, normalize, type Options } from './arguments.ts';
import { networkError } from './errors.ts';
import { LOOPBACK } from './names.ts';
import { receiveHere, transmit } from './loopback.ts';
import { Socket } from './socket.ts';

/** A server with what `makeListener` has put upon it. */
export interface Server extends EventEmitter, Listening {
  allowHalfOpen?: boolean;
  maxConnections?: number;
  closeIdleConnections?: () => void;
  /** Set by servers that expect TLS. */
  expectsTls?: boolean;
  welcome(socket: Socket): void;
}

/** Gives a server our way to listen; also a real http server, which then needs no real socket. */
export function makeListener(server: Server): void {
  const open = new Set<Socket>();
  let port: number | string | null = null;
  let isClosing = false;
  const finish = () => {
    if (port !== null || open.size > 0 || !isClosing) return;
    isClosing = false;
    process.nextTick(() => server.emit('close'));
  };
  const methods = {
    listen(...given: unknown[]) {
      const it = running();
      const [options, callback] = normalize(given);
      if (callback !== null) server.once('listening', callback);
      if (isGiven(options.port)) {
        expectPort('options.port', options.port);
      }
      const wanted = options.path ?? (Number(options.port ?? 0) || it.ports++);
      if (port !== null || it.servers.has(wanted)) {
        const error =
          port === null
            ? networkError('EADDRINUSE', 'listen', options.host ?? '::', wanted)
            : Object.assign(new Error('Listen method has been called more than once'), {
                code: 'ERR_SERVER_ALREADY_LISTEN',
              });
        process.nextTick(() => server.emit('error', error));
        return server;
      }
      port = wanted;
      it.servers.set(port, server);
      process.nextTick(() => {
        if (port !== null) server.emit('listening');
      });
      return server;
    },
    address: () => (typeof port === 'number' ? { address: '::', family: 'IPv6', port } : port),
    close(callback?: (error?: Error) => void) {
      if (port === null) {
        const error = Object.assign(new Error('Server is not running.'), {
          code: 'ERR_SERVER_NOT_RUNNING',
        });
        if (callback !== undefined) process.nextTick(callback, error);
        return server;
      }
      if (callback !== undefined) server.once('close', () => callback());
      running().servers.delete(port);
      port = null;
      isClosing = true;
      server.closeIdleConnections?.();
      finish();
      return server;
    },
    getConnections(callback: (error: null, count: number) => void) {
      process.nextTick(callback, null, open.size);
      return server;
    },
    ref() {
      server.holds = true;
      return server;
    },
    unref() {
      server.holds = false;
      return server;
    },
    welcome(socket: Socket) {
      if (server.maxConnections !== undefined && open.size >= server.maxConnections) {
        const { localAddress, localPort, remoteAddress, remotePort } = socket;
        socket.destroy();
        server.emit('drop', { localAddress, localPort, remoteAddress, remotePort });
        return;
      }
      open.add(socket);
      socket.server = server;
      socket.once('close', () => {
        open.delete(socket);
        finish();
      });
      server.emit('connection', socket);
    },
    [Symbol.for('nodejs.asyncDispose')]: () =>
      new Promise((resolve) =>
        (server as unknown as { close(done: unknown): void }).close(resolve),
      ),
  };
  Object.assign(server, methods);
  const listening = { get: () => port !== null, set() {}, configurable: true };
  Object.defineProperty(server, 'listening', listening);
}

type Listener = (socket: Socket) => void;

export type Serving = [
  options?: (Options & { pauseOnConnect?: boolean }) | Listener | undefined,
  listener?: Listener | undefined,
];

export class NetServer extends EventEmitter {
  constructor(...given: Serving) {
    super();
    setUpServer(this, ...given);
  }
}

export function setUpServer(server: NetServer, ...[options, listener]: Serving): void {
  const [asked, call] = typeof options === 'function' ? [{}, options] : [options, listener];
  const { allowHalfOpen = false, pauseOnConnect = false } = asked ?? {};
  if (call !== undefined) server.on('connection', call);
  makeListener(Object.assign(server as Server, { allowHalfOpen, pauseOnConnect }));
}

/** A part of a connection has arrived: at its socket, or at a server when it opens one. */
export function receive(from: NodeId, part: Part): void {
  const it = running();
  const socket = it.sockets.get(`${part.key}${part.up ? '<' : '>'}`);
  if (socket !== undefined) {
    socket.link.receive(part);
    return;
  }
  if (part.reset === true) return;
  const [first] = part.items;
  const opening = typeof first === 'object' && first !== null ? first : null;
  const server =
    opening === null ? undefined : (it.servers.get(opening.port) as Server | undefined);
  if (opening !== null && server !== undefined && mayTalk(server, opening)) {
    welcome(server, from, part, opening);
  } else if (part.got === PROBE || part.items.some((item) => item !== null)) {
    // Nobody listens, or a former life of this node did.
    transmit(from, { key: part.key, up: !part.up, reset: true, items: [], got: 0 });
  }
}

receiveHere(receive);

/** One side that speaks TLS and one that does not end in a broken connection. */
function mayTalk(server: Server, { tls }: Opening): boolean {
  return (tls !== undefined) === (server.expectsTls === true);
}

function welcome(server: Server, from: NodeId, part: Part, opening: Opening): void {
  const it = running();
  const socket = new Socket({ allowHalfOpen: server.allowHalfOpen ?? false });
  const address = from === it.id ? LOOPBACK : (it.birth.hosts.address(from) ?? LOOPBACK);
  socket.accept(from, part.key, opening.port, opening.from, address);
  server.welcome(socket);
  if (!(server as { pauseOnConnect?: boolean }).pauseOnConnect) socket.read(0);
  socket.link.receive(part);
}
