/** One request of an HTTP/2 session and its response. This part is the same at both ends. */
import { constants } from 'node:http2';
import { Duplex } from 'node:stream';
import { expectTimeout } from '../net/arguments.ts';
import { clearTimeout, setTimeout } from '../timers.ts';
import type { Timer } from '../timer-queue.ts';
import { expectFunction, expectInteger } from '../wrong-argument.ts';
import { failure, type Field, type Frame, type Headers } from './frames.ts';
import { copyOf, fieldsOf, headersOf } from './headers.ts';
import { CONSUME, INCOMPLETE } from './socket-view.ts';

/** The part of a session that a stream uses. */
export interface Owner {
  readonly isServer: boolean;
  readonly closed: boolean;
  readonly remoteSettings: { readonly enablePush?: boolean | undefined };
  send(frame: Frame, done?: () => void): void;
  emit(event: string, ...given: unknown[]): boolean;
  /** Opens a stream with the next id of this end. */
  openOwn(): Http2Stream;
  forget(stream: Http2Stream): void;
}

type Done = (error?: Error | null) => void;
export interface Sending {
  readonly endStream?: boolean;
  readonly waitForTrailers?: boolean;
  readonly sendDate?: boolean;
  readonly signal?: AbortSignal;
}
const { NGHTTP2_CANCEL, NGHTTP2_INTERNAL_ERROR, NGHTTP2_NO_ERROR } = constants;
const CODE_NAMES = (
  'NO_ERROR PROTOCOL_ERROR INTERNAL_ERROR FLOW_CONTROL_ERROR SETTINGS_TIMEOUT STREAM_CLOSED ' +
  'FRAME_SIZE_ERROR REFUSED_STREAM CANCEL COMPRESSION_ERROR CONNECT_ERROR ENHANCE_YOUR_CALM ' +
  'INADEQUATE_SECURITY HTTP_1_1_REQUIRED'
).split(' ');

export abstract class Http2Stream extends Duplex {
  readonly owner: Owner;
  readonly number: number;
  sentHeaders: Headers | undefined;
  sentTrailers: Headers | undefined;
  rstCode: number = NGHTTP2_NO_ERROR;
  aborted = false;
  endAfterHeaders = false;
  headRequest = false;
  /** The frames of a request that waits for the connection, or for the peer's limit of streams. */
  held: [Frame, Done | undefined][] | null = null;
  protected hasSentAll = false;
  protected hasGotAll = false;
  private trailers: 'none' | 'later' | 'ready' = 'none';
  private isClosed = false;
  private idle: Timer | undefined;

  constructor(owner: Owner, number: number) {
    super({ allowHalfOpen: true, autoDestroy: false });
    this.owner = owner;
    this.number = number;
    Object.defineProperty(this, 'closed', { get: () => this.isClosed });
  }
  get session(): Owner | undefined {
    return this.destroyed ? undefined : this.owner;
  }
  get id(): number | undefined {
    return this.pending ? undefined : this.number;
  }
  get headersSent(): boolean {
    return this.sentHeaders !== undefined;
  }
  get pending(): boolean {
    return this.held !== null && Reflect.get(this.owner, 'connecting') === true;
  }
  get bufferSize(): number {
    return this.writableLength;
  }
  get state(): object {
    if (this.destroyed || this.pending) return {};
    const [localClose, remoteClose] = [Number(this.hasSentAll), Number(this.hasGotAll)];
    const state = this.isClosed ? 7 : 2 + 3 * localClose + 4 * remoteClose;
    return {
      state,
      localClose,
      remoteClose,
      weight: 16,
      sumDependencyWeight: 0,
      localWindowSize: 65_535,
    };
  }

  sendHeaders(headers: Headers, fields: readonly Field[], options: Sending): void {
    const { endStream = false, waitForTrailers = false } = options;
    this.sentHeaders = headers;
    if (waitForTrailers) this.trailers = 'later';
    this.send({ type: 'HEADERS', fields, isLast: endStream });
    if (endStream) this.end();
  }
  sendTrailers(headers?: Headers): void {
    this.expectOpen();
    if (this.sentTrailers !== undefined) {
      throw failure('TRAILERS_ALREADY_SENT', 'Trailing headers have already been sent');
    }
    if (this.trailers !== 'ready') {
      const message =
        'Trailing headers cannot be sent until after the wantTrailers event is emitted';
      throw failure('TRAILERS_NOT_READY', message);
    }
    const trailers = copyOf(headers);
    const fields = fieldsOf(trailers, []);
    this.sentTrailers = trailers;
    this.send(
      fields.length === 0
        ? { type: 'DATA', isLast: true }
        : { type: 'TRAILERS', fields, isLast: true },
    );
  }
  setTimeout(ms: number, callback?: () => void): this {
    if (this.destroyed) return this;
    expectTimeout(ms, callback);
    clearTimeout(this.idle);
    this.idle = ms > 0 ? setTimeout(() => this.emit('timeout'), ms).unref() : undefined;
    if (callback === undefined) return this;
    return ms === 0 ? this.off('timeout', callback) : this.once('timeout', callback);
  }
  close(code: number = NGHTTP2_NO_ERROR, callback?: () => void): void {
    expectInteger('code', code, 0, 2 ** 32 - 1);
    if (callback !== undefined) expectFunction('callback', callback);
    if (this.isClosed) return;
    if (callback !== undefined) this.once('close', callback);
    if (code === NGHTTP2_NO_ERROR && this.writableEnded && !this.writableFinished) {
      this.once('finish', () => this.close());
      return;
    }
    this.sendReset(code);
    this.markClosed(code);
  }

