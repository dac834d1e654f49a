/** TCP servers, and the routing of incoming traffic to servers and sockets. */
import { EventEmitter } from 'node:events';
import { getDefaultHighWaterMark } from 'node:stream';
import type { NodeId } from '../../../../engine/index.ts';
import { running } from '../../runtime.ts';
import { needsReset, type Syn, type Segment } from '../../../machine/part.ts';
import type { Listening } from '../running.ts';
import { refuseOptions } from '../refusal.ts';
import { coded, expectSignal, wrongType, wrongValue } from '../wrong-argument.ts';
import { expectOptions, expectPort, isGiven, normalize, type Options } from './arguments.ts';
import { bind, unbind, type Binding } from './binding.ts';
import { receiverOf, resetFor, synIn } from '../../../machine/net/connection.ts';
import { receiveHere, transmit } from './loopback.ts';
import { familyOf, ownAddress, sourceOf } from '../../../machine/net/names.ts';
import { ANY, findListener } from '../../../machine/net/ports.ts';
import { Socket } from './socket.ts';

/** The options that a server passes on to its sockets. Node's http server has them as fields. */
type Accepting = Pick<
  Options,
  'allowHalfOpen' | 'pauseOnConnect' | 'keepAlive' | 'highWaterMark' | 'blockList'
> & {
  /** In seconds, as Node stores it. */
  readonly keepAliveInitialDelay?: number;
};

interface State {
  binding: Binding | null;
  isClosing: boolean;
}
const STATE = Symbol('listener');

/** A server that has `listenerMethods` and was given to `makeListener`. */
export interface Server extends EventEmitter, Listening, Accepting {
  [STATE]: State;
  _connections: number;
  maxConnections?: number;
  closeIdleConnections?: () => void;
  address(): Binding['address'] | null;
  close(callback?: (error?: Error) => void): unknown;
}

export function makeListener(server: Server): void {
  server[STATE] = { binding: null, isClosing: false };
  server._connections = 0;
}
export const isListener = (value: unknown): boolean => STATE in Object(value);

function finish(server: Server): void {
  const state = server[STATE];
  if (state.binding !== null || server._connections > 0 || !state.isClosing) return;
  state.isClosing = false;
  process.nextTick(() => server.emit('close'));
}

function expectListenable(options: Options, isObject: boolean): void {
  refuseOptions('server.listen', options, 'fd handle _handle', 'listen on a port or a path');
  const { port, path, signal } = options;
  expectSignal('options.signal', signal);
  if (typeof port === 'number' || typeof port === 'string') return expectPort('options.port', port);
  if (isObject && !('port' in options) && !('path' in options)) {
    throw wrongValue('options', options, 'must have the property "port" or "path"');
  }
  const isValid = 'port' in options || !isObject ? !isGiven(port) : typeof path === 'string';
  if (!isValid) throw wrongValue('options', options, 'is invalid');
}

/** The members of a server's prototype. They also work on Node's real http server. */
export const listenerMethods: PropertyDescriptorMap = Object.getOwnPropertyDescriptors({
  listen(this: Server, ...given: unknown[]) {
    const [[options, callback], state] = [normalize(given), this[STATE]];
    if (state.binding !== null) {
      const message = 'Listen method has been called more than once without closing.';
      throw coded('ERR_SERVER_ALREADY_LISTEN', message);
    }
    expectListenable(options, options === given[0]);
    if (callback !== null) this.once('listening', callback);
    const bound = bind(this, options);
    if (!('key' in bound)) {
      process.nextTick(() => this.emit('error', bound));
      return this;
    }
    state.binding = bound;
    const abort = () => void (state.binding === bound && this.close());
    if (options.signal?.aborted === true) process.nextTick(abort);
    else options.signal?.addEventListener('abort', abort, { once: true });
    process.nextTick(() => state.binding === bound && this.emit('listening'));
    return this;
  },
  get listening(): boolean {
    return isGiven((this as Partial<Server>)[STATE]?.binding);
  },
  set listening(_value: boolean) {},
  address(this: Server) {
    return this[STATE].binding?.address ?? null;
  },
  close(this: Server, callback?: (error?: Error) => void) {
    const { binding } = this[STATE];
    const error = binding === null && coded('ERR_SERVER_NOT_RUNNING', 'Server is not running.');
    if (typeof callback === 'function') {
      this.once('close', () => (error === false ? callback() : callback(error)));
    }
    if (binding !== null) unbind(binding);
    Object.assign(this[STATE], { binding: null, isClosing: true });
    this.closeIdleConnections?.();
    finish(this);
    return this;
  },
  getConnections(this: Server, callback: (error: null, count: number) => void) {
    process.nextTick(callback, null, this._connections);
    return this;
  },
  ref(this: Server) {
    this.holds = true;
    return this;
  },
  unref(this: Server) {
    this.holds = false;
    return this;
  },
  [Symbol.asyncDispose](this: Server) {
    return new Promise((resolve) => this.close(() => resolve(undefined)));
  },
});

