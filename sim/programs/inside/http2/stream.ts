/** One request of an HTTP/2 session and its response, at either end. */
import { constants } from 'node:http2';
import { Duplex } from 'node:stream';
import { refusing } from '../refusal.ts';
import { clearTimeout, setTimeout } from '../timers.ts';
import type { Timer } from '../timer-queue.ts';
import { failure, fieldsOf, headersOf, type Frame, type Headers } from './frames.ts';

/** The part of a session that a stream uses. */
interface Session {
  readonly connecting: boolean;
  readonly isServer: boolean;
  send(frame: Frame, done?: () => void): void;
  emit(event: string, ...given: unknown[]): boolean;
  forget(stream: Stream): void;
}

type Done = (error?: Error | null) => void;
export interface Sending {
  readonly endStream?: boolean;
  readonly waitForTrailers?: boolean;
  readonly signal?: AbortSignal;
}
const { NGHTTP2_CANCEL, NGHTTP2_INTERNAL_ERROR, NGHTTP2_NO_ERROR } = constants;
const codeNames = ['NO_ERROR', 'PROTOCOL_ERROR', 'INTERNAL_ERROR', 'FLOW_CONTROL_ERROR'];
codeNames.push('SETTINGS_TIMEOUT', 'STREAM_CLOSED', 'FRAME_SIZE_ERROR', 'REFUSED_STREAM');

export class Stream extends Duplex {
  readonly session: Session;
  readonly id: number;
  readonly pushAllowed = false;
  readonly state = {};
  sentHeaders: Headers | undefined;
  rstCode = NGHTTP2_NO_ERROR;
  aborted = false;
  endAfterHeaders = false;
  private wantsTrailers = false;
  private hasSentAll = false;
  private hasGotAll = false;
  private isClosed = false;
  private idle: Timer | undefined;

  constructor(session: Session, id: number) {
    super({ allowHalfOpen: true, autoDestroy: false });
    this.session = session;
    this.id = id;
    Object.defineProperty(this, 'closed', { get: () => this.isClosed });
  }
  get headersSent(): boolean {
    return this.sentHeaders !== undefined;
  }
  get pending(): boolean {
    return this.session.connecting;
  }

  sendHeaders(headers: Headers, { endStream = false, waitForTrailers = false }: Sending): void {
    this.sentHeaders = headers;
    this.wantsTrailers = waitForTrailers;
    this.send({ type: 'HEADERS', fields: fieldsOf(headers), isLast: endStream });
    if (endStream) this.end();
  }
  respond(headers: Headers = {}, options: Sending = {}): void {
    if (this.isClosed) throw failure('INVALID_STREAM', 'The stream has been destroyed');
    if (this.headersSent) throw failure('HEADERS_SENT', 'Response has already been initiated.');
    const all = { ':status': 200, date: new Date().toUTCString(), ...headers };
    this.sendHeaders(all, [204, 205, 304].includes(all[':status']) ? { endStream: true } : options);
  }
  sendTrailers(headers: Headers = {}): void {
    const fields = fieldsOf(headers);
    this.send(
      fields.length === 0
        ? { type: 'DATA', isLast: true }
        : { type: 'TRAILERS', fields, isLast: true },
    );
  }
  pushStream(): never {
    throw failure('PUSH_DISABLED', 'HTTP/2 client has disabled push streams');
  }
  setTimeout(ms: number, callback?: () => void): this {
    clearTimeout(this.idle);
    this.idle = ms > 0 ? setTimeout(() => this.emit('timeout'), ms).unref() : undefined;
    return callback === undefined ? this : this.once('timeout', callback);
  }
  close(code = NGHTTP2_NO_ERROR, callback?: () => void): void {
    if (callback !== undefined) this.once('close', callback);
    if (this.isClosed) return;
    if (code === NGHTTP2_NO_ERROR && this.writableEnded && !this.writableFinished) {
      this.once('finish', () => this.close());
      return;
    }
    this.session.send({ type: 'RST_STREAM', id: this.id, code });
    this.markClosed(code);
  }

  private send(frame: Frame, done?: Done): void {
    if (this.isClosed || this.hasSentAll) return done?.();
    this.idle?.refresh();
    this.session.send({ ...frame, id: this.id }, done);
    if (frame.isLast !== true) return;
    this.hasSentAll = true;
    process.nextTick(() => {
      if (this.hasGotAll) this.markClosed(NGHTTP2_NO_ERROR);
      else if (this.isIgnored) this.close();
    });
  }
  /** A server that responds without reading the request does not wait for the request to end. */
  private get isIgnored(): boolean {
    return this.session.isServer && !this.readableDidRead && this.readableFlowing === null;
  }
  receive({ type, fields = [], data, isLast = false, code = 0 }: Frame): void {
    this.idle?.refresh();
    if (type === 'RST_STREAM') return this.markClosed(code);
    if (data !== undefined) this.push(Buffer.from(data, 'latin1'));
    if (type !== 'DATA') {
      const flags = constants.NGHTTP2_FLAG_END_HEADERS | Number(isLast);
      const args = [headersOf(fields), flags, fields.flat()];
      this.endAfterHeaders = isLast && type === 'HEADERS';
      if (type === 'TRAILERS') this.emit('trailers', ...args);
      else if (this.session.isServer) this.session.emit('stream', this, ...args);
      else this.emit('response', ...args);
    }
    if (!isLast) return;
    this.hasGotAll = true;
    this.push(null);
    if (this.hasSentAll) this.markClosed(NGHTTP2_NO_ERROR);
  }
  /** Stops sending and receiving. After a close without error, buffered data can still be read. */
  markClosed(code: number): void {
    if (this.isClosed) return;
    this.isClosed = true;
    this.rstCode = code;
    clearTimeout(this.idle);
    if (!this.writableEnded) {
      this.aborted = true;
      this.emit('aborted');
    }
    this.push(null);
    if (code === NGHTTP2_NO_ERROR && !this.readableEnded) {
      this.once('end', () => this.destroy());
      if (this.isIgnored) this.resume();
      else this.read(0);
    } else if (code === NGHTTP2_NO_ERROR || code === NGHTTP2_CANCEL) {
      process.nextTick(() => process.nextTick(() => this.destroy()));
    } else {
      const name = code in codeNames ? `NGHTTP2_${codeNames[code]}` : code;
      this.destroy(failure('STREAM_ERROR', `Stream closed with error code ${name}`));
    }
    this.session.forget(this);
  }

  override _read(): void {}
  override _write(chunk: Buffer, _encoding: string, done: Done): void {
    if (!this.headersSent && !this.isClosed) this.respond();
    this.send({ type: 'DATA', data: chunk.toString('latin1') }, () => done());
  }
  override _final(done: Done): void {
    if (!this.headersSent && !this.isClosed) this.respond();
    const isOpen = !this.hasSentAll && !this.isClosed;
    if (!(isOpen && this.wantsTrailers && this.emit('wantTrailers'))) this.sendTrailers();
    done();
  }
  override _destroy(error: Error | null, done: Done): void {
    const failed = error?.name === 'AbortError' ? NGHTTP2_CANCEL : NGHTTP2_INTERNAL_ERROR;
    const code = error === null ? NGHTTP2_NO_ERROR : failed;
    if (!this.isClosed) this.session.send({ type: 'RST_STREAM', id: this.id, code });
    this.markClosed(code);
    done(error);
  }
}

Object.assign(
  Stream.prototype,
  refusing('Http2Stream', 'respondWithFile respondWithFD', 'use respond, and pipe a stream'),
  refusing('Http2Stream', 'additionalHeaders priority', 'there are no such frames'),
);
