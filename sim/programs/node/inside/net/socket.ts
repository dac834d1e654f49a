/** net.Socket on a simulated connection. */
import { addAbortSignal, Duplex, type DuplexOptions } from 'node:stream';
import { running, runtime } from '../../runtime.ts';
import type { Syn } from '../../../machine/part.ts';
import { refuseOptions } from '../refusal.ts';
import type { Timer } from '../timer-queue.ts';
import { setImmediate } from '../timers.ts';
import { coded, expectInteger, wrongValue } from '../wrong-argument.ts';
import { expectPlace, expectTimeout, normalize, type Options } from './arguments.ts';
import { connectionKey } from '../../../machine/net/connection.ts';
import { Dialer, type Ends } from './dialer.ts';
import { KeepAlive } from './keep-alive.ts';
import { Link } from './link.ts';
import { familyOf } from '../../../machine/net/names.ts';

type Done = (error?: Error | null) => void;
type Maybe = number | undefined;
interface Probing {
  readonly enable?: boolean | undefined;
  readonly initialDelay?: Maybe;
}

export function streamOptions(given?: Options | null): DuplexOptions {
  const options = (given ?? {}) as DuplexOptions & { readable?: boolean; writable?: boolean };
  refuseOptions('net.Socket', options, 'fd handle', 'connect to a port or a path');
  for (const name of ['objectMode', 'readableObjectMode', 'writableObjectMode'] as const) {
    if (options[name]) throw wrongValue(`options.${name}`, true, 'is not supported');
  }
  const { allowHalfOpen = false, signal, highWaterMark, encoding, defaultEncoding } = options;
  const { readableHighWaterMark, writableHighWaterMark, readable, writable } = options;
  const marks = { highWaterMark, readableHighWaterMark, writableHighWaterMark };
  const sides = { readable, writable, encoding, defaultEncoding };
  return { allowHalfOpen, emitClose: false, autoDestroy: true, signal, ...marks, ...sides };
}

export class Socket extends Duplex {
  declare connecting: boolean;
  declare pending: boolean;
  declare timeout: number | undefined;
  declare bytesRead: number;
  declare remoteAddress?: string;
  declare remotePort?: number;
  declare remoteFamily?: string;
  declare localAddress?: string | undefined;
  declare localPort?: number | undefined;
  declare localFamily?: string | undefined;
  declare autoSelectFamilyAttemptedAddresses: string[];
  /** Whether the socket keeps the process alive. */
  declare holds: boolean;
  /** Set by a server that has accepted it. */
  declare server: unknown;
  declare _server: unknown;
  /** Tells that server when the socket is destroyed. */
  declare _release: (() => void) | null;
  declare link: Link;
  declare protected _bytesDispatched: number;
  declare private idle: Timer | null;
  declare private dialer: Dialer | null;
  declare private typeOfService: number | undefined;
  declare private onread: Options['onread'];

  constructor(options?: Options) {
    super(streamOptions(options));
    this._setUp(options);
  }
  /** Separate from the constructor, because older packages call `Socket` on their own `this`. */
  _setUp(options?: Options): void {
    this.connecting = false;
    this.pending = this.holds = true;
    this.bytesRead = this._bytesDispatched = 0;
    this.timeout = undefined;
    this.server = this._server = this._release = this.idle = this.dialer = null;
    this.autoSelectFamilyAttemptedAddresses = [];
    Object.defineProperty(this, 'link', { value: new Link(this), writable: true });
    this.onread = options?.onread;
    if (options?.keepAlive) this.setKeepAlive(true, options.keepAliveInitialDelay);
  }
  /** Includes the writes that are still queued. */
  get bytesWritten(): number {
    const queued = (Reflect.get(this, 'writableBuffer') ?? []) as { chunk: Buffer }[];
    return queued.reduce((sum, { chunk }) => sum + chunk.length, this._bytesDispatched);
  }
  get readyState(): string {
    if (this.connecting) return 'opening';
    if (this.destroyed) return 'closed';
    if (this.readable) return this.writable ? 'open' : 'readOnly';
    return this.writable ? 'writeOnly' : 'closed';
  }
  get bufferSize(): number {
    return this.writableLength;
  }

