/** TCP sockets: the states and errors that Linux shows a program, above the shared connection. */
import type { NodeId } from '../../../engine/index.ts';
import { tcp, type Segment, type Syn } from '../../machine/index.ts';
import { E, POLL } from '../abi.ts';
import { refuse } from '../errors.ts';
import type { Kernel, Thread } from '../kernel.ts';
import { InetSocket, type Endpoint } from './inet.ts';
import { dial, Link, type LinkEnd } from './link.ts';
import { join, leave } from './network.ts';
import { AF, NOTHING, OPTION, SOCK, type Message } from './socket.ts';

/** The defaults of tcp(7). The times are in seconds. */
export const KEEP_ALIVE = { idle: 7200, interval: 75, count: 9 };

export class TcpSocket extends InetSocket implements LinkEnd {
  private link: Link | null = null;
  /** `connect` has begun, and has not returned its result yet. */
  private isDialling = false;
  /** Becomes `remote` when the peer accepts. */
  private target: Endpoint | null = null;
  private hasFailed = false;
  private hasFin = false;

  /** True until the connection has ended in both directions. */
  get isEstablished(): boolean {
    return this.link?.isOpening === false && !this.hasFailed && !(this.hasFin && this.isWriteShut);
  }
  protected override get hasRoom(): boolean {
    return this.link === null || this.isWriteShut || this.link.hasRoom;
  }

  override get undelivered(): number {
    const { link, network } = this;
    // The model has no acknowledgements but those of flow control.
    return link === null || link.peer === network.id || link.room === tcp.WINDOW
      ? 0
      : refuse('ioctl with SIOCOUTQ while bytes may be on their way to another node', E.NOTTY);
  }

  override listen(): number {
    if (this.link !== null) return E.INVAL;
    if (this.backlog !== null) return 0;
    const result = this.own === null ? this.claim(this.local) : 0;
    if (result < 0 || this.isTaken(this.own as string, this.local.port)) return E.ADDRINUSE;
    this.backlog = [];
    join(this.network.listeners, this.key, this);
    this.network.outdate('servers');
    return 0;
  }
  /** The kernel completes the handshake, whether or not the program calls `accept`. */
  admit(from: NodeId, segment: Segment, syn: Syn): void {
    const { network } = this;
    const socket = new TcpSocket(network, this.family, SOCK.STREAM);
    const link = (socket.link = new Link(network, socket));
    socket.options = new Map(this.options);
    socket.local = { host: syn.to ?? tcp.ownAddress(network), port: this.local.port };
    socket.remote = { host: tcp.sourceOf(from, syn.to, network), port: syn.from };
    link.open(from, segment.key, syn, false);
    socket.onOption();
    link.handle(segment);
    this.backlog?.push(socket);
    this.notify(network.kernel);
  }
  private stopListening(kernel: Kernel): void {
    for (const waiting of (this.backlog ?? []) as TcpSocket[]) waiting.link?.close(true);
    this.backlog = null;
    leave(this.network.listeners, this.key, this);
    this.network.outdate('servers');
    this.notify(kernel);
  }

  connect({ kernel }: Thread, address: Buffer): number {
    if (address.length >= 2 && address.readUInt16LE() === AF.UNSPEC) return this.disconnect(kernel);
    if (this.link?.isOpening === true) return E.ALREADY;
    if (this.isDialling) {
      this.isDialling = false;
      if (this.remote !== null) return 0;
      const error = this.takeError() || E.CONNABORTED;
      return this.disconnect(kernel) || error;
    }
    if (this.link !== null || this.backlog !== null) return E.ISCONN;
    const { host, port } = this.decode(address);
    const { to, source } = this.pathTo(host);
    const from = this.local.port || this.network.freePort();
    if (from === null) return E.ADDRNOTAVAIL;
    this.local = { host: source, port: from };
    this.target = { host: to ?? host, port };
    this.isDialling = true;
    this.link = new Link(this.network, this);
    this.onOption();
    dial(this.network, this.link, host, port, from);
    return E.INPROGRESS;
  }

