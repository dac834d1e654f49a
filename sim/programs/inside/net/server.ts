/** TCP servers, and the routing of incoming traffic to servers and sockets. */
import { EventEmitter } from 'node:events';
import type { NodeId } from '../../../engine/index.ts';
import { running } from '../../runtime.ts';
import { needsReset, type Syn, type Segment } from '../part.ts';
import type { Listening } from '../running.ts';
import { refuseOptions } from '../refusal.ts';
import { coded, wrongType, wrongValue } from '../wrong-argument.ts';
import { expectPort, isGiven, normalize, type Options } from './arguments.ts';
import { bind, unbind, type Binding } from './binding.ts';
import { receiveHere, transmit } from './loopback.ts';
import { familyOf, ownAddress, sourceOf } from './names.ts';
import { ANY, findListener } from './ports.ts';
import { Socket } from './socket.ts';

/** The options that a server passes on to its sockets. Node's http server has them as fields. */
type Accepting = Pick<
  Options,
  'allowHalfOpen' | 'pauseOnConnect' | 'keepAlive' | 'highWaterMark' | 'blockList'
> & {
  /** In seconds, as Node stores it. */
  readonly keepAliveInitialDelay?: number;
};

/** A server with the methods that `makeListener` adds. */
export interface Server extends EventEmitter, Listening, Accepting {
  maxConnections?: number;
  closeIdleConnections?: () => void;
  address(): Binding['address'] | null;
  acceptConnection(socket: Socket): void;
}

/** Gives a server simulated `listen` and related methods. Also works on Node's real http server. */
export function makeListener(server: Server): void {
  const open = new Set<Socket>();
  let binding: Binding | null = null;
  let isClosing = false;
  const finish = () => {
    if (binding !== null || open.size > 0 || !isClosing) return;
    isClosing = false;
    process.nextTick(() => server.emit('close'));
  };
  const methods = {
    listen(...given: unknown[]) {
      const [options, callback] = normalize(given);
      if (binding !== null) {
        const message = 'Listen method has been called more than once without closing.';
        throw coded('ERR_SERVER_ALREADY_LISTEN', message);
      }
      refuseOptions('server.listen', options, 'fd handle _handle', 'listen on a port or a path');
      const { port, path, signal } = options;
      if (isGiven(port)) expectPort('options.port', port);
      else if (typeof given[0] === 'object' && given[0] && !('port' in options) && !path) {
        throw wrongValue('options', options, 'must have the property "port" or "path"');
      }
      if (signal !== undefined && typeof signal?.aborted !== 'boolean') {
        throw wrongType('options.signal', 'an instance of AbortSignal', signal);
      }
      if (callback !== null) server.once('listening', callback);
      const bound = bind(server, options);
      if (!('key' in bound)) {
        process.nextTick(() => server.emit('error', bound));
        return server;
      }
      binding = bound;
      const abort = () => void (binding === bound && methods.close());
      if (signal?.aborted === true) process.nextTick(abort);
      else signal?.addEventListener('abort', abort, { once: true });
      process.nextTick(() => binding === bound && server.emit('listening'));
      return server;
    },
    address: () => (binding === null ? null : binding.address),
    close(callback?: (error?: Error) => void) {
      const error = binding === null && coded('ERR_SERVER_NOT_RUNNING', 'Server is not running.');
      if (typeof callback === 'function') {
        server.once('close', () => (error === false ? callback() : callback(error)));
      }
      if (binding !== null) unbind(binding);
      binding = null;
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
    acceptConnection(socket: Socket) {
      const { localAddress, localPort, localFamily, remotePort, remoteFamily } = socket;
      const { remoteAddress: address } = socket;
      if (address && server.blockList?.check(address, familyOf(address).toLowerCase())) {
        socket.destroy();
        return;
      }
      if (isGiven(server.maxConnections) && open.size >= server.maxConnections) {
        socket.destroy();
        const local = { localAddress, localPort, localFamily };
        server.emit('drop', { ...local, remoteAddress: address, remotePort, remoteFamily });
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
  const listening = { get: () => binding !== null, set() {}, configurable: true };
  Object.defineProperty(server, 'listening', listening);
}

type Listener = (socket: Socket) => void;

export type Serving = [options?: Options | Listener | undefined, listener?: Listener | undefined];

export class NetServer extends EventEmitter {
  constructor(...given: Serving) {
    super();
    setUpServer(this, ...given);
  }
}

export function setUpServer(server: NetServer, ...[options, listener]: Serving): void {
  const [asked, call] = typeof options === 'function' ? [undefined, options] : [options, listener];
  if (isGiven(asked) && typeof asked !== 'object')
    throw wrongType('options', 'of type object', asked);
  const { allowHalfOpen = false, pauseOnConnect = false, keepAlive = false } = asked ?? {};
  const { highWaterMark, blockList, keepAliveInitialDelay: delayMs = 0 } = asked ?? {};
  if (typeof call === 'function') server.on('connection', call);
  const accepting = { allowHalfOpen, pauseOnConnect, keepAlive, highWaterMark, blockList };
  Object.assign(server, accepting, { keepAliveInitialDelay: Math.floor(delayMs / 1000) });
  makeListener(server as Server);
}

/** Routes an incoming segment to its socket, or to a server if it opens a connection. */
export function receive(from: NodeId, segment: Segment): void {
  const it = running();
  const socket = it.sockets.get(`${segment.key}${segment.up ? '<' : '>'}`);
  if (socket !== undefined) {
    socket.link.receive(segment);
    return;
  }
  if (segment.reset === true) return;
  const [first] = segment.items;
  const syn = typeof first === 'object' && first !== null ? first : null;
  const server = syn === null ? undefined : (findListener(it.servers, syn) as Server | undefined);
  if (syn !== null && server !== undefined) {
    acceptConnection(server, from, segment, syn);
  } else if (needsReset(segment)) {
    // Nothing listens on the port, or the connection belonged to an earlier process on this node.
    transmit(from, { key: segment.key, up: !segment.up, reset: true, items: [], got: 0 });
  }
}

receiveHere(receive);

function acceptConnection(server: Server, from: NodeId, segment: Segment, syn: Syn): void {
  const { allowHalfOpen = false, highWaterMark, keepAliveInitialDelay: seconds = 0 } = server;
  const socket = new Socket({
    allowHalfOpen,
    ...(highWaterMark !== undefined && { highWaterMark }),
  });
  socket.accept(from, segment.key, syn, endsOf(server, from, syn));
  if (server.keepAlive) socket.setKeepAlive(true, seconds * 1000);
  if (server.pauseOnConnect) socket.pause().link.inbox.pause();
  server.acceptConnection(socket);
  if (!server.pauseOnConnect) socket.read(0);
  socket.link.receive(segment);
}

function endsOf(server: Server, from: NodeId, { port, to, from: remotePort }: Syn) {
  if (typeof port === 'string') return null;
  const isDual = (server.address() as { address: string }).address === ANY;
  const shown = (address: string) => (isDual && address !== '::1' ? `::ffff:${address}` : address);
  const remoteAddress = shown(sourceOf(from, to));
  return { remoteAddress, remotePort, localAddress: shown(to ?? ownAddress()), localPort: port };
}
