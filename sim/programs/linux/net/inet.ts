/** What TCP and UDP sockets share: IP addresses and ports. IPv6 has only the loopback interface. */
import { drawNewPort, tcp } from '../../machine/index.ts';
import { E } from '../abi.ts';
import { fail } from '../errors.ts';
import type { Kernel, Thread } from '../kernel.ts';
import { join, leave, type Network } from './network.ts';
import { AF, OPTION, SOCK, Socket } from './socket.ts';

/** `host` is dotted for IPv4, also if it is mapped. Otherwise it is `::`, `::1` or `ELSEWHERE`. */
export interface Endpoint {
  readonly host: string;
  readonly port: number;
}

const ELSEWHERE = 'any other IPv6 address';
/** The sizes of `sockaddr_in` and `sockaddr_in6`. The last field of the second is optional. */
const [SIZE_4, SIZE_6, LEAST_6] = [16, 28, 24];
const MAPPED = Buffer.from('00000000000000000000ffff', 'hex');

export abstract class InetSocket extends Socket {
  protected readonly network: Network;
  protected local: Endpoint;
  protected remote: Endpoint | null = null;
  /** The address that it is bound to, in the form of the port tables; null if it holds no port. */
  protected own: string | null = null;

  constructor(network: Network, family: number, type: number) {
    super(family, type);
    this.network = network;
    this.local = { host: this.wildcard, port: 0 };
  }
  protected get wildcard(): string {
    return this.family === AF.INET ? tcp.ANY_4 : tcp.ANY;
  }
  get name(): Buffer {
    return this.encode(this.local);
  }
  get peerName(): Buffer | null {
    return this.remote && this.encode(this.remote);
  }
  protected get key(): string {
    return tcp.portKey(this.own ?? '', this.local.port);
  }

  protected encode({ host, port }: Endpoint): Buffer {
    const address = Buffer.alloc(this.family === AF.INET ? SIZE_4 : SIZE_6);
    const octets = host.includes('.') ? host.split('.').map(Number) : null;
    address.writeUInt16LE(this.family);
    address.writeUInt16BE(port, 2);
    if (this.family === AF.INET) address.set(octets ?? [], 4);
    else if (octets !== null) address.set([...MAPPED, ...octets], 8);
    else if (host === '::1') address[LEAST_6 - 1] = 1;
    return address;
  }
  protected decode(address: Buffer, family = this.family): Endpoint {
    if (address.length < (family === AF.INET ? SIZE_4 : LEAST_6)) fail(E.INVAL);
    if (address.readUInt16LE() !== family) fail(E.AFNOSUPPORT);
    const port = address.readUInt16BE(2);
    if (family === AF.INET) return { host: address.subarray(4, 8).join('.'), port };
    if (address.subarray(8, 20).equals(MAPPED))
      return { host: address.subarray(20, LEAST_6).join('.'), port };
    const isLow = address.subarray(8, LEAST_6 - 1).every((byte) => byte === 0);
    return { host: (isLow && [tcp.ANY, '::1'][address[LEAST_6 - 1] ?? 0]) || ELSEWHERE, port };
  }

  bind(_thread: Thread, address: Buffer): number {
    const wanted = this.decode(address);
    if (wanted.host.includes('.') && this.option(OPTION.V6ONLY) !== 0) return E.INVAL;
    return this.local.port === 0 ? this.claim(wanted) : E.INVAL;
  }
  /** Takes a port, or any free one for port 0. */
  protected claim({ host, port: wanted }: Endpoint): number {
    const { network } = this;
    const isOnly6 = host === tcp.ANY && this.option(OPTION.V6ONLY) !== 0;
    const own = isOnly6 ? tcp.ANY_6 : tcp.bindable(host, network);
    if (own === null) return E.ADDRNOTAVAIL;
    const port =
      wanted || (drawNewPort(network, (one) => network.bound.has(one)) ?? network.freePort());
    if (port === null || this.isTaken(own, port)) return E.ADDRINUSE;
    [this.own, this.local] = [own, { host, port }];
    join(network.bound, port, this);
    return 0;
  }
  protected isTaken(own: string, port: number): boolean {
    return ((this.network.bound.get(port) ?? []) as InetSocket[]).some((other) => {
      const both = (name: number) => this.option(name) !== 0 && other.option(name) !== 0;
      const mayShare = both(OPTION.REUSEPORT) || (both(OPTION.REUSEADDR) && other.backlog === null);
      const isRival = other !== this && other.type === this.type && !mayShare;
      return isRival && tcp.overlap(own, other.own ?? '');
    });
  }

  /** The loopback address that `host` means, if any, and the address that this socket has there. */
  protected pathTo(host: string): { readonly to: string | undefined; readonly source: string } {
    const isBlocked = host.includes('.') && this.option(OPTION.V6ONLY) !== 0;
    if (host === ELSEWHERE || isBlocked) fail(E.NETUNREACH);
    const to = tcp.loopbackFor(host);
    if (tcp.isLoopback(this.own ?? '') && tcp.ownerOf(host, this.network) !== this.network.id)
      fail(this.type === SOCK.STREAM || this.own !== '::1' ? E.INVAL : E.NETUNREACH);
    return { to, source: tcp.sourceOf(this.network.id, to, this.network) };
  }
  override close(kernel: Kernel): void {
    if (this.own !== null) leave(this.network.bound, this.local.port, this);
    super.close(kernel);
  }
}