function admit(server: Server, socket: Socket): void {
  const { localAddress, localPort, localFamily, remotePort, remoteFamily } = socket;
  const { remoteAddress: address } = socket;
  if (address && server.blockList?.check(address, familyOf(address).toLowerCase())) {
    socket.destroy();
    return;
  }
  if (isGiven(server.maxConnections) && server._connections >= server.maxConnections) {
    socket.destroy();
    const local = { localAddress, localPort, localFamily };
    server.emit('drop', { ...local, remoteAddress: address, remotePort, remoteFamily });
    return;
  }
  server._connections++;
  socket.server = socket._server = server;
  socket._release = () => {
    server._connections--;
    finish(server);
  };
  server.emit('connection', socket);
}

type Listener = (socket: Socket) => void;

export type Serving = [options?: Options | Listener | undefined, listener?: Listener | undefined];

export class NetServer extends EventEmitter {
  constructor(...given: Serving) {
    super();
    setUpServer(this, ...given);
  }
  override [EventEmitter.captureRejectionSymbol](
    error: Error,
    event: unknown,
    ...[socket]: unknown[]
  ): void {
    if (event === 'connection' || event === 'secureConnection') (socket as Socket).destroy(error);
    else this.emit('error', error);
  }
}
Object.defineProperties(NetServer.prototype, listenerMethods);

export function setUpServer(server: NetServer, ...[options, listener]: Serving): void {
  const [asked, call] = typeof options === 'function' ? [undefined, options] : [options, listener];
  if (isGiven(asked) && typeof asked !== 'object')
    throw wrongType('options', 'of type object', asked);
  expectOptions(asked ?? {}, { keepAliveInitialDelay: 'number', highWaterMark: 'number' });
  const { allowHalfOpen = false, pauseOnConnect = false, keepAlive = false } = asked ?? {};
  const { noDelay = false, blockList, keepAliveInitialDelay: delayMs = 0 } = asked ?? {};
  const mark = asked?.highWaterMark ?? -1;
  const highWaterMark = mark < 0 ? getDefaultHighWaterMark(false) : mark;
  if (typeof call === 'function') server.on('connection', call);
  const accepting = { allowHalfOpen, pauseOnConnect, keepAlive, noDelay, highWaterMark, blockList };
  Object.assign(server, accepting, { keepAliveInitialDelay: Math.floor(delayMs / 1000) });
  makeListener(server as Server);
}

/** Routes an incoming segment to its socket, or to a server if it opens a connection. */
export function receive(from: NodeId, segment: Segment): void {
  const it = running();
  const socket = it.sockets.get(receiverOf(segment));
  if (socket !== undefined) {
    socket.link.receive(segment);
    return;
  }
  if (segment.reset === true) return;
  const syn = synIn(segment.items);
  const server = syn === null ? undefined : (findListener(it.servers, syn) as Server | undefined);
  if (syn !== null && server !== undefined) {
    acceptConnection(server, from, segment, syn);
  } else if (needsReset(segment)) {
    // Nothing listens on the port, or the connection belonged to an earlier process on this node.
    transmit(from, resetFor(segment));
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
  admit(server, socket);
  if (!server.pauseOnConnect) socket.read(0);
  socket.link.receive(segment);
}

function endsOf(server: Server, from: NodeId, { port, to, from: remotePort }: Syn) {
  if (typeof port === 'string') return null;
  const isDual = (server.address() as { address: string }).address === ANY;
  const shown = (address: string) => (isDual && address !== '::1' ? `::ffff:${address}` : address);
  const remoteAddress = shown(sourceOf(from, to, running()));
  return {
    remoteAddress,
    remotePort,
    localAddress: shown(to ?? ownAddress(running())),
    localPort: port,
  };
}
