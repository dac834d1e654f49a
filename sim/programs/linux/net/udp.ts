/** UDP sockets. The engine may lose, duplicate and reorder their datagrams. */
import { tcp, type Datagram } from '../../machine/index.ts';
import { E } from '../abi.ts';
import { notModelled } from '../errors.ts';
import type { Kernel, Thread } from '../kernel.ts';
import { answer, NAME_SERVER } from './dns.ts';
import { InetSocket, type Endpoint } from './inet.ts';
import { join, leave } from './network.ts';
import { AF, BUFFER_SIZE, OPTION, type Message } from './socket.ts';

const [LARGEST, SO_RCVBUF] = [65_507, 1008];
const [MULTICAST, BROADCAST] = [/^(?:22[4-9]|23\d)\./, /\.255$/];

export class UdpSocket extends InetSocket {
  /** The datagram that `MSG_MORE` holds back. Its first part decides where it goes. */
  private pending: { readonly bytes: Buffer; readonly target: Endpoint } | null = null;

  protected override claim(wanted: Endpoint): number {
    const result = super.claim(wanted);
    if (result === 0) join(this.network.receivers, this.key, this);
    return result;
  }
  /** An IPv6 socket also takes an IPv4 address here. */
  private destination(address: Buffer): Endpoint {
    return this.decode(address, address[0] === AF.INET ? AF.INET : this.family);
  }
  connect(_thread: Thread, address: Buffer): number {
    const isWild = this.own === null || [tcp.ANY, tcp.ANY_4, tcp.ANY_6].includes(this.own);
    if (address.length >= 2 && address.readUInt16LE() === AF.UNSPEC) {
      this.remote = null;
      if (isWild) this.local = { ...this.local, host: this.wildcard };
      return 0;
    }
    const { host, port } = this.destination(address);
    const { to, source } = this.pathTo(host);
    if (this.own === null && this.claim(this.local) < 0) return E.AGAIN;
    if (isWild) this.local = { ...this.local, host: source };
    this.remote = { host: to ?? host, port };
    return 0;
  }

  send(_thread: Thread, { bytes: part, address, hasMore = false }: Message): number {
    const { network, pending } = this;
    this.pending = null;
    const bytes = pending === null ? part : Buffer.concat([pending.bytes, part]);
    if (this.own === null && this.claim(this.local) < 0) return E.AGAIN;
    const target =
      pending?.target ?? (address === undefined ? this.remote : this.destination(address));
    if (target === null) return E.DESTADDRREQ;
    const { host, port } = target;
    if (port === 0 && address !== undefined) return E.INVAL;
    if (bytes.length > LARGEST) return E.MSGSIZE;
    const [{ to }, owner] = [this.pathTo(host), tcp.ownerOf(host, network)];
    if (owner === null && BROADCAST.test(host) && this.option(OPTION.BROADCAST) === 0)
      return E.ACCES;
    if (owner === null && (BROADCAST.test(host) || MULTICAST.test(host)))
      notModelled('broadcast and multicast: send to each node by its name');
    if (this.error !== 0 || this.isWriteShut) return this.takeError() || E.PIPE;
    if (hasMore) {
      this.pending = { bytes: Buffer.from(bytes), target };
      return part.length;
    }
    const datagram = { port, from: this.local.port, data: bytes.toString('latin1') };
    if (host === NAME_SERVER.host && port === NAME_SERVER.port) {
      const data = answer(network, bytes)?.toString('latin1');
      if (data !== undefined) this.arrive(host, { port: datagram.from, from: port, data });
    } else if (owner === network.id) {
      const hasArrived = network.receiveDatagram(owner, { ...datagram, ...(to && { to }) });
      if (!hasArrived && this.remote !== null) {
        this.error = E.CONNREFUSED;
        this.notify(network.kernel);
      }
    } else if (owner !== null) network.world.sendDatagram(owner, datagram);
    return part.length;
  }
  /** A connected socket receives only from its peer. A full one drops the datagram. */
  arrive(host: string, { from: port, data, to }: Datagram): void {
    const { remote } = this;
    const isPeer =
      host === remote?.host || (host === '127.0.0.1' && remote?.host.startsWith('127.'));
    if (remote !== null && (remote.port !== port || !isPeer)) return;
    if (this.size >= this.option(SO_RCVBUF, BUFFER_SIZE)) return;
    const message = {
      bytes: Buffer.from(data, 'latin1'),
      address: this.encode({ host, port }),
      sentTo: to ?? tcp.ownAddress(this.network),
    };
    this.push(this.network.kernel, message);
  }
  override shutdown(kernel: Kernel, read: boolean, write: boolean): number {
    super.shutdown(kernel, read, write);
    return this.remote === null ? E.NOTCONN : 0;
  }
  override close(kernel: Kernel): void {
    leave(this.network.receivers, this.key, this);
    super.close(kernel);
  }
}
