/**
 * One end of a TCP connection. Everything that its socket writes in one tick is sent as one
 * `Segment`, which arrives once and in order. Acknowledgements are sent only for flow control.
 */
import type { NodeId, OpenStream } from '../../../engine/index.ts';
import { running } from '../../runtime.ts';
import { PROBE, type Item, type Syn, type Segment } from '../part.ts';
import { networkError } from './errors.ts';
import { Growth } from './growth.ts';
import { Inbox } from './inbox.ts';
import type { KeepAlive } from './keep-alive.ts';
import { transmit } from './loopback.ts';
import type { SocketEnd } from './socket-end.ts';

/** Linux buffers about this many bytes that the peer has not read (the limit of `tcp_wmem`). */
const WINDOW = 4_194_304;

type Done = (error?: Error | null) => void;

export class Link {
  private readonly socket: SocketEnd;
  readonly inbox: Inbox = new Inbox(this);
  private readonly growth = new Growth();
  /** Empty if not connected. */
  key = '';
  peer: NodeId = '';
  private isOpener = false;
  /** The items to send at the end of this tick. */
  private queued: Item[] = [];
  private isFlushScheduled = false;
  private sent = 0;
  /** How many of the sent bytes the peer has read. */
  private readByPeer = 0;
  private read = 0;
  private acknowledged = 0;
  /** The part of a write for which the buffers have no room yet. */
  private blocked: { bytes: string; readonly done: Done } | null = null;
  /** The peer's FIN has arrived, though the socket may not have read up to it. */
  private hasEnded = false;
  private hasReadEnd = false;
  private hasFinished = false;
  private isClosed = false;
  /** The code with which writes fail, once the connection is reset or has timed out. */
  private failure: string | null = null;
  keepAlive: KeepAlive | null = null;

  constructor(socket: SocketEnd) {
    this.socket = socket;
  }
  get isOpen(): boolean {
    return this.key !== '';
  }
  /** Whether it keeps the process alive. In Node, only a pending read or write does. */
  get isActive(): boolean {
    return !this.isClosed && (this.blocked !== null || (this.inbox.isReading && !this.hasReadEnd));
  }
  private get name(): string {
    return `${this.key}${this.isOpener ? '>' : '<'}`;
  }

  /** Opens a connection, or accepts one that another node has opened. */
  open(peer: NodeId, key: string, syn: Syn, isOpener: boolean): void {
    this.peer = peer;
    this.key = key;
    this.keepContext();
    this.isOpener = isOpener;
    const it = running();
    it.checkLimit('connections', it.sockets.size + 1);
    it.sockets.set(this.name, this.socket);
    if (isOpener) this.enqueue(syn);
    else if (syn.isAccepted !== true) this.enqueue(true);
  }
  private enqueue(item: Item): void {
    const last = this.queued.length - 1;
    const before = this.queued[last];
    // Linux splits between writes but not at any byte, so the receiver must know where they end.
    const canJoin = typeof item === 'string' && typeof before === 'string';
    if (canJoin && !running().harsh.isOn('linux')) this.queued[last] = before + item;
    else this.queued.push(item);
    this.scheduleFlush();
  }
  private scheduleFlush(): void {
    if (this.isFlushScheduled) return;
    this.isFlushScheduled = true;
    running().pendingOutput.push(this);
  }
  /** Sends the queued items at the end of the tick. */
  flush(): void {
    this.isFlushScheduled = false;
    if (this.failure !== null) return;
    const items = this.queued;
    this.queued = [];
    this.acknowledged = this.read;
    this.growth.flushed();
    transmit(this.peer, { key: this.key, up: this.isOpener, items, got: this.read });
  }
  /** Sends a keep-alive probe. Returns false if the connection is gone. */
  probe(): boolean {
    if (this.failure !== null || !this.isOpen) return false;
    transmit(this.peer, { key: this.key, up: this.isOpener, items: [], got: PROBE });
    return true;
  }

  write(bytes: string, done: Done): void {
    if (this.failure !== null) return done(networkError(this.failure, 'write'));
    this.inbox.isStreaming = false;
    this.growth.wrote();
    this.blocked = { bytes, done };
    this.fillWindow();
  }
  private fillWindow(): void {
    const { blocked } = this;
    if (blocked === null) return;
    const bytes = blocked.bytes.slice(0, WINDOW - (this.sent - this.readByPeer));
    blocked.bytes = blocked.bytes.slice(bytes.length);
    this.sent += bytes.length;
    if (bytes !== '') this.enqueue(bytes);
    if (blocked.bytes !== '') return;
    this.blocked = null;
    blocked.done();
  }
  /** Sends FIN. */
  finish(): void {
    if (!this.isOpen || this.hasFinished || this.failure !== null) return;
    this.hasFinished = true;
    this.enqueue(null);
  }

