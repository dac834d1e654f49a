/** node:dgram: datagrams are messages of the engine, which may lose, double and reorder them. */
import { EventEmitter } from 'node:events';
import type { NodeId } from '../../../engine/index.ts';
import { running } from '../../turn.ts';
import type { Call } from '../timer-queue.ts';
import { lookUp, networkError, notFound, ownAddress } from '../net/index.ts';
import { ownerOf } from '../net/names.ts';
import { quietRefusal } from '../refusal.ts';
import type { Datagram } from '../part.ts';

type Sent = (error: Error | null, bytes?: number) => void;
type Bytes = string | Uint8Array | readonly (string | Uint8Array)[];

class Socket extends EventEmitter {
  private port: number | null = null;
  holds = true;
  private peer: { readonly port: number; readonly address: string } | null = null;

  constructor(options: unknown, listener?: Call) {
    super();
    const type = typeof options === 'string' ? options : (options as { type?: string }).type;
    if (type !== 'udp4' && type !== 'udp6') throw new TypeError('Bad socket type specified');
    if (listener !== undefined) this.on('message', listener);
  }
  bind(...given: unknown[]): this {
    const callback = given.find((one) => typeof one === 'function') as Call | undefined;
    if (callback !== undefined) this.once('listening', callback);
    const [first] = given;
    const asked =
      typeof first === 'object' && first !== null ? (first as { port?: number }).port : first;
    const { sockets } = datagrams();
    const port = typeof asked === 'number' && asked > 0 ? asked : running().ports++;
    if (sockets.has(port)) {
      const error = networkError('EADDRINUSE', 'bind', '0.0.0.0', port);
      process.nextTick(() => this.emit('error', error));
      return this;
    }
    this.port = port;
    sockets.set(port, this);
    running().holding.add(this);
    process.nextTick(() => this.emit('listening'));
    return this;
  }
  connect(port: number, ...given: unknown[]): void {
    const host = typeof given[0] === 'string' ? given[0] : 'localhost';
    this.peer = { port, address: host };
    const callback = given.at(-1);
    process.nextTick(() => {
      if (typeof callback === 'function') (callback as Call)();
      this.emit('connect');
    });
  }
  /** (message, [offset, length,] [port, [address,]] [callback]) */
  send(message: Bytes, ...given: unknown[]): void {
    const callback = given.at(-1);
    const numbers = given.filter((one) => typeof one === 'number');
    const isPart = numbers.length > 1;
    const bytes = joined(message);
    const [from = 0, size = 0] = isPart ? numbers : [];
    const host = given.find((one) => typeof one === 'string') ?? this.peer?.address ?? 'localhost';
    const port = (isPart ? numbers[2] : numbers[0]) ?? this.peer?.port ?? 0;
    const data = isPart ? bytes.subarray(from, from + size) : bytes;
    if (this.port === null) this.bind();
    const address = lookUp(host);
    const peer = address === null ? null : ownerOf(address);
    if (peer !== null) {
      const datagram = { port, from: this.port ?? 0, data: data.toString('latin1') };
      running().world.sendDatagram(peer, datagram);
    }
    const error = address === null ? notFound(host) : null;
    process.nextTick(() => {
      if (typeof callback === 'function') (callback as Sent)(error, data.length);
      else if (error !== null) this.emit('error', error);
    });
  }
  close(callback?: Call): this {
    if (callback !== undefined) this.once('close', callback);
    if (this.port !== null) datagrams().sockets.delete(this.port);
    this.port = null;
    running().holding.delete(this);
    process.nextTick(() => this.emit('close'));
    return this;
  }
  address(): object {
    return { address: ownAddress(), port: this.port, family: 'IPv4' };
  }
  ref(): this {
    this.holds = true;
    return this;
  }
  unref(): this {
    this.holds = false;
    return this;
  }
  setBroadcast(): void {}
  setTTL(): void {}
  setMulticastTTL(): void {}
  setMulticastLoopback(): void {}
  addMembership(): never {
    throw quietRefusal('multicast is not simulated: send to each node by its name');
  }
}

function joined(message: Bytes): Buffer {
  if (typeof message === 'string') return Buffer.from(message);
  if (!Array.isArray(message)) return Buffer.from(message as Uint8Array);
  return Buffer.concat(message.map((one: string | Uint8Array) => Buffer.from(one as Uint8Array)));
}

interface Datagrams {
  readonly sockets: Map<number, Socket>;
}
function datagrams(): Datagrams {
  const { modules } = running().own;
  const known = modules.get('dgram') as Datagrams | undefined;
  if (known !== undefined) return known;
  const made = { sockets: new Map<number, Socket>() };
  modules.set('dgram', made);
  return made;
}

/** What arrives where nobody listens is lost. */
export function receiveDatagram(from: NodeId, { port, from: fromPort, data }: Datagram): void {
  const bytes = Buffer.from(data, 'latin1');
  const address = running().birth.hosts.address(from);
  const about = { address, port: fromPort, family: 'IPv4', size: bytes.length };
  datagrams().sockets.get(port)?.emit('message', bytes, about);
}

export const dgramModule = {
  Socket,
  createSocket: (options: unknown, listener?: Call) => new Socket(options, listener),
};
