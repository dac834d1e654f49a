/**
 * One end of a TCP connection, for Node.js programs and Linux executables alike. Everything that
 * its socket writes in one tick is sent as one `Segment`, which arrives once and in order.
 * Acknowledgements are sent only for flow control. It holds no closure, so it can be copied.
 */
import { ensure } from '../../../engine/simulator-bug.ts';
import type { NodeId } from '../../../engine/index.ts';
import { PROBE, type Item, type Segment, type Syn } from '../part.ts';
import { Inbox, type Alarm, type Entry, type Host, type InboxTask } from './inbox.ts';

/** Linux buffers about this many bytes that the peer has not read (the limit of `tcp_wmem`). */
export const WINDOW = 4_194_304;

/** How long the kernel retries an address that does not respond: `tcp_syn_retries` in tcp(7). */
export const CONNECT_MS = 127_000;

/** The start time keeps keys distinct from those of earlier processes on this node. */
const keyPrefix = (id: NodeId, startedMs: number): string => `${id}.${startedMs.toString(36)}.`;

export const connectionKey = (id: NodeId, startedMs: number, count: number): string =>
  `${keyPrefix(id, startedMs)}${count}`;

/** The highest count among the keys of processes that started on this node at this time, or 0. */
export function highestCount(id: NodeId, startedMs: number, keys: readonly string[]): number {
  const prefix = keyPrefix(id, startedMs);
  let highest = 0;
  for (const key of keys) {
    const count = key.startsWith(prefix) ? key.slice(prefix.length) : '';
    if (/^\d+$/.test(count)) highest = Math.max(highest, Number(count));
  }
  return highest;
}

/** The `name` of the end that a segment is for. */
export const receiverOf = ({ key, up }: Segment): string => `${key}${up ? '<' : '>'}`;

export function synIn([first]: readonly Item[]): Syn | null {
  return typeof first === 'object' ? first : null;
}

export function resetFor({ key, up }: Segment): Segment {
  return { key, up: !up, reset: true, items: [], got: 0 };
}

export abstract class Connection {
  readonly inbox: Inbox = new Inbox(this);
  /** Empty if not connected. */
  key = '';
  peer: NodeId = '';
  protected isOpener = false;
  /** The items to send at the end of this tick. */
  private queued: Item[] = [];
  private isFlushScheduled = false;
  private sent = 0;
  /** How many of the sent bytes the peer has read. */
  private readByPeer = 0;
  private read = 0;
  private acknowledged = 0;
  /** The peer's FIN has arrived, though the socket may not have read up to it. */
  protected hasEnded = false;
  private hasFinished = false;
  protected isClosed = false;
  /** The code with which writes fail, once the connection is reset or has timed out. */
  protected failure: 'ETIMEDOUT' | 'ECONNRESET' | 'EPIPE' | null = null;

  abstract get host(): Host;
  abstract deliverEntry(entry: Entry): boolean;
  abstract later(ms: number, task: InboxTask): Alarm | null;
  protected abstract transmit(segment: Segment): void;
  /** Records the place of a write among the calls of the tick. */
  protected abstract noteQueued(): void;
  /** Has `flush` called at the end of the tick. */
  protected abstract flushLater(): void;
  /** Removes it from the table of its machine. */
  protected abstract forget(): void;
  protected abstract onAccepted(): void;
  /** A segment has arrived, which may have made room. */
  protected abstract onSegment(): void;
  protected abstract onFailure(code: 'ETIMEDOUT' | 'ECONNRESET'): void;

  get isOpen(): boolean {
    return this.key !== '';
  }
  /** Its key in the table of its machine. */
  get name(): string {
    return `${this.key}${this.isOpener ? '>' : '<'}`;
  }
  /** How many more bytes the buffers can take. */
  get room(): number {
    return WINDOW - (this.sent - this.readByPeer);
  }

  /** Opens a connection, or accepts one that another node has opened. */
  open(peer: NodeId, key: string, syn: Syn, isOpener: boolean): void {
    this.peer = peer;
    this.key = key;
    this.isOpener = isOpener;
    if (isOpener) this.enqueue(syn);
    else if (syn.isAccepted !== true) this.enqueue(true);
  }
  /** `bytes` must fit into `room`. */
  send(bytes: string): void {
    this.sent += bytes.length;
    ensure(this.sent - this.readByPeer <= WINDOW, 'a connection buffers no more than its window');
    if (bytes !== '') this.enqueue(bytes);
  }
  /** Sends FIN. */
  finish(): void {
    if (!this.isOpen || this.hasFinished || this.failure !== null) return;
    this.hasFinished = true;
    this.enqueue(null);
  }
  /** The program has read this many more bytes. */
  consume(length: number): void {
    this.read += length;
    if (this.read - this.acknowledged >= WINDOW / 4) this.scheduleFlush();
  }
  private enqueue(item: Item): void {
    const last = this.queued.length - 1;
    const before = this.queued[last];
    // Linux splits between writes but not at any byte, so the receiver must know where they end.
    const canJoin = typeof item === 'string' && typeof before === 'string';
    if (canJoin && !this.host.harsh.isOn('linux')) this.queued[last] = before + item;
    else this.queued.push(item);
    this.noteQueued();
    this.scheduleFlush();
  }
  private scheduleFlush(): void {
    if (this.isFlushScheduled) return;
    this.isFlushScheduled = true;
    this.flushLater();
  }
  /** Sends the queued items at the end of the tick. */
  flush(): void {
    this.isFlushScheduled = false;
    if (this.failure !== null) return;
    const items = this.queued;
    this.queued = [];
    this.acknowledged = this.read;
    this.transmit({ key: this.key, up: this.isOpener, items, got: this.read });
  }
  protected flushQueued(): void {
    if (this.queued.length > 0) this.flush();
  }
  /** Sends a keep-alive probe. Returns false if the connection is gone. */
  probe(): boolean {
    if (this.failure !== null || !this.isOpen) return false;
    this.transmit({ key: this.key, up: this.isOpener, items: [], got: PROBE });
    return true;
  }

  handle(segment: Segment): void {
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
    this.onSegment();
    if (this.isClosed && this.hasEnded) this.forget();
  }
  private take(item: Item, nextInMs: number | undefined): void {
    if (item === true) return this.isClosed ? undefined : this.onAccepted();
    if (typeof item === 'object' && item !== null) return;
    if (item === null) this.hasEnded = true;
    if (!this.isClosed) this.inbox.add(item, nextInMs);
    // A kernel responds with a reset to data for a closed socket.
    else if (item !== null) this.reset();
  }
  /** Handles a reset. Received bytes can still be read. After the peer's FIN, only writes fail. */
  protected fail(hasTimedOut: boolean): void {
    const code = hasTimedOut ? 'ETIMEDOUT' : 'ECONNRESET';
    this.failure = this.hasEnded && !hasTimedOut ? 'EPIPE' : code;
    this.forget();
    if (!this.isClosed) this.onFailure(code);
  }

  /** Sends any queued data, and then a reset. */
  reset(): void {
    if (!this.isOpen || this.failure !== null) return;
    this.flushQueued();
    this.failure = 'EPIPE';
    this.forget();
    this.transmit({ key: this.key, up: this.isOpener, reset: true, items: [], got: this.read });
  }
  /** The socket is gone. As in a real kernel, written data is still sent, and then FIN or RST. */
  release(resets: boolean): void {
    this.isClosed = true;
    if (resets) this.reset();
    else this.finish();
    this.inbox.close();
    if (this.hasEnded) this.forget();
  }
}
