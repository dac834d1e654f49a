/** node:dgram. Datagrams are messages of the engine, which may lose, duplicate and reorder them. */
import { EventEmitter } from 'node:events';
import type { NodeId } from '../../../../engine/index.ts';
import { running, runtime } from '../../runtime.ts';
import { expectOptions, isGiven, type Options } from '../net/arguments.ts';
import { expectBufferSize, expectRemotePort, joined, slice } from '../net/datagram-arguments.ts';
import { networkError, addressesOf } from '../net/errors.ts';
import { DELAY_MS } from '../net/loopback.ts';
import { bindable, familyOf, loopbackFor, ownerOf, sourceOf } from '../../../machine/net/names.ts';
import { ANY, ANY_4, ANY_6, findListener, isTaken, portKey } from '../../../machine/net/ports.ts';
import { drawNewPort } from '../../../machine/restarts.ts';
import { perProcess } from '../overlay.ts';
import type { Datagram } from '../../../machine/part.ts';
import { refusal, refuseOptions, refusing } from '../refusal.ts';
import type { Call } from '../timer-queue.ts';
import { coded, expectSignal, expectType } from '../wrong-argument.ts';

interface Settings extends Pick<Options, 'lookup' | 'signal' | 'ipv6Only'> {
  readonly type?: string;
  readonly reuseAddr?: boolean;
  readonly recvBufferSize?: number;
  readonly sendBufferSize?: number;
  readonly receiveBlockList?: Options['blockList'];
  readonly sendBlockList?: Options['blockList'];
}
interface Place {
  readonly address: string;
  readonly family: string;
  readonly port: number;
}

const LARGEST = 65_507;
/** Linux's `rmem_default` and `rmem_max`. */
const BUFFER_SIZE = 212_992;
const BY_NAME = 'send to each node by its name';
const isForMany = (address: string) => /^(?:22[4-9]\.|23\d\.|ff)|\.255$/i.test(address);
const sockets = () => perProcess('dgram', () => new Map<string, Socket>());

class Socket extends EventEmitter {
  readonly type: string;
  holds = true;
  private readonly settings: Settings;
  private readonly bufferSizes = { receive: BUFFER_SIZE, send: BUFFER_SIZE };
  private bound: (Place & { readonly key: string }) | null = null;
  private peer: Place | 'connecting' | null = null;
  private isClosed = false;

  constructor(options: unknown, listener?: Call) {
    super();
    this.settings = typeof options === 'object' && options !== null ? options : {};
    const { type = options, lookup, signal, recvBufferSize, sendBufferSize } = this.settings;
    if (type !== 'udp4' && type !== 'udp6') {
      const message = 'Bad socket type specified. Valid types are: udp4, udp6';
      throw coded('ERR_SOCKET_BAD_TYPE', message, TypeError);
    }
    this.type = type;
    if (lookup !== undefined) expectType('lookup', 'function', lookup);
    expectOptions(this.settings, { recvBufferSize: 'number', sendBufferSize: 'number' });
    expectSignal('options.signal', signal);
    if (recvBufferSize) this.setRecvBufferSize(recvBufferSize);
    if (sendBufferSize) this.setSendBufferSize(sendBufferSize);
    if (typeof listener === 'function') this.on('message', listener);
    const abort = () => void (this.isClosed || this.close());
    if (signal?.aborted === true) abort();
    else signal?.addEventListener('abort', abort, { once: true });
  }

  /** ([port, [address]] or options, [callback]) */
  bind(...given: unknown[]): this {
    this.expectOpen();
    if (this.bound !== null) throw coded('ERR_SOCKET_ALREADY_BOUND', 'Socket is already bound');
    const callback = typeof given.at(-1) === 'function' ? (given.pop() as Call) : null;
    const [first, second] = given;
    const asked = typeof first === 'object' && first ? first : { port: first, address: second };
    refuseOptions('socket.bind', asked, 'fd', 'bind to a port');
    const { port, address: host } = asked as { port?: unknown; address?: string };
    const name = host || (this.type === 'udp4' ? ANY_4 : ANY);
    const take = (found: string | Error) => {
      const error = typeof found === 'string' ? this.take(found, Number(port) || 0) : found;
      if (callback !== null && error === null) this.once('listening', callback);
      this.later(() => (error === null ? this.emit('listening') : this.emit('error', error)));
    };
    if (host && this.settings.lookup !== undefined) this.resolve(name, take);
    else take(name);
    return this;
  }
  private take(host: string, wanted: number): Error | null {
    const found = addressesOf(host, this.type === 'udp4' ? 4 : 6);
    if (!Array.isArray(found)) return found as Error;
    const address = found[0] as string;
    const own =
      address === ANY && this.settings.ipv6Only === true ? ANY_6 : bindable(address, running());
    if (own === null) return networkError('EADDRNOTAVAIL', 'bind', address, wanted);
    const it = running();
    const port = wanted || (drawNewPort(it, (one) => isTaken(sockets(), own, one)) ?? it.ports++);
    const key = portKey(own, port);
    const isShared = this.settings.reuseAddr && sockets().get(key)?.settings.reuseAddr;
    if (!isShared && isTaken(sockets(), own, port)) {
      return networkError('EADDRINUSE', 'bind', address, port);
    }
    this.bound = { address, family: familyOf(address), port, key };
    sockets().set(key, this);
    running().holding.add(this);
    return null;
  }

