/** An HTTP/2 session over a simulated connection, at either end. */
import { EventEmitter } from 'node:events';
import { constants, getDefaultSettings, getPackedSettings } from 'node:http2';
import { addAbortSignal } from 'node:stream';
import { running } from '../../runtime.ts';
import { expectOptions } from '../net/arguments.ts';
import type { Socket } from '../net/index.ts';
import { refusing } from '../refusal.ts';
import { setImmediate } from '../timers.ts';
import { expectFunction, expectInteger, expectType } from '../wrong-argument.ts';
import { bytesOf, cancelled, failure, goneAway, pingCancelled, sessionError } from './frames.ts';
import type { Frame, Headers } from './frames.ts';
import { Framing } from './framing.ts';
import { fieldsOf, headersOf, REQUEST, requestHeaders } from './headers.ts';
import { ServerHttp2Stream } from './server-stream.ts';
import { SOCKET, viewOf } from './socket-view.ts';
import { ClientHttp2Stream, type Http2Stream as Stream, type Sending } from './stream.ts';

type Pinged = (error: Error | null, ms?: number, payload?: Buffer) => void;
export interface SessionOptions {
  readonly settings?: object;
  readonly maxHeaderListPairs?: number;
  readonly maxOutstandingPings?: number;
}
const WINDOW = 65_535;
const invalidSession = () => failure('INVALID_SESSION', 'The session has been destroyed');

export class Session extends EventEmitter {
  readonly isServer: boolean;
  readonly type: number;
  readonly encrypted: boolean;
  readonly alpnProtocol: string;
  localSettings = getDefaultSettings();
  remoteSettings = getDefaultSettings();
  connecting: boolean;
  closed = false;
  destroyed = false;
  private readonly options: SessionOptions;
  private readonly transport: Socket;
  private readonly view: Socket;
  /** Null on the server side. */
  private readonly target: URL | null;
  private readonly streams = new Map<number, Stream>();
  private readonly pings: Pinged[] = [];
  /** The callbacks of settings that the peer has not acknowledged. */
  private readonly unacknowledged: (() => void)[] = [];
  private readonly frames: Frame[] = [];
  private nextId: number;
  private lastRemoteId = 0;
  private windowSize = WINDOW;
  private readonly framing: Framing;
  private hasSettings = false;

  constructor(socket: Socket, target: URL | null, options: SessionOptions) {
    super();
    this.options = options;
    this.transport = socket;
    this.view = viewOf(socket, this);
    Reflect.set(this, SOCKET, socket);
    this.target = target;
    this.isServer = target === null;
    this.framing = new Framing(socket, this.isServer);
    this.type = this.isServer ? constants.NGHTTP2_SESSION_SERVER : constants.NGHTTP2_SESSION_CLIENT;
    this.nextId = this.isServer ? 2 : 1;
    this.encrypted = 'encrypted' in socket;
    this.alpnProtocol = this.encrypted ? 'h2' : 'h2c';
    this.connecting = socket.connecting || Reflect.get(socket, 'secureConnecting') === true;
    socket.on('data', (bytes: Buffer) => this.read(bytes.toString('latin1')));
    socket.on('error', (error) => this.destroy(error));
    socket.on('timeout', () => this.emit('timeout'));
    socket.on('end', () => socket.end());
    socket.on('close', () => this.onSocketClose());
    this.settings(options.settings);
    const connected = () => {
      this.connecting = false;
      if (this.closed) for (const stream of this.streams.values()) stream.destroy(goneAway());
      this.startStreams();
      this.emit('connect', this, socket);
    };
    if (this.connecting) socket.once(this.encrypted ? 'secureConnect' : 'connect', connected);
    else process.nextTick(connected);
  }
  get socket(): Socket | undefined {
    return this.destroyed ? undefined : this.view;
  }
  get pendingSettingsAck(): boolean {
    return this.unacknowledged.length > 0;
  }
  get originSet(): string[] | undefined {
    return this.encrypted && !this.destroyed ? [this.target?.origin ?? []].flat() : undefined;
  }
  get state(): object {
    const {
      windowSize: localWindowSize,
      nextId: nextStreamID,
      lastRemoteId: lastProcStreamID,
    } = this;
    const windows = {
      localWindowSize,
      effectiveLocalWindowSize: localWindowSize,
      remoteWindowSize: WINDOW,
    };
    const tables = { deflateDynamicTableSize: 0, inflateDynamicTableSize: 0 };
    const queues = { effectiveRecvDataLength: 0, outboundQueueSize: 0 };
    return { ...windows, ...tables, ...queues, nextStreamID, lastProcStreamID };
  }

