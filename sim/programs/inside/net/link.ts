/**
 * One end of a connection: what its socket writes in one turn leaves as one part, and arrives once
 * and in order. Nothing is acknowledged but the bytes for which a writer may wait.
 */
import type { NodeId, OpenStream } from '../../../engine/index.ts';
import { running } from '../../turn.ts';
import { PROBE, type Item, type Opening, type Part } from '../part.ts';
import { setImmediate } from '../timers.ts';
import type { KeepAlive } from './keep-alive.ts';
import type { SocketEnd } from './socket-end.ts';
import { transmit } from './loopback.ts';

/** So many bytes may be on their way before write() asks the writer to wait. */
const WINDOW = 65_536;
/** So many bytes a socket reads at once. */
const CHUNK = 65_536;

export class Link {
  private readonly socket: SocketEnd;
  /** Empty: not connected to anybody. */
  key = '';
  peer: NodeId = '';
  private isOpener = false;
  /** What is to leave when the turn is over. */
  private fresh: Item[] = [];
  private isTalkative = false;
  private sent = 0;
  /** How many of the sent bytes the other side has read. */
  private taken = 0;
  private read = 0;
  private told = 0;
  /** What has arrived and was not read yet. */
  private late: (string | null)[] = [];
  private isPaused = false;
  private isBetweenChunks = false;
  private resumeWriter: (() => void) | null = null;
  hasEnded = false;
  private hasFinished = false;
  private isClosed = false;
  isReset = false;
  keepAlive: KeepAlive | null = null;

  constructor(socket: SocketEnd) {
    this.socket = socket;
  }
  get isOpen(): boolean {
    return this.key !== '';
  }
  private get name(): string {
    return `${this.key}${this.isOpener ? '>' : '<'}`;
  }

  /** Opens a connection, or takes part in one that another node has opened. */
  open(peer: NodeId, key: string, opening: Opening | null): void {
    this.peer = peer;
    this.key = key;
    this.isOpener = opening !== null;
    const it = running();
    it.checkLimit('connections', it.sockets.size + 1);
    it.sockets.set(this.name, this.socket);
    this.say(opening ?? true);
  }
  private say(item: Item): void {
    const last = this.fresh.length - 1;
    const before = this.fresh[last];
    if (typeof item === 'string' && typeof before === 'string') this.fresh[last] = before + item;
    else this.fresh.push(item);
    this.speakLater();
  }
  private speakLater(): void {
    if (this.isTalkative) return;
    this.isTalkative = true;
    running().talkative.push(this.socket);
  }
  /** The turn is over: all that was said leaves. */
  flush(): void {
    this.isTalkative = false;
    if (this.isReset) return;
    const items = this.fresh;
    this.fresh = [];
    this.told = this.read;
    this.send({ key: this.key, up: this.isOpener, items, got: this.read });
  }
  probe(): void {
    this.send({ key: this.key, up: this.isOpener, items: [], got: PROBE });
  }
  private send(part: Part): void {
    transmit(this.peer, part);
  }

  write(bytes: string, done: () => void): void {
    this.sent += bytes.length;
    this.say(bytes);
    if (this.sent - this.taken < WINDOW) done();
    else this.resumeWriter = done;
  }
  /** No more will be written. */
  finish(): void {
    if (!this.isOpen || this.hasFinished || this.isReset) return;
    this.hasFinished = true;
    this.say(null);
  }

  receive(part: Part): void {
    if (part.reset === true) {
      this.isReset = true;
      this.forget();
      if (!this.isClosed) this.socket.wasReset();
      return;
    }
    this.taken = Math.max(this.taken, part.got);
    for (const item of part.items) this.take(item);
    if (part.got === PROBE) this.speakLater();
    this.keepAlive?.restart();
    if (this.resumeWriter !== null && this.sent - this.taken < WINDOW) {
      const resume = this.resumeWriter;
      this.resumeWriter = null;
      resume();
    }
    if (this.isClosed && this.hasEnded) this.forget();
  }
  private take(item: Item): void {
    if (item === true) this.socket.wasAccepted();
    else if (typeof item === 'object' && item !== null) return;
    else if (this.isClosed) this.takeTooLate(item);
    else {
      this.late.push(item);
      this.giveLate();
    }
  }
  /** Data for a socket that is gone is answered as by a kernel. */
  private takeTooLate(item: string | null): void {
    if (item === null) this.hasEnded = true;
    else if (!this.isReset) this.reset();
  }
  private give(item: string | null): void {
    if (item === null) {
      this.hasEnded = true;
      this.socket.push(null);
      this.socket.read(0);
      return;
    }
    const part = item.slice(0, this.cut(Math.min(item.length, CHUNK)));
    if (item.length > part.length) this.late.unshift(item.slice(part.length));
    this.read += part.length;
    if (!this.socket.gave(Buffer.from(part, 'latin1'))) this.isPaused = true;
    if (this.read - this.told >= WINDOW / 2) this.speakLater();
  }
  /** The length of the next chunk. The rest follows in the same millisecond, after promises. */
  private cut(length: number): number {
    const { harsh, birth } = running();
    const occasion = length < 2 || birth.isStandIn ? null : harsh.occasion('split_writes', 3);
    if (occasion === null) return length;
    const first = 1 + occasion.draw(length - 1);
    occasion.report(`${length} bytes from ${this.peer} arrived in two chunks, cut after ${first}`);
    this.isBetweenChunks = true;
    setImmediate(() => {
      this.isBetweenChunks = false;
      if (!this.isClosed) this.giveLate();
    });
    return first;
  }
  private get hasUnread(): boolean {
    // The second chunk of a split counts as still in flight.
    return !this.isBetweenChunks && this.late.some((item) => item !== null);
  }
  /** The reader wants more. */
  resume(): void {
    if (!this.isPaused) return;
    this.isPaused = false;
    this.giveLate();
  }
  private giveLate(): void {
    while (!this.isPaused && !this.isBetweenChunks && this.late.length > 0)
      this.give(this.late.shift() as string | null);
  }

  reset(): void {
    if (!this.isOpen || this.isReset) return;
    this.isReset = true;
    this.forget();
    this.send({ key: this.key, up: this.isOpener, reset: true, items: [], got: this.read });
  }
  /**
   * The socket is destroyed. As by a kernel, what was written still arrives, and then the end;
   * there is a reset when something that had arrived was never read.
   */
  close(isConnecting: boolean): void {
    this.isClosed = true;
    this.keepAlive?.stop();
    if (!this.isOpen || this.isReset) return;
    if (isConnecting || this.hasUnread) this.reset();
    else this.finish();
    if (this.hasEnded) this.forget();
  }
  /** The process ends: what was written still leaves, then the end, as a kernel does it. */
  hangUp(): void {
    if (this.isReset) return;
    if (this.hasUnread) this.reset();
    else {
      this.finish();
      if (this.fresh.length > 0) this.flush();
    }
  }
  toStream(): OpenStream {
    return { key: this.key, up: this.isOpener, peer: this.peer };
  }
  private forget(): void {
    running().sockets.delete(this.name);
  }
}
