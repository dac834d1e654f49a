/** The connection of a `net.Socket`: joins it to Node's streams, callbacks and timers. */
import type { NodeId, OpenStream } from '../../../../engine/index.ts';
import { running } from '../../runtime.ts';
import { PROBE, type Syn, type Segment } from '../../../machine/part.ts';
import { setImmediate } from '../timers.ts';
import { delayOf } from '../timer-queue.ts';
import { Connection } from '../../../machine/net/connection.ts';
import { networkError } from './errors.ts';
import { Growth } from './growth.ts';
import type { Alarm, Entry, Host, InboxTask } from '../../../machine/net/inbox.ts';
import type { KeepAlive } from './keep-alive.ts';
import { transmit } from './loopback.ts';
import type { SocketEnd } from './socket-end.ts';

type Done = (error?: Error | null) => void;

export class Link extends Connection {
  private readonly socket: SocketEnd;
  private readonly growth = new Growth();
  /** The part of a write for which the buffers have no room yet. */
  private blocked: { bytes: string; readonly done: Done } | null = null;
  private hasReadEnd = false;
  private readInStep: number | undefined = -1;
  keepAlive: KeepAlive | null = null;

  constructor(socket: SocketEnd) {
    super();
    this.socket = socket;
  }
  get host(): Host {
    return running();
  }
  /** Whether it keeps the process alive. In Node, only a pending read or write does. */
  get isActive(): boolean {
    return !this.isClosed && (this.blocked !== null || (this.inbox.isReading && !this.hasReadEnd));
  }

  override open(peer: NodeId, key: string, syn: Syn, isOpener: boolean): void {
    const it = running();
    this.keepContext();
    it.checkLimit('connections', it.sockets.size + 1);
    super.open(peer, key, syn, isOpener);
    it.sockets.set(this.name, this.socket);
  }
  protected noteQueued(): void {
    running().world.noteCall?.({ kind: 'queue', key: this.key });
  }
  protected flushLater(): void {
    running().pendingOutput.push(this);
  }
  protected transmit(segment: Segment): void {
    if (segment.got !== PROBE) this.growth.flushed();
    transmit(this.peer, segment);
  }
  later(ms: number, task: InboxTask): Alarm | null {
    const run = () => this.inbox[task]();
    if (ms > 0) return running().timers.soon(run, delayOf(ms));
    setImmediate(run);
    return null;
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
    const bytes = blocked.bytes.slice(0, this.room);
    blocked.bytes = blocked.bytes.slice(bytes.length);
    this.send(bytes);
    if (blocked.bytes !== '') return;
    this.blocked = null;
    blocked.done();
  }

  /** From now on, the events of the socket have the current async context. */
  keepContext(): void {
    this.receive = running().bound((segment) => this.handle(segment as Segment), 'TCPWRAP');
  }
  receive: (segment: Segment) => void = (segment) => this.handle(segment);
  protected onAccepted(): void {
    this.socket.markAccepted();
  }
  protected onSegment(): void {
    this.keepAlive?.restart();
    this.fillWindow();
  }
  protected onFailure(code: string): void {
    const { socket, blocked, inbox } = this;
    if (socket.connecting) socket.markRefused();
    else if (blocked !== null && (this.hasEnded || !inbox.isReading)) {
      this.blocked = null;
      blocked.done(networkError(this.failure ?? code, 'write'));
    } else if (!this.hasEnded) inbox.add(networkError(code, 'read'));
  }
  /** Called by the inbox to pass an entry to the socket. */
  deliverEntry(entry: Entry): boolean {
    const { socket } = this;
    if (typeof entry === 'string') {
      this.growth.read(entry.length);
      this.consume(entry.length);
      this.readInStep = running().steps;
      return socket.deliverBytes(Buffer.from(entry, 'latin1'));
    }
    // Node needs another read to see the end, so promises that the last bytes settle come first.
    if (this.readInStep === running().steps) setImmediate(() => this.deliverEnd(entry));
    else this.deliverEnd(entry);
    return true;
  }
  private deliverEnd(error: Error | null): void {
    const { socket } = this;
    this.hasReadEnd = true;
    if (socket.destroyed) return;
    if (error !== null) socket.destroy(error);
    else {
      socket.push(null);
      socket.read(0);
    }
  }

  /** Called when the socket is destroyed. Received data that was never read causes a reset. */
  close(isConnecting: boolean): void {
    const { blocked } = this;
    this.blocked = null;
    this.keepAlive?.stop();
    // On the loopback interface, the kernel completes the handshake within connect().
    const isHalfOpen = isConnecting && this.peer !== running().id;
    this.release(isHalfOpen || this.inbox.hasUnread);
    if (blocked === null) return;
    process.nextTick(() => process.nextTick(blocked.done, networkError('ECANCELED', 'write')));
  }
  /**
   * Called when the process ends. Data that the kernel has accepted is still sent, followed by FIN.
   */
  hangUp(): void {
    if (this.inbox.hasUnread) this.reset();
    else this.finish();
    this.flushQueued();
  }
  toStream(): OpenStream {
    const { key, isOpener: up, peer, isClosed } = this;
    return { key, up, peer, isOpening: this.socket.connecting, isClosed };
  }
  protected forget(): void {
    running().sockets.delete(this.name);
  }
}