  connect(...given: unknown[]): this {
    const [options, callback] = normalize(given);
    expectPlace(options);
    if (callback !== null) this.once('connect', callback);
    if (this.destroyed) {
      // Simple clients connect the same socket again when it has closed.
      (this as unknown as { _undestroy(): void })._undestroy();
      this.replaceLink();
      this.pending = true;
      this.bytesRead = this._bytesDispatched = 0;
    }
    this.connecting = true;
    if (options.signal) addAbortSignal(options.signal, this);
    runtime.onSocketUse?.(this.link);
    if (options.keepAlive === true) this.setKeepAlive(true, options.keepAliveInitialDelay);
    if (options.timeout !== undefined) this.setTimeout(options.timeout);
    const dialer = (this.dialer = new Dialer(this, options));
    process.nextTick(() => dialer.start());
    return this;
  }
  /** Called by the dialer for each connection attempt. */
  open(peer: string, syn: Syn, ends: Ends | null): void {
    const it = running();
    if (this.link.isOpen) {
      const { keepAlive } = this.link;
      this.link.close(true);
      this.replaceLink();
      this.link.keepAlive = keepAlive;
    }
    this.setEnds(ends);
    this.link.open(peer, connectionKey(it.id, it.startedSteady, ++it.connections), syn, true);
    runtime.tracer?.onConnect(this.link.key);
  }
  /** What still arrives on the old connection must not reach the new one. */
  private replaceLink(): void {
    running().sockets.delete(this.link.name);
    this.link = new Link(this);
  }
  private setEnds(ends: Ends | null): void {
    if (ends === null) return;
    Object.assign(this, ends);
    this.remoteFamily = this.localFamily = familyOf(ends.remoteAddress);
  }

  /** Called when the peer has accepted the connection. */
  markAccepted(): void {
    if (!this.connecting) return;
    this.connecting = false;
    this.pending = false;
    this.dialer?.stop();
    this.emit('connect');
    this.emit('ready');
    this.touch();
  }
  /** Accepts a connection that another node has opened. */
  accept(peer: string, key: string, syn: Syn, ends: Ends | null): void {
    this.setEnds(ends);
    this.pending = false;
    this.link.open(peer, key, syn, false);
  }
  markRefused(): void {
    this.dialer?.failed('ECONNREFUSED');
  }
  deliverBytes(bytes: Buffer): boolean {
    this.bytesRead += bytes.length;
    this.touch();
    const { onread } = this;
    if (onread === undefined) return this.push(bytes);
    let wantsMore = true;
    for (let from = 0; from < bytes.length && !this.destroyed;) {
      const buffer = typeof onread.buffer === 'function' ? onread.buffer() : onread.buffer;
      const length = bytes.copy(buffer, 0, from);
      if (length === 0) break;
      from += length;
      if (onread.callback.call(this, length, buffer) === false) wantsMore = false;
    }
    return wantsMore;
  }
  /** With `onread` the stream's own buffer is not used, so these reach the connection directly. */
  override pause(): this {
    if (this.onread !== undefined) this.link.inbox.pause();
    return super.pause();
  }
  override resume(): this {
    if (this.onread !== undefined) process.nextTick(() => this.link.inbox.resume());
    return super.resume();
  }