  request(given?: Headers, options: Sending = {}): Stream {
    const { host, protocol } = this.target as URL;
    const headers = requestHeaders(given, host, protocol.slice(0, -1));
    expectType('options', 'object', options);
    expectOptions(options, { endStream: 'boolean', weight: 'number', parent: 'number' });
    const fields = fieldsOf(headers, REQUEST);
    const stream = this.openOwn();
    const method = String(headers[':method']);
    const endStream = options.endStream ?? ['GET', 'HEAD', 'DELETE'].includes(method);
    stream.headRequest = method === 'HEAD';
    stream.held = [];
    if (this.destroyed || this.closed) {
      const error = this.destroyed ? invalidSession() : goneAway();
      process.nextTick(() => stream.destroy(error));
      return stream;
    }
    stream.sendHeaders(headers, fields, { ...options, endStream });
    this.startStreams();
    return options.signal === undefined ? stream : addAbortSignal(options.signal, stream);
  }
  /** Sends the requests that wait, as far as the peer's limit of streams allows. */
  private startStreams(): void {
    if (this.connecting || this.destroyed || this.isServer) return;
    let room = this.remoteSettings.maxConcurrentStreams ?? Infinity;
    for (const stream of this.streams.values()) {
      if (stream.number % 2 === 0) continue;
      if (room-- <= 0) return;
      if (stream.held === null) continue;
      stream.release();
      process.nextTick(() => stream.emit('ready'));
    }
  }
  settings(settings: object = {}, callback?: (...args: unknown[]) => void): void {
    this.expectAlive();
    // Node's own function validates the values.
    getPackedSettings(settings);
    if (callback !== undefined) expectType('callback', 'function', callback);
    const start = running().uptime();
    this.localSettings = { ...this.localSettings, ...settings };
    this.unacknowledged.push(() => {
      callback?.(null, this.localSettings, running().uptime() - start);
      this.emit('localSettings', this.localSettings);
    });
    this.send({ type: 'SETTINGS', settings });
  }
  ping(first?: unknown, second?: unknown): boolean {
    this.expectAlive();
    const [given, callback] = typeof first === 'function' ? [undefined, first] : [first, second];
    const payload = given ? bytesOf('payload', given) : Buffer.alloc(8);
    if (payload.length !== 8)
      throw failure('PING_LENGTH', 'HTTP2 ping payload must be 8 bytes', RangeError);
    expectFunction('callback', callback);
    const isTooMany = this.pings.length >= (this.options.maxOutstandingPings ?? 10);
    if (this.connecting || this.closed || isTooMany) {
      process.nextTick(callback, pingCancelled());
      return false;
    }
    const start = running().uptime();
    this.pings.push((error) => (callback as Pinged)(error, running().uptime() - start, payload));
    this.send({ type: 'PING', data: payload.toString('latin1') });
    return true;
  }
  goaway(code = 0, lastId = 0, given: unknown = Buffer.alloc(0)): void {
    this.expectAlive();
    const data = bytesOf('opaqueData', given).toString('latin1');
    expectType('code', 'number', code);
    expectType('lastStreamID', 'number', lastId);
    const last = this.isServer ? this.lastRemoteId : Math.max(this.nextId - 2, 0);
    this.send({ type: 'GOAWAY', code, id: lastId > 0 ? lastId : last, data });
  }
  close(callback?: () => void): void {
    if (this.closed || this.destroyed) return;
    if (callback !== undefined) this.once('close', callback);
    this.closed = true;
    this.goaway();
    if (this.streams.size === 0) this.destroy();
  }
  destroy(reason?: Error | number | null, code?: number): void {
    if (this.destroyed) return;
    const error = typeof reason === 'number' ? sessionError(reason) : (reason ?? undefined);
    if (!this.closed)
      this.goaway(code ?? (error === undefined ? 0 : constants.NGHTTP2_INTERNAL_ERROR));
    this.destroyed = true;
    for (const stream of this.streams.values())
      stream.destroy(stream.pending ? cancelled(error) : error);
    for (const pinged of this.pings.splice(0)) pinged(pingCancelled());
    if (this.connecting) this.transport.destroy();
    else this.transport.destroySoon();
    setImmediate(() => {
      if (error !== undefined) this.emit('error', error);
      this.emit('close');
    });
  }
  setTimeout(ms: number, callback?: () => void): this {
    if (callback !== undefined) expectFunction('callback', callback);
    this.transport.setTimeout(ms);
    return callback === undefined ? this : this.once('timeout', callback);
  }
  setLocalWindowSize(size: number): void {
    this.expectAlive();
    expectInteger('windowSize', size, 0, 2 ** 31 - 1);
    this.windowSize = size;
  }
  private expectAlive(): void {
    if (this.destroyed) throw invalidSession();
  }
  ref(): void {
    this.transport.ref();
  }
  unref(): void {
    this.transport.unref();
  }