  connect(port: number | string, ...given: unknown[]): void {
    expectRemotePort(port);
    if (this.peer !== null) throw coded('ERR_SOCKET_DGRAM_IS_CONNECTED', 'Already connected');
    const callback = typeof given.at(-1) === 'function' ? (given.pop() as Call) : null;
    if (given[0] !== undefined) expectType('address', 'string', given[0]);
    if (this.bound === null) this.bind();
    this.peer = 'connecting';
    this.resolve(given[0] as string | undefined, (found) => {
      if (typeof found !== 'string') {
        this.peer = null;
        return callback === null ? this.emit('error', found) : callback(found);
      }
      const address = loopbackFor(found) ?? found;
      this.peer = { address, family: familyOf(address), port: Number(port) };
      if (callback !== null) this.once('connect', callback);
      return this.emit('connect');
    });
  }
  disconnect(): void {
    this.remoteAddress();
    this.peer = null;
  }
  remoteAddress(): Place {
    this.expectOpen();
    const { peer } = this;
    if (peer !== null && peer !== 'connecting') return { ...peer };
    throw coded('ERR_SOCKET_DGRAM_NOT_CONNECTED', 'Not connected');
  }

  /** (message, [offset, length,] [port, [address,]] [callback]) */
  send(message: unknown, ...given: unknown[]): void {
    const callback = typeof given.at(-1) === 'function' ? (given.pop() as Call) : null;
    const peer = this.peer === 'connecting' ? null : this.peer;
    const isPart = peer === null ? Boolean(given[2] || given[3]) : typeof given[0] === 'number';
    const data = isPart ? slice(joined(message), given.splice(0, 2)) : joined(message);
    if (peer !== null && (given[0] || given[1])) {
      throw coded('ERR_SOCKET_DGRAM_IS_CONNECTED', 'Already connected');
    }
    const [port, host] = peer === null ? given : [peer.port, peer.address];
    expectRemotePort(port);
    if (isGiven(host)) expectType('address', 'string', host);
    this.expectOpen();
    if (this.bound === null) this.bind();
    this.resolve(host as string | undefined, (found) => {
      const error = typeof found === 'string' ? this.transmit(data, found, Number(port)) : found;
      if (callback !== null) process.nextTick(callback, ...(error ? [error] : [null, data.length]));
      // Without a callback, Node reports only a lookup that fails.
      else if (typeof found !== 'string') this.emit('error', found);
    });
  }
  sendto(message: unknown, ...given: unknown[]): void {
    for (const [i, name] of ['offset', 'length', 'port', 'address'].entries()) {
      expectType(name, name === 'address' ? 'string' : 'number', given[i]);
    }
    this.send(message, ...given);
  }
  private transmit(bytes: Buffer, address: string, port: number): Error | null {
    if (bytes.length > LARGEST) return networkError('EMSGSIZE', 'send', address, port);
    if (this.settings.sendBlockList?.check(address, familyOf(address).toLowerCase()) === true) {
      return coded('ERR_IP_BLOCKED', `IP(${address}) is blocked by net.BlockList`);
    }
    const it = running();
    const [peer, to] = [ownerOf(address, running()), loopbackFor(address)];
    if (peer === null && isForMany(address)) {
      throw refusal(`broadcast and multicast are not simulated: ${BY_NAME}`);
    }
    const datagram = { port, from: this.bound?.port ?? 0, data: bytes.toString('latin1') };
    if (peer === it.id) {
      it.timers.soon(() => receiveDatagram(peer, { ...datagram, ...(to && { to }) }), DELAY_MS);
    } else if (peer !== null) {
      runtime.tracer?.onDatagram();
      it.world.sendDatagram(peer, datagram);
    }
    return null;
  }
  private resolve(host: string | undefined, then: (found: string | Error) => unknown): void {
    const { lookup } = this.settings;
    const family = this.type === 'udp4' ? 4 : 6;
    const name = host || (family === 4 ? '127.0.0.1' : '::1');
    if (lookup !== undefined) {
      lookup(name, family as never, (error, one) =>
        this.later(() => then(error ?? (one as string))),
      );
      return;
    }
    const found = addressesOf(name, family);
    this.later(() => then(Array.isArray(found) ? (found[0] as string) : (found as Error)));
  }
  /** A connected socket receives only from its peer. */
  deliver(bytes: Buffer, source: string, port: number): void {
    const { peer, settings } = this;
    const address = this.type === 'udp6' && !source.includes(':') ? `::ffff:${source}` : source;
    const family = familyOf(address);
    const isOther = typeof peer === 'object' && peer !== null && peer.port !== port;
    if (isOther || settings.receiveBlockList?.check(address, family.toLowerCase())) return;
    this.emit('message', bytes, { address, family, port, size: bytes.length });
  }