  /** Without `allowHalfOpen`, a write after the peer's end is an error. */
  override write(chunk: unknown, ...given: unknown[]): boolean {
    if (this.allowHalfOpen || !this.readableEnded || !this.writableEnded) {
      return super.write(chunk, ...(given as []));
    }
    const error = new Error('This socket has been ended by the other party');
    Object.assign(error, { code: 'EPIPE' });
    const callback = given.find((one) => typeof one === 'function');
    if (callback !== undefined) process.nextTick(callback, error);
    this.destroy(error);
    return false;
  }
  override _write(chunk: Buffer | string, encoding: BufferEncoding, done: Done): void {
    const bytes = typeof chunk === 'string' ? Buffer.from(chunk, encoding) : chunk;
    this._bytesDispatched += bytes.length;
    this._dispatch(bytes, done);
  }
  private _dispatch(bytes: Buffer, done: Done): void {
    runtime.onSocketUse?.(this.link);
    if (this.connecting) {
      const message = 'Socket closed before the connection was established';
      const fail = () => done(coded('ERR_SOCKET_CLOSED_BEFORE_CONNECTION', message));
      const retry = () => this.off('close', fail)._dispatch(bytes, done);
      this.once('close', fail).once('connect', runtime.tracer?.carry(retry) ?? retry);
      return;
    }
    if (!this.link.isOpen || this.destroyed) {
      done(coded('ERR_SOCKET_CLOSED', 'Socket is closed'));
      return;
    }
    this.touch();
    runtime.tracer?.onWrite(this.link.key, bytes);
    this.link.write(bytes.toString('latin1'), done);
  }
  override _writev(
    chunks: readonly { readonly chunk: Buffer | string; readonly encoding: BufferEncoding }[],
    done: Done,
  ): void {
    const all = chunks.map(({ chunk, encoding }) =>
      typeof chunk === 'string' ? Buffer.from(chunk, encoding) : chunk,
    );
    this._write(Buffer.concat(all), 'latin1', done);
  }
  override _final(done: Done): void {
    if (this.connecting) {
      this.once('connect', () => this._final(done));
      return;
    }
    this.link.finish();
    done();
  }
  override _read(): void {
    this.link.inbox.resume();
  }
  override _destroy(error: Error | null, done: Done): void {
    if (this.idle !== null) running().timers.remove(this.idle);
    this.dialer?.stop();
    const wasUsed = this.connecting || !this.pending;
    this.link.close(this.connecting);
    this.connecting = false;
    this.pending = true;
    this.localAddress = this.localPort = this.localFamily = undefined;
    done(error);
    this._release?.();
    this._release = null;
    const close = () => this.emit('close', error !== null);
    // In Node, a socket that was in use emits `close` later in the event loop.
    if (wasUsed) setImmediate(close);
    else process.nextTick(close);
  }

  /** Restarts the idle timeout. */
  private touch(): void {
    if (!this.timeout || this.destroyed) return;
    const { timers } = running();
    if (this.idle !== null) timers.remove(this.idle);
    this.idle = timers.set(() => this.emit('timeout'), Math.min(this.timeout, 2 ** 31 - 1)).unref();
  }
  setTimeout(ms: number, callback?: () => void): this {
    if (this.destroyed) return this;
    expectTimeout(ms, callback);
    this.timeout = ms;
    if (callback !== undefined) {
      if (ms === 0) this.removeListener('timeout', callback);
      else this.once('timeout', callback);
    }
    if (ms === 0 && this.idle !== null) {
      running().timers.remove(this.idle);
      this.idle = null;
    }
    this.touch();
    return this;
  }
  resetAndDestroy(): this {
    if (this.connecting) return this.once('connect', () => this.resetAndDestroy());
    if (this.pending) return this.destroy(coded('ERR_SOCKET_CLOSED', 'Socket is closed'));
    this.link.reset();
    return this.destroy();
  }
  destroySoon(): void {
    if (this.writable) this.end();
    if (this.writableFinished) this.destroy();
    else this.once('finish', this.destroy.bind(this, undefined));
  }
  address(): object {
    const { localAddress: address, localFamily: family, localPort: port } = this;
    return address === undefined ? {} : { address, family, port };
  }
  // This has no effect: writes can be joined either way, because a slow reader also joins them.
  setNoDelay(): this {
    return this;
  }
  /** The simulated network treats all packets alike. */
  setTypeOfService(type: number): this {
    expectInteger('tos', type, 0, 255);
    this.typeOfService = type;
    return this;
  }
  getTypeOfService(): number {
    return this.typeOfService ?? 0;
  }
  setKeepAlive(first?: boolean | Probing, ...[initialDelay, interval, count]: Maybe[]): this {
    const isOptions = typeof first === 'object' && first !== null;
    const asked = isOptions ? first : { enable: first, initialDelay, interval, count };
    const { enable: isOn, initialDelay: delayMs = 0 } = asked;
    if (isOn) refuseOptions('socket.setKeepAlive', asked, 'interval count', 'leave it out');
    const { link } = this;
    link.keepAlive?.stop();
    // The kernel counts whole seconds. Zero means two hours, which is longer than runs are.
    link.keepAlive = isOn && delayMs >= 1000 ? new KeepAlive(this, delayMs) : null;
    link.keepAlive?.restart();
    return this;
  }
  ref(): this {
    this.holds = true;
    this.dialer?.timer?.ref();
    this.link.keepAlive?.restart();
    return this;
  }
  unref(): this {
    this.holds = false;
    this.dialer?.timer?.unref();
    this.link.keepAlive?.stop();
    return this;
  }
}
