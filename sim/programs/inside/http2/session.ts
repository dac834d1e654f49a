/** An HTTP/2 session over a simulated connection, at either end. */
import { EventEmitter } from 'node:events';
import { constants, getDefaultSettings } from 'node:http2';
import { addAbortSignal } from 'node:stream';
import { running } from '../../runtime.ts';
import type { Socket } from '../net/index.ts';
import { refusing } from '../refusal.ts';
import { setImmediate } from '../timers.ts';
import { failure, mayBePreface, type Frame, type Headers } from './frames.ts';
import { Stream, type Sending } from './stream.ts';

type Pinged = (error: Error | null, ms?: number, payload?: Buffer) => void;

export class Session extends EventEmitter {
  readonly socket: Socket;
  readonly isServer: boolean;
  readonly encrypted: boolean;
  readonly alpnProtocol: string;
  readonly state = { localWindowSize: 65_535, remoteWindowSize: 65_535 };
  localSettings = getDefaultSettings();
  remoteSettings = getDefaultSettings();
  closed = false;
  destroyed = false;
  /** Null on the server side. */
  private readonly origin: URL | null;
  private readonly streams = new Map<number, Stream>();
  private readonly pings: Pinged[] = [];
  private readonly frames: Frame[] = [];
  private lastId = -1;
  /** A partly received line. */
  private rest = '';
  private hasPreface = false;

  constructor(socket: Socket, origin: URL | null, settings: object = {}) {
    super();
    this.socket = socket;
    this.origin = origin;
    this.isServer = origin === null;
    this.encrypted = 'encrypted' in socket;
    this.alpnProtocol = this.encrypted ? 'h2' : 'h2c';
    socket.on('data', (bytes: Buffer) => this.read(bytes.toString('latin1')));
    socket.on('error', (error) => this.destroy(error));
    socket.on('timeout', () => this.emit('timeout'));
    socket.on('end', () => socket.end());
    socket.on('close', () => this.onSocketClose());
    const connected = () => this.emit('connect', this, socket);
    if (socket.connecting) socket.once(this.encrypted ? 'secureConnect' : 'connect', connected);
    else process.nextTick(connected);
    this.settings(settings);
  }
  get connecting(): boolean {
    return this.socket.connecting;
  }

  request(given: Headers = {}, options: Sending = {}): Stream {
    if (this.destroyed) throw failure('INVALID_SESSION', 'The session has been destroyed');
    if (this.closed)
      throw failure('GOAWAY_SESSION', 'New streams cannot be created after receiving a GOAWAY');
    const { host, protocol } = this.origin as URL;
    const headers = {
      ':method': 'GET',
      ':path': '/',
      ':authority': host,
      ':scheme': protocol.slice(0, -1),
      ...given,
    };
    const stream = this.open(this.lastId + 2);
    const endStream = options.endStream ?? ['GET', 'HEAD', 'DELETE'].includes(headers[':method']);
    stream.sendHeaders(headers, { ...options, endStream });
    process.nextTick(() => stream.emit('ready'));
    return options.signal === undefined ? stream : addAbortSignal(options.signal, stream);
  }
  settings(settings: object, callback?: (...args: unknown[]) => void): void {
    this.localSettings = { ...this.localSettings, ...settings };
    this.send({ type: 'SETTINGS', settings }, () => callback?.(null, this.localSettings, 0));
  }
  ping(...given: [Pinged] | [Buffer, Pinged]): boolean {
    if (this.destroyed) throw failure('INVALID_SESSION', 'The session has been destroyed');
    const [payload, callback] = given.length === 1 ? [Buffer.alloc(8), given[0]] : given;
    const start = running().uptime();
    this.pings.push((error) => callback(error, running().uptime() - start, payload));
    this.send({ type: 'PING', data: payload.toString('latin1') });
    return true;
  }
  goaway(code = 0, lastId = 0, data = Buffer.alloc(0)): void {
    const id = lastId > 0 ? lastId : Math.max(this.lastId, 0);
    this.send({ type: 'GOAWAY', code, id, data: data.toString('latin1') });
  }
  close(callback?: () => void): void {
    if (this.closed || this.destroyed) return;
    if (callback !== undefined) this.once('close', callback);
    this.closed = true;
    this.goaway();
    if (this.streams.size === 0) this.destroy();
  }
  destroy(reason?: Error | number): void {
    if (this.destroyed) return;
    const error = typeof reason !== 'number' ? reason : sessionError(reason);
    if (!this.closed) this.goaway(error === undefined ? 0 : constants.NGHTTP2_INTERNAL_ERROR);
    this.destroyed = true;
    for (const stream of this.streams.values()) stream.destroy(error);
    for (const pinged of this.pings.splice(0))
      pinged(failure('PING_CANCEL', 'HTTP2 ping cancelled'));
    if (this.connecting) this.socket.destroy();
    else this.socket.destroySoon();
    setImmediate(() => {
      if (error !== undefined) this.emit('error', error);
      this.emit('close');
    });
  }
  setTimeout(ms: number, callback?: () => void): this {
    this.socket.setTimeout(ms);
    return callback === undefined ? this : this.once('timeout', callback);
  }
  setLocalWindowSize(size: number): void {
    this.state.localWindowSize = size;
  }
  ref(): void {
    this.socket.ref();
  }
  unref(): void {
    this.socket.unref();
  }

