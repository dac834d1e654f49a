/** node:net as programs see it. */
import { EventEmitter } from 'node:events';
import { BlockList, isIP, isIPv4, isIPv6, SocketAddress } from 'node:net';
import { expectInteger, expectType } from '../wrong-argument.ts';
import { normalize, type Options } from './arguments.ts';
import { defaults } from './dialer.ts';
import { NetServer, setUpServer, type Serving } from './server.ts';
import { Socket } from './socket.ts';

export { makeListener, receive, type Server } from './server.ts';
export { Socket } from './socket.ts';
export { ownAddress } from './names.ts';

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

export const net = {
  Socket: new Proxy(Socket, { apply: (_class, _self, [options]) => new Socket(options) }),
  Stream: Socket,
  Server,
  BlockList,
  connect,
  createConnection: connect,
  createServer: (options?: Options, listener?: (socket: Socket) => void) =>
    new NetServer(options, listener),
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
