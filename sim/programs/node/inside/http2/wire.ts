/** The binary frames of HTTP/2 (RFC 9113), for a peer that is a Linux executable. */
import { getPackedSettings, getUnpackedSettings } from 'node:http2';
import type { Frame } from './frames.ts';
import { encodeFields, FieldReader } from './hpack.ts';

const PREFACE = 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n';
const [DATA, HEADERS, RST_STREAM, SETTINGS, PUSH_PROMISE] = [0, 1, 3, 4, 5];
const [PING, GOAWAY, WINDOW_UPDATE, CONTINUATION] = [6, 7, 8, 9];
/** The first flag ends a stream, or acknowledges settings or a ping. */
const [LAST, END_HEADERS, PADDED, PRIORITY] = [1, 4, 8, 32];
const [HEAD, LARGEST, WINDOW] = [9, 16_384, 65_535];
/**
 * After more frames than this in one instant, the frames of a read share one window update.
 * A sender fills each update with a frame of its own, so a long stream of small messages would
 * otherwise decay into frames of one byte (the silly window syndrome).
 */
const MOST_SEPARATE_UPDATES = 4096;

type Write = (bytes: string, done?: () => void) => void;
interface Queued {
  frame: Frame;
  readonly done: (() => void) | undefined;
}

const word = (n: number) =>
  String.fromCharCode(n >>> 24, (n >>> 16) & 255, (n >>> 8) & 255, n & 255);
const wordAt = (bytes: string, at: number) =>
  Buffer.from(bytes.slice(at, at + 4), 'latin1').readUInt32BE();
const idAt = (bytes: string, at: number) => wordAt(bytes, at) & 0x7fff_ffff;
const framed = (type: number, flags: number, id: number, body: string) =>
  word(body.length).slice(1) + String.fromCharCode(type, flags) + word(id) + body;

export class Wire {
  private readonly write: Write;
  private readonly fields = new FieldReader();
  private rest = '';
  private awaitsPreface: boolean;
  /** A block of headers that goes on in the next frame. */
  private begun = { frame: { type: 'HEADERS' } as Frame, block: '' };
  /** The streams on which further headers are trailers. */
  private readonly headed = new Set<number>();
  private readonly pings: string[] = [];
  private hasSettings = false;
  private hasAcknowledgement = false;
  /** The frames that wait for the peer's window, or for an earlier frame of their stream. */
  private queue: Queued[] = [];
  /** By stream, the bytes sent less the peer's updates. Stream 0 is the connection. */
  private readonly used = new Map<number, number>();
  private streamWindow = WINDOW;
  /** By stream, the bytes received for which the peer has had no update yet. */
  private readonly owed = new Map<number, number>();
  private burst = { at: 0, frames: 0 };

  constructor(isServer: boolean, write: Write) {
    this.write = write;
    this.awaitsPreface = isServer;
    if (!isServer) write(PREFACE);
  }

  send(frame: Frame, done?: () => void): void {
    this.queue.push({ frame, done });
    this.flush();
  }

  private flush(): void {
    const [waiting, blocked] = [this.queue.splice(0), new Set<number>()];
    for (const one of waiting) {
      const { type, id = 0 } = one.frame;
      const isBehind = type !== 'GOAWAY' && blocked.has(id);
      if (isBehind || (type === 'DATA' && !this.sendLeadingData(one))) {
        blocked.add(id);
        this.queue.push(one);
      } else this.write(this.encoded(one.frame), one.done);
    }
  }

  /** Sends all of the data but its last frame. False if the window has no room for that one. */
  private sendLeadingData(one: Queued): boolean {
    for (;;) {
      const { id = 0, data = '' } = one.frame;
      const room = Math.min(WINDOW - this.use(0, 0), this.streamWindow - this.use(id, 0), LARGEST);
      if (room <= 0) return data === '';
      const part = data.slice(0, room);
      this.use(0, part.length);
      this.use(id, part.length);
      if (part === data) return true;
      this.write(framed(DATA, 0, id, part));
      one.frame = { ...one.frame, data: data.slice(room) };
    }
  }

  private use(id: number, bytes: number): number {
    this.used.set(id, (this.used.get(id) ?? 0) + bytes);
    return this.used.get(id) as number;
  }

  private encoded(frame: Frame): string {
    const { type, id = 0, code = 0, data = '', fields = [], isLast = false } = frame;
    const flags = isLast ? LAST : 0;
    if (type === 'DATA') return framed(DATA, flags, id, data);
    if (type === 'RST_STREAM') return framed(RST_STREAM, 0, id, word(code));
    if (type === 'PING') return framed(PING, 0, 0, data);
    if (type === 'PONG') return framed(PING, LAST, 0, this.pings.shift() ?? '');
    if (type === 'GOAWAY') return framed(GOAWAY, 0, 0, word(id) + word(code) + data);
    if (type === 'SETTINGS')
      return framed(SETTINGS, flags, 0, getPackedSettings(frame.settings ?? {}).toString('latin1'));
    const block = (frame.promised ? word(frame.promised) : '') + encodeFields(fields);
    let bytes = '';
    for (let at = 0; at === 0 || at < block.length; at += LARGEST) {
      const kind = at > 0 ? CONTINUATION : frame.promised ? PUSH_PROMISE : HEADERS;
      const end = at + LARGEST >= block.length ? END_HEADERS : 0;
      bytes += framed(kind, end | (at > 0 ? 0 : flags), id, block.slice(at, at + LARGEST));
    }
    return bytes;
  }

