/** The connection of a socket, with the timers that the kernel keeps for it. */
import { ensure } from '../../../engine/index.ts';
import type { NodeId, OpenStream } from '../../../engine/index.ts';
import { PROBE, tcp, type Segment, type Syn } from '../../machine/index.ts';
import { E } from '../abi.ts';
import { occasionOf } from '../choices.ts';
import { Alarm, type Network } from './network.ts';

/** What follows "at once" leaves a thread the time to read what came before. */
const IMMEDIATE_MS = 0.1;
/** Less than the clock can show. An alarm that is set for such a rest would ring for ever. */
const ROUNDING_MS = 0.000_000_5;
/** A new connection takes between this and twice as much at once: 32 segments of Ethernet. */
const FIRST_BURST = 32 * 1448;
/** How long the socket is full after that. */
const DRAIN_MS = 0.5;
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
  /** The bytes since its last segment, and how many always fit. Linux lets that buffer grow. */
  private readonly burst = { size: 0, most: FIRST_BURST, isDraining: false };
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
  override get room(): number {
    return this.burst.isDraining ? 0 : super.room;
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
    ensure(!this.network.links.has(this.name), 'one socket owns each end of a connection');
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
  /** Returns how many bytes it has taken. `buffer`: its `SO_SNDBUF`, if that is set. */
  write(bytes: Buffer, buffer = 0): number {
    const length = this.partThatFits(Math.min(bytes.length, this.room), buffer);
    this.inbox.isStreaming = false;
    this.send(bytes.toString('latin1', 0, length));
    this.wasFull ||= !this.hasRoom;
    return length;
  }
  private partThatFits(length: number, buffer: number): number {
    const { burst, network, peer } = this;
    const free = Math.max(Math.max(burst.most, buffer) - burst.size, 1);
    burst.size += length;
    if (length <= free || peer === network.id) return length;
    const occasion = occasionOf(network.kernel, 'short_writes');
    burst.most = Math.min(2 * burst.most, tcp.WINDOW);
    if (occasion === null) return length;
    const taken = free + occasion.draw(Math.min(length - free, FIRST_BURST));
    occasion.report(`a socket took only ${taken} of ${length} bytes for ${peer} at once`);
    burst.isDraining = true;
    void new Alarm(network, DRAIN_MS, this, 'drain');
    return taken;
  }

  drain(): void {
    this.burst.isDraining = false;
    if (!this.isClosed) this.offerRoom();
  }

  close(resets: boolean): void {
    this.alarm?.close();
    this.release(resets || this.isOpening);
    this.network.outdate('streams');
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
    this.burst.size = 0;
    const { dataMs, probeMs } = this.timeouts;
    const givesUpMs = segment.got === PROBE ? probeMs : dataMs;
    this.network.transmit(this.peer, givesUpMs === 0 ? segment : { ...segment, givesUpMs });
  }
  protected noteQueued(): void {
    const { network, peer, key } = this;
    if (peer !== network.id) network.kernel.world.noteCall({ kind: 'queue', key });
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
    this.offerRoom();
  }

  private offerRoom(): void {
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
    const { key, isOpener: up, peer, isOpening, isClosed } = this;
    return { key, up, peer, isOpening, isClosed };
  }
}

/** Starts a connection to an address from this port. */
export function dial(network: Network, link: Link, host: string, port: number, from: number): void {
  const [owner, to] = [tcp.ownerOf(host, network), tcp.loopbackFor(host)];
  link.dial(
    owner === null ? null : tcp.routeTo(owner, { port, from, to }, network.servers, network),
  );
}
