/** The connection of a socket, with the timers that the kernel keeps for it. */
import type { NodeId, OpenStream } from '../../../engine/index.ts';
import { PROBE, tcp, type Segment, type Syn } from '../../machine/index.ts';
import { E } from '../abi.ts';
import { Alarm, type Network } from './network.ts';

/** What follows "at once" leaves a thread the time to read what came before. */
const IMMEDIATE_MS = 0.1;
/** Less than the clock can show. An alarm that is set for such a rest would ring for ever. */
const ROUNDING_MS = 0.000_000_5;
const ERRORS = { ETIMEDOUT: E.TIMEDOUT, ECONNRESET: E.CONNRESET, EPIPE: E.PIPE };
const FAILURE = new Error('the connection has failed');

/** What a link tells its socket. */
export interface LinkEnd {
  readonly isReadShut?: boolean;
  readonly isWriteShut?: boolean;
  /** Bytes as latin1 text, or null at the end of the stream. */
  onBytes(bytes: string | null): void;
  /** It has been accepted, or has room again. */
  onWritable(): void;
  onFailure(error: number): void;
}

export interface Timeouts {
  /** How long it may be idle before a probe; 0 without keep-alive. */
  readonly idleMs: number;
  readonly probeMs: number;
  /** `TCP_USER_TIMEOUT`, or 0. */
  readonly dataMs: number;
}

export class Link extends tcp.Connection {
  private readonly network: Network;
  private readonly end: LinkEnd;
  isOpening = false;
  private wasFull = false;
  private timeouts: Timeouts = { idleMs: 0, probeMs: 0, dataMs: 0 };
  private heardMs = 0;
  private alarm: Alarm | null = null;

  constructor(network: Network, end: LinkEnd) {
    super();
    [this.network, this.end] = [network, end];
  }
  /** Loopback traffic is never split or held, so the start of a node is the same in every run. */
  get host(): tcp.Host {
    const { network } = this;
    const { id, steady, harsh } = network;
    return this.peer === id ? { id, steady, harsh, startOptions: { isStandIn: true } } : network;
  }
  /** As in Linux, a full socket is writable again only when a good part of its buffer is free. */
  get hasRoom(): boolean {
    return !this.isOpening && this.room >= tcp.WINDOW / 4;
  }

  /** `route` is null for an address outside the cluster, which never responds. */
  dial(route: readonly [NodeId, Syn] | null): void {
    this.isOpening = true;
    this.alarm = new Alarm(this.network, this.timeouts.dataMs || tcp.CONNECT_MS, this, 'giveUp');
    if (route !== null) this.open(route[0], this.network.newKey(), route[1], true);
  }
  override open(peer: NodeId, key: string, syn: Syn, isOpener: boolean): void {
    super.open(peer, key, syn, isOpener);
    this.network.links.set(this.name, this);
    this.network.outdate('streams');
    this.heardMs = this.network.steady;
  }
  /** Data for a socket that is shut in both directions resets the connection. */
  override handle(segment: Segment): void {
    const isShut = this.end.isReadShut && this.end.isWriteShut;
    if (!isShut || !segment.items.some((item) => typeof item === 'string'))
      return super.handle(segment);
    this.reset();
    this.fail(false);
  }

  giveUp(): void {
    this.reset();
    this.fail(true);
  }
  /** Returns how many bytes it has taken. */
  write(bytes: Buffer): number {
    const length = Math.min(bytes.length, this.room);
    this.inbox.isStreaming = false;
    this.send(bytes.toString('latin1', 0, length));
    this.wasFull ||= !this.hasRoom;
    return length;
  }
  close(resets: boolean): void {
    this.alarm?.close();
    this.release(resets || this.isOpening);
  }

  setTimeouts(timeouts: Timeouts): void {
    this.timeouts = timeouts;
    if (!this.isOpening) this.keepAlive();
  }
  /** Segments do not move the alarm. It finds out when it rings whether the link was idle. */
  keepAlive(): void {
    const { network, timeouts } = this;
    this.alarm?.close();
    if (timeouts.idleMs === 0 || !this.isOpen || this.failure !== null) return;
    if (this.peer === network.id) return;
    if (network.steady + ROUNDING_MS >= this.heardMs + timeouts.idleMs && this.probe())
      this.heardMs = network.steady;
    const ms = this.heardMs + timeouts.idleMs - network.steady;
    this.alarm = new Alarm(network, ms, this, 'keepAlive');
  }

  deliverEntry(entry: tcp.Entry): boolean {
    if (!(entry instanceof Error)) this.end.onBytes(entry);
    return true;
  }
  later(ms: number, task: tcp.InboxTask): Alarm {
    return new Alarm(this.network, ms || IMMEDIATE_MS, this.inbox, task);
  }
  protected transmit(segment: Segment): void {
    const { dataMs, probeMs } = this.timeouts;
    const givesUpMs = segment.got === PROBE ? probeMs : dataMs;
    this.network.transmit(this.peer, givesUpMs === 0 ? segment : { ...segment, givesUpMs });
  }
  protected flushLater(): void {
    const { network } = this;
    if (this.peer !== network.id) return void network.pending.push(this);
    network.pendingHere.push(this);
    network.kernel.hasChanged = true;
  }
  protected forget(): void {
    this.alarm?.close();
    if (this.network.links.delete(this.name)) this.network.outdate('streams');
  }
  protected onAccepted(): void {
    this.isOpening = false;
    this.network.outdate('streams');
    this.heardMs = this.network.steady;
    this.keepAlive();
    this.end.onWritable();
  }
  protected onSegment(): void {
    this.heardMs = this.network.steady;
    if (!this.wasFull || !this.hasRoom) return;
    this.wasFull = false;
    this.end.onWritable();
  }
  protected onFailure(code: 'ETIMEDOUT' | 'ECONNRESET'): void {
    const isRefused = this.isOpening && code === 'ECONNRESET';
    this.isOpening = false;
    this.inbox.add(FAILURE);
    this.end.onFailure(isRefused ? E.CONNREFUSED : ERRORS[this.failure ?? code]);
  }
  toStream(): OpenStream {
    const { key, isOpener: up, peer, isOpening } = this;
    return { key, up, peer, isOpening };
  }
}

/** Starts a connection to an address from this port. */
export function dial(network: Network, link: Link, host: string, port: number, from: number): void {
  const [owner, to] = [tcp.ownerOf(host, network), tcp.loopbackFor(host)];
  link.dial(
    owner === null ? null : tcp.routeTo(owner, { port, from, to }, network.servers, network),
  );
}