  close(callback?: Call): this {
    this.expectOpen();
    if (typeof callback === 'function') this.once('close', callback);
    this.isClosed = true;
    if (this.bound !== null && sockets().get(this.bound.key) === this) {
      sockets().delete(this.bound.key);
    }
    running().holding.delete(this);
    process.nextTick(() => this.emit('close'));
    return this;
  }
  [Symbol.asyncDispose](): Promise<unknown> {
    return new Promise((resolve) => (this.isClosed ? resolve(undefined) : this.close(resolve)));
  }
  address(): Place {
    this.expectOpen();
    if (this.bound === null) throw networkError('EBADF', 'getsockname');
    const { key: _, ...place } = this.bound;
    return place;
  }
  ref(): this {
    this.holds = true;
    return this;
  }
  unref(): this {
    this.holds = false;
    return this;
  }
  /** Linux doubles a size that it is given. No buffer ever fills. */
  setRecvBufferSize(size: number): void {
    expectBufferSize(size);
    this.bufferSizes.receive = 2 * Math.min(size, BUFFER_SIZE);
  }
  setSendBufferSize(size: number): void {
    expectBufferSize(size);
    this.bufferSizes.send = 2 * Math.min(size, BUFFER_SIZE);
  }
  getRecvBufferSize(): number {
    return this.bufferSizes.receive;
  }
  getSendBufferSize(): number {
    return this.bufferSizes.send;
  }
  getSendQueueSize(): number {
    return 0;
  }
  getSendQueueCount(): number {
    return 0;
  }
  /**
   * The TTL has no effect: every node is one hop away, and `send` rejects broadcast and multicast.
   */
  setTTL(hops: number): number {
    expectType('ttl', 'number', hops);
    this.expectBound('setTTL');
    if (hops < 1 || hops > 255) throw networkError('EINVAL', 'setTTL');
    return hops;
  }
  setMulticastTTL(hops: number): number {
    expectType('ttl', 'number', hops);
    this.expectBound('setMulticastTTL');
    if (hops < 0 || hops > 255) throw networkError('EINVAL', 'setMulticastTTL');
    return hops;
  }
  setMulticastLoopback(isOn: boolean): boolean {
    this.expectBound('setMulticastLoopback');
    return isOn;
  }
  setBroadcast(): void {
    this.expectBound('setBroadcast');
  }

  private expectBound(syscall: string): void {
    if (this.bound === null) throw networkError('EBADF', syscall);
  }
  private expectOpen(): void {
    if (this.isClosed) throw coded('ERR_SOCKET_DGRAM_NOT_RUNNING', 'Not running');
  }
  private later(call: () => unknown): void {
    process.nextTick(() => this.isClosed || call());
  }
}

const MULTICAST =
  'addMembership dropMembership addSourceSpecificMembership dropSourceSpecificMembership ' +
  'setMulticastInterface';
Object.assign(Socket.prototype, refusing('dgram.Socket', MULTICAST, `multicast; ${BY_NAME}`));

Object.assign(
  Socket.prototype,
  refusing('dgram.Socket', 'bindSync connectSync', 'use bind and connect'),
);

/** A datagram for a port on which no socket listens is lost. */
export function receiveDatagram(from: NodeId, datagram: Datagram): void {
  const bytes = Buffer.from(datagram.data, 'latin1');
  findListener(sockets(), datagram)?.deliver(
    bytes,
    sourceOf(from, datagram.to, running()),
    datagram.from,
  );
}

export const dgramModule = {
  Socket,
  createSocket: (options: unknown, listener?: Call) => new Socket(options, listener),
};