  private disconnect(kernel: Kernel): number {
    if (this.backlog !== null) this.stopListening(kernel);
    this.link?.close(true);
    this.link = this.remote = null;
    if (this.own === null) this.local = { host: this.wildcard, port: 0 };
    this.isDialling = this.hasFailed = this.hasFin = this.isReadShut = this.isWriteShut = false;
    this.size = this.queue.length = 0;
    this.notify(kernel);
    return 0;
  }
  override onOption(): void {
    const dataMs = this.option(OPTION.USER_TIMEOUT);
    const idleMs = 1000 * this.option(OPTION.KEEPIDLE, KEEP_ALIVE.idle);
    const intervalMs = 1000 * this.option(OPTION.KEEPINTVL, KEEP_ALIVE.interval);
    // `TCP_USER_TIMEOUT` replaces the count. It is checked whenever the next probe is due.
    const probes =
      dataMs === 0
        ? this.option(OPTION.KEEPCNT, KEEP_ALIVE.count)
        : Math.max(Math.ceil((dataMs - idleMs) / intervalMs), 1);
    const isOn = this.option(OPTION.KEEPALIVE) !== 0;
    this.link?.setTimeouts({ idleMs: isOn ? idleMs : 0, probeMs: probes * intervalMs, dataMs });
  }

  onBytes(bytes: string | null): void {
    const { kernel } = this.network;
    if (bytes !== null) return this.push(kernel, { bytes: Buffer.from(bytes, 'latin1') });
    this.isReadShut = this.hasFin = true;
    this.notify(kernel);
  }
  onWritable(): void {
    this.remote ??= this.target;
    this.notify(this.network.kernel);
  }
  onFailure(error: number): void {
    // The reset may have overtaken the end of the stream, and a read never fails with `EPIPE`.
    this.error = error === E.PIPE && !this.hasFin ? E.CONNRESET : error;
    this.hasFailed = this.isReadShut = this.isWriteShut = true;
    this.notify(this.network.kernel);
  }

  override receive(kernel: Kernel, length: number, peeks = false): Message | number {
    // The end of the stream comes before an error that has followed it.
    if (this.hasFin && this.size === 0) return { bytes: NOTHING };
    return super.receive(kernel, length, peeks);
  }
  protected override whyEmpty(): number {
    return this.link === null ? E.NOTCONN : super.whyEmpty();
  }
  protected override onRead(_kernel: Kernel, length: number): void {
    this.link?.consume(length);
  }
  send(_thread: Thread, { bytes }: Message): number {
    const { link } = this;
    if (link === null || this.isWriteShut) return this.takeError() || E.PIPE;
    return link.isOpening || (link.room === 0 && bytes.length > 0)
      ? E.AGAIN
      : link.write(bytes, this.option(OPTION.SNDBUF));
  }
  override readiness(): number {
    return super.readiness() | (this.link === null && this.backlog === null ? POLL.HUP : 0);
  }
  override shutdown(kernel: Kernel, read: boolean, write: boolean): number {
    if (this.backlog !== null) return read ? this.disconnect(kernel) : 0;
    if (this.link?.isOpening === true) {
      this.link.close(true);
      this.link.isOpening = false;
      this.onFailure(E.CONNRESET);
      return 0;
    }
    if (!this.isEstablished) return E.NOTCONN;
    if (write) this.link?.finish();
    return super.shutdown(kernel, read, write);
  }
  override close(kernel: Kernel): void {
    const linger = this.options.get(OPTION.LINGER);
    const aborts = linger !== undefined && linger.readInt32LE() !== 0 && !linger.readInt32LE(4);
    if (this.backlog !== null) this.stopListening(kernel);
    this.link?.close(aborts || this.size > 0);
    super.close(kernel);
  }
}