  /** From now on, the events of the socket have the current async context. */
  keepContext(): void {
    this.receive = running().bound((segment) => this.handle(segment as Segment), 'TCPWRAP');
  }
  receive: (segment: Segment) => void = (segment) => this.handle(segment);
  private handle(segment: Segment): void {
    if (segment.reset === true) return this.fail(segment.hasTimedOut === true);
    this.readByPeer = Math.max(this.readByPeer, segment.got);
    const { items, nextInMs } = segment;
    if (items.length === 0 && !this.isClosed) this.inbox.poke(nextInMs);
    let bytes = '';
    for (const [i, item] of items.entries()) {
      const isBytes = typeof item === 'string';
      if (isBytes) this.inbox.noteWrite(item.length);
      bytes = isBytes ? bytes + item : '';
      if (isBytes && typeof items[i + 1] === 'string') continue;
      this.take(isBytes ? bytes : item, i === items.length - 1 ? nextInMs : undefined);
    }
    this.keepAlive?.restart();
    this.fillWindow();
    if (this.isClosed && this.hasEnded) this.forget();
  }
  private take(item: Item, nextInMs: number | undefined): void {
    if (item === true) return this.isClosed ? undefined : this.socket.markAccepted();
    if (typeof item === 'object' && item !== null) return;
    if (item === null) this.hasEnded = true;
    if (!this.isClosed) this.inbox.add(item, nextInMs);
    // A kernel responds with a reset to data for a closed socket.
    else if (item !== null) this.reset();
  }
  /** Handles a reset. Received bytes can still be read. After the peer's FIN, only writes fail. */
  private fail(hasTimedOut: boolean): void {
    const code = hasTimedOut ? 'ETIMEDOUT' : 'ECONNRESET';
    this.failure = this.hasEnded && !hasTimedOut ? 'EPIPE' : code;
    this.forget();
    const { socket, blocked, inbox } = this;
    if (this.isClosed) return;
    if (socket.connecting) socket.markRefused();
    else if (blocked !== null && (this.hasEnded || !inbox.isReading)) {
      this.blocked = null;
      blocked.done(networkError(this.failure, 'write'));
    } else if (!this.hasEnded) inbox.add(networkError(code, 'read'));
  }
  /** Called by the inbox to pass an entry to the socket. */
  deliverEntry(entry: string | null | Error): boolean {
    const { socket } = this;
    if (typeof entry === 'string') {
      this.read += entry.length;
      this.growth.read(entry.length);
      if (this.read - this.acknowledged >= WINDOW / 4) this.scheduleFlush();
      return socket.deliverBytes(Buffer.from(entry, 'latin1'));
    }
    this.hasReadEnd = true;
    if (entry !== null) socket.destroy(entry);
    else {
      socket.push(null);
      socket.read(0);
    }
    return true;
  }

  /** Sends any queued data, and then a reset. */
  reset(): void {
    if (!this.isOpen || this.failure !== null) return;
    if (this.queued.length > 0) this.flush();
    this.failure = 'EPIPE';
    this.forget();
    const { key, isOpener: up, read: got } = this;
    transmit(this.peer, { key, up, reset: true, items: [], got });
  }
  /**
   * Called when the socket is destroyed. As in a real kernel, written data is still sent, followed
   * by FIN. If received data was never read, a reset is sent instead of FIN.
   */
  close(isConnecting: boolean): void {
    const { blocked } = this;
    this.isClosed = true;
    this.blocked = null;
    this.keepAlive?.stop();
    // On the loopback interface, the kernel completes the handshake within connect().
    const isHalfOpen = isConnecting && this.peer !== running().id;
    if (isHalfOpen || this.inbox.hasUnread) this.reset();
    else this.finish();
    this.inbox.close();
    if (this.hasEnded) this.forget();
    // Node reports no error for a write that it has cancelled.
    if (blocked !== null) process.nextTick(() => process.nextTick(blocked.done));
  }
  /**
   * Called when the process ends. Data that the kernel has accepted is still sent, followed by FIN.
   */
  hangUp(): void {
    if (this.inbox.hasUnread) this.reset();
    else this.finish();
    if (this.queued.length > 0) this.flush();
  }
  toStream(): OpenStream {
    const { key, isOpener: up, peer } = this;
    return { key, up, peer, isOpening: this.socket.connecting };
  }
  private forget(): void {
    running().sockets.delete(this.name);
  }
}
