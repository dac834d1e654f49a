/** node:net as programs see it. */
import { EventEmitter } from 'node:events';
import { BlockList, isIP, isIPv4, isIPv6, SocketAddress } from 'node:net';
import { Duplex } from 'node:stream';
import { refusing } from '../refusal.ts';
import { expectInteger, expectType } from '../wrong-argument.ts';
import { normalize, type Options } from './arguments.ts';
import { defaults } from './dialer.ts';
import { isListener, NetServer, setUpServer, type Serving } from './server.ts';
import { Socket, streamOptions } from './socket.ts';

export { listenerMethods, makeListener, receive, type Server } from './server.ts';
export { Socket } from './socket.ts';

const connect = (...given: unknown[]): Socket => {
  const [options] = normalize(given);
  const { signal: _, ...own } = options;
  return new Socket(own).connect(...given);
};

/** Some packages call `Server` without `new`, or on their own `this`. */
function Server(this: unknown, ...given: Serving): NetServer {
  if (!(this instanceof NetServer)) return new NetServer(...given);
  Reflect.apply(EventEmitter, this, []);
  setUpServer(this, ...given);
  return this;
}
Server.prototype = NetServer.prototype;
// In Node, HTTP servers inherit from net.Server.
Object.defineProperty(Server, Symbol.hasInstance, {
  value(this: () => void, value: unknown): boolean {
    const inherits = Function.prototype[Symbol.hasInstance].call(this, value);
    return inherits || (this === (Server as unknown) && isListener(value));
  },
});

/** The same holds for `Socket`. */
const CallableSocket = new Proxy(Socket, {
  apply(_class, self: unknown, [options]: [Options?]) {
    if (!(self instanceof Socket)) return new Socket(options);
    Reflect.apply(Duplex, self, [streamOptions(options)]);
    return self._setUp(options);
  },
});
Socket.prototype.constructor = CallableSocket;
NetServer.prototype.constructor = Server;

export const net = {
  Socket: CallableSocket,
  Stream: CallableSocket,
  Server,
  BlockList,
  ...refusing('net', 'BoundSocket', 'use listen or connect'),
  connect,
  createConnection: connect,
  createServer: (options?: Options, listener?: (socket: Socket) => void) =>
    new NetServer(options, listener),
  _normalizeArgs: normalize,
  isIP,
  isIPv4,
  isIPv6,
  SocketAddress,
  getDefaultAutoSelectFamily: () => defaults().autoSelectFamily,
  setDefaultAutoSelectFamily(value: boolean) {
    expectType('value', 'boolean', value);
    defaults().autoSelectFamily = value;
  },
  getDefaultAutoSelectFamilyAttemptTimeout: () => defaults().attemptMs,
  setDefaultAutoSelectFamilyAttemptTimeout(value: number) {
    expectInteger('value', value, 1, 2 ** 31 - 1);
    defaults().attemptMs = Math.max(10, value);
  },
};