  send(frame: Frame, done?: () => void): void {
    if (this.destroyed || !this.socket.writable) done?.();
    else this.socket.write(`${JSON.stringify(frame)}\n`, 'latin1', done);
  }
  forget({ id }: Stream): void {
    this.streams.delete(id);
    if (this.closed && this.streams.size === 0) this.destroy();
  }
  private open(id: number): Stream {
    const stream = new Stream(this, id);
    this.streams.set(id, stream);
    this.lastId = id;
    return stream;
  }
  private onSocketClose(): void {
    if (this.frames.length > 0) return void setImmediate(() => this.onSocketClose());
    this.closed = true;
    for (const stream of this.streams.values()) stream.markClosed(constants.NGHTTP2_CANCEL);
    this.destroy();
  }
  private read(text: string): void {
    if (this.destroyed) return;
    const all = this.rest + text;
    if (!this.hasPreface && !mayBePreface(all))
      return this.destroy(failure('ERROR', 'Protocol error'));
    const lines = all.split('\n');
    this.rest = lines.pop() ?? '';
    this.hasPreface ||= lines.length > 0;
    for (const line of lines) {
      this.frames.push(JSON.parse(line) as Frame);
      // One frame per immediate, so that code that awaits one event can subscribe to the next.
      setImmediate(() => this.receive(this.frames.shift() as Frame));
    }
  }
  private receive(frame: Frame): void {
    const { type, id = 0, code = 0, data = '', settings } = frame;
    if (this.destroyed) return;
    if (type === 'SETTINGS') {
      this.remoteSettings = { ...this.remoteSettings, ...settings };
      this.emit('remoteSettings', this.remoteSettings);
    } else if (type === 'PING') {
      this.send({ type: 'PONG' });
      this.emit('ping', Buffer.from(data, 'latin1'));
    } else if (type === 'PONG') this.pings.shift()?.(null);
    else if (type === 'GOAWAY') {
      this.emit('goaway', code, id, data === '' ? undefined : Buffer.from(data, 'latin1'));
      if (code !== 0) return this.destroy(code);
      for (const stream of this.streams.values()) {
        if (stream.id > id) stream.markClosed(constants.NGHTTP2_REFUSED_STREAM);
      }
      this.close();
    } else {
      const isNew = type === 'HEADERS' && id > this.lastId && !this.closed;
      (isNew ? this.open(id) : this.streams.get(id))?.receive(frame);
    }
  }
}

const sessionError = (code: number) =>
  code === 0 ? undefined : failure('SESSION_ERROR', `Session closed with error code ${code}`);

Object.assign(
  Session.prototype,
  refusing('Http2Session', 'altsvc origin', 'there are no such frames'),
);