  /** The frames that these bytes complete. Throws if they are not HTTP/2. */
  read(bytes: string, now: number): Frame[] {
    if (now !== this.burst.at && !this.sharesUpdates) this.burst = { at: now, frames: 0 };
    this.rest += bytes;
    if (this.awaitsPreface) {
      if (!PREFACE.startsWith(this.rest.slice(0, PREFACE.length))) throw new Error('no preface');
      if (this.rest.length < PREFACE.length) return [];
      [this.rest, this.awaitsPreface] = [this.rest.slice(PREFACE.length), false];
    }
    const frames: Frame[] = [];
    while (this.rest.length >= HEAD) {
      const { rest } = this;
      const [end, type] = [HEAD + (wordAt(rest, 0) >>> 8), rest.charCodeAt(3)];
      if (!this.hasSettings && type !== SETTINGS) throw new Error('no settings');
      if (rest.length < end) break;
      this.rest = rest.slice(end);
      const frame = this.decoded(type, rest.charCodeAt(4), idAt(rest, 5), rest.slice(HEAD, end));
      if (frame !== null) frames.push(frame);
    }
    this.sendUpdates();
    this.flush();
    return frames;
  }

  /** This end takes all data at once, so its windows stay open. */
  private reopen(streams: readonly number[], bytes: number): void {
    for (const id of streams) this.owed.set(id, (this.owed.get(id) ?? 0) + bytes);
    this.burst.frames++;
    if (!this.sharesUpdates) this.sendUpdates();
  }

  private get sharesUpdates(): boolean {
    return this.burst.frames > MOST_SEPARATE_UPDATES;
  }

  private sendUpdates(): void {
    const updates = [...this.owed].map(([id, bytes]) => framed(WINDOW_UPDATE, 0, id, word(bytes)));
    this.owed.clear();
    if (updates.length > 0) this.write(updates.join(''));
  }

  private decoded(type: number, flags: number, id: number, whole: string): Frame | null {
    const isLast = (flags & LAST) !== 0;
    const body = flags & PADDED ? whole.slice(1, whole.length - whole.charCodeAt(0)) : whole;
    if (type === SETTINGS) return this.settings(body, isLast);
    if (type === RST_STREAM) {
      const dropped = this.queue.filter(({ frame }) => frame.id === id);
      this.queue = this.queue.filter((one) => !dropped.includes(one));
      for (const { done } of dropped) done?.();
      return { type: 'RST_STREAM', id, code: wordAt(body, 0) };
    }
    if (type === GOAWAY)
      return { type: 'GOAWAY', id: idAt(body, 0), code: wordAt(body, 4), data: body.slice(8) };
    if (type === PING) {
      if (!isLast) this.pings.push(body);
      return { type: isLast ? 'PONG' : 'PING', data: body };
    }
    if (type === DATA) {
      if (whole !== '') this.reopen(isLast ? [0] : [0, id], whole.length);
      return { type: 'DATA', id, isLast, ...(body !== '' && { data: body }) };
    }
    if (type === WINDOW_UPDATE) this.use(id, -idAt(body, 0));
    if (type === HEADERS) {
      const frame: Frame = { type: this.headed.has(id) ? 'TRAILERS' : 'HEADERS', id, isLast };
      this.begun = { frame, block: body.slice(flags & PRIORITY ? 5 : 0) };
    } else if (type === PUSH_PROMISE) {
      const frame: Frame = { type: 'PUSH_PROMISE', id, promised: idAt(body, 0) };
      this.begun = { frame, block: body.slice(4) };
    } else if (type === CONTINUATION) this.begun.block += body;
    else return null;
    if ((flags & END_HEADERS) === 0) return null;
    const [{ frame }, fields] = [this.begun, this.fields.read(this.begun.block)];
    const isInterim = fields.some(([name, value]) => name === ':status' && value.startsWith('1'));
    if (frame.type === 'HEADERS' && !isInterim) this.headed.add(id);
    return { ...frame, fields };
  }

  /** A session takes the peer's first settings as acknowledging its own; it sends none. */
  private settings(body: string, isAcknowledgement: boolean): Frame | null {
    if (isAcknowledgement) {
      const isFirst = !this.hasAcknowledgement;
      this.hasAcknowledgement = true;
      return isFirst ? null : { type: 'SETTINGS', isLast: true };
    }
    if (!this.hasSettings) this.write(framed(SETTINGS, LAST, 0, ''));
    this.hasSettings = true;
    const settings = getUnpackedSettings(Buffer.from(body, 'latin1'));
    this.streamWindow = settings.initialWindowSize ?? this.streamWindow;
    return { type: 'SETTINGS', settings };
  }
}