  /** As in Node, it has no effect. */
  priority(): void {}

  protected expectOpen(): void {
    if (this.isClosed) throw failure('INVALID_STREAM', 'The stream has been destroyed');
  }
  private sendReset(code: number): void {
    this.release();
    this.owner.send({ type: 'RST_STREAM', id: this.number, code });
  }
  release(): void {
    const { held } = this;
    this.held = null;
    for (const [frame, done] of held ?? []) this.send(frame, done);
  }
  protected send(frame: Frame, done?: Done): void {
    if (this.isClosed || this.hasSentAll) return done?.();
    if (this.held !== null) return void this.held.push([frame, done]);
    this.idle?.refresh();
    this.owner.send({ ...frame, id: this.number }, done);
    if (frame.isLast !== true) return;
    this.hasSentAll = true;
    process.nextTick(() => {
      if (this.hasGotAll) this.markClosed(NGHTTP2_NO_ERROR);
      else if (this.isIgnored) this.close();
    });
  }
  /** A server that responds without reading the request does not wait for the request to end. */
  private get isIgnored(): boolean {
    return this.owner.isServer && !this.readableDidRead && this.readableFlowing === null;
  }
  /** `args` are the arguments of the event: the headers, the flags and the raw headers. */
  protected abstract onHeaders(...args: [Headers, number, string[]]): void;
  receive({ type, fields = [], data, isLast = false, code = 0 }: Frame): void {
    this.idle?.refresh();
    if (type === 'RST_STREAM') return this.markClosed(code);
    if (data !== undefined) this.push(Buffer.from(data, 'latin1'));
    if (type !== 'DATA') {
      const flags = constants.NGHTTP2_FLAG_END_HEADERS | Number(isLast);
      const raw = fields.flatMap(([name, value]) => [name, value]);
      this.endAfterHeaders = isLast && type === 'HEADERS';
      if (type === 'TRAILERS') this.emit('trailers', headersOf(fields), flags, raw);
      else this.onHeaders(headersOf(fields), flags, raw);
    }
    if (!isLast) return;
    this.hasGotAll = true;
    this.push(null);
    if (this.hasSentAll) this.markClosed(NGHTTP2_NO_ERROR);
    else this.read(0);
  }
  /** Stops sending and receiving. After a close without error, buffered data can still be read. */
  markClosed(code: number): void {
    if (this.isClosed) return;
    this.isClosed = true;
    this.rstCode = code;
    this.release();
    clearTimeout(this.idle);
    if (!this.writableEnded) {
      this.aborted = true;
      this.emit('aborted');
    }
    const isCut = code !== NGHTTP2_NO_ERROR || this.destroyed;
    if (isCut && !this.hasGotAll) Reflect.set(this, INCOMPLETE, true);
    this.push(null);
    if (code === NGHTTP2_NO_ERROR && !this.readableEnded && !this.errored) {
      this.once('end', () => this.destroy());
      if (this.isIgnored) this.resume();
      else this.read(0);
    } else if (code === NGHTTP2_NO_ERROR || code === NGHTTP2_CANCEL) {
      process.nextTick(() => process.nextTick(() => this.destroy()));
    } else {
      const name = code in CODE_NAMES ? `NGHTTP2_${CODE_NAMES[code]}` : code;
      this.destroy(failure('STREAM_ERROR', `Stream closed with error code ${name}`));
    }
    this.owner.forget(this);
  }

  override _read(): void {}
  override _write(chunk: Buffer, _encoding: string, done: Done): void {
    this.send({ type: 'DATA', data: chunk.toString('latin1') }, () => done());
  }
  override _final(done: Done): void {
    const isOpen = !this.hasSentAll && !this.isClosed;
    const waits = isOpen && this.trailers === 'later';
    if (waits) this.trailers = 'ready';
    if (!(waits && this.emit('wantTrailers'))) this.send({ type: 'DATA', isLast: true });
    done();
  }
  override _destroy(error: Error | null, done: Done): void {
    const failed = error?.name === 'AbortError' ? NGHTTP2_CANCEL : NGHTTP2_INTERNAL_ERROR;
    const code = error === null ? NGHTTP2_NO_ERROR : failed;
    // The peer does not know a stream whose frames are still held.
    if (!this.isClosed && this.held === null) this.sendReset(code);
    this.markClosed(code);
    done(error);
  }
}
// There is no flow control.
Reflect.set(Http2Stream.prototype, CONSUME, () => {});

export class ClientHttp2Stream extends Http2Stream {
  protected onHeaders(...args: [Headers, number, string[]]): void {
    const status = Number(args[0][':status']);
    if (status >= 200) return void this.emit(this.number % 2 === 0 ? 'push' : 'response', ...args);
    if (status === 100) this.emit('continue');
    this.emit('headers', ...args);
  }
  /** A client only reads a stream that the server pushes. */
  markPushed(): this {
    this.hasSentAll = true;
    return this.end();
  }
}