  send(frame: Frame, done?: () => void): void {
    if (this.destroyed || !this.transport.writable) done?.();
    else this.framing.send(frame, done);
  }
  forget({ number }: Stream): void {
    this.streams.delete(number);
    if (this.closed && this.streams.size === 0) this.destroy();
    else this.startStreams();
  }
  openOwn(): Stream {
    this.nextId += 2;
    return this.open(this.nextId - 2);
  }
  private open(id: number): Stream {
    const stream = new (this.isServer ? ServerHttp2Stream : ClientHttp2Stream)(this, id);
    this.streams.set(id, stream);
    return stream;
  }
  private onSocketClose(): void {
    if (this.frames.length > 0) return void setImmediate(() => this.onSocketClose());
    if (this.connecting) return this.destroy();
    this.closed = true;
    for (const stream of this.streams.values()) stream.markClosed(constants.NGHTTP2_CANCEL);
    this.destroy();
  }
  private read(text: string): void {
    if (this.destroyed) return;
    const frames = this.framing.read(text);
    if (frames === null) return this.destroy(failure('ERROR', 'Protocol error'));
    for (const frame of frames) {
      this.frames.push(frame);
      // One frame per immediate, so that code that awaits one event can subscribe to the next.
      setImmediate(() => this.receive(this.frames.shift() as Frame));
    }
  }
  private receive(frame: Frame): void {
    const { type, id = 0, code = 0, data = '', promised = 0, fields = [] } = frame;
    if (this.destroyed) return;
    if (type === 'SETTINGS') this.onSettings(frame);
    else if (type === 'PUSH_PROMISE') {
      const stream = (this.open(promised) as ClientHttp2Stream).markPushed();
      this.emit('stream', stream, headersOf(fields), constants.NGHTTP2_FLAG_END_HEADERS);
    } else if (type === 'PING') {
      this.send({ type: 'PONG' });
      this.emit('ping', Buffer.from(data, 'latin1'));
    } else if (type === 'PONG') this.pings.shift()?.(null);
    else if (type === 'GOAWAY') {
      this.emit('goaway', code, id, data === '' ? undefined : Buffer.from(data, 'latin1'));
      if (code !== 0) return this.destroy(code);
      for (const stream of this.streams.values()) {
        if (!this.isServer && stream.number % 2 === 1 && stream.number > id)
          stream.markClosed(constants.NGHTTP2_REFUSED_STREAM);
      }
      this.close();
    } else {
      const isNew = this.isServer && type === 'HEADERS' && id > this.lastRemoteId && !this.closed;
      if (isNew) this.lastRemoteId = id;
      if (isNew && fields.length > Math.max(4, this.options.maxHeaderListPairs ?? 128)) {
        return this.send({ type: 'RST_STREAM', id, code: constants.NGHTTP2_ENHANCE_YOUR_CALM });
      }
      (isNew ? this.open(id) : this.streams.get(id))?.receive(frame);
    }
  }
  /** The peer's first settings also acknowledge the first ones of this end, which saves a frame. */
  private onSettings({ settings, isLast }: Frame): void {
    if (isLast !== true) {
      this.remoteSettings = { ...this.remoteSettings, ...settings };
      this.emit('remoteSettings', this.remoteSettings);
      this.startStreams();
      if (this.hasSettings) return this.send({ type: 'SETTINGS', isLast: true });
    }
    this.hasSettings = true;
    this.unacknowledged.shift()?.();
  }
}

Object.assign(
  Session.prototype,
  refusing('Http2Session', 'altsvc origin', 'there are no such frames'),
  refusing('Http2Session', 'setNextStreamID', 'streams are numbered in order'),
);
