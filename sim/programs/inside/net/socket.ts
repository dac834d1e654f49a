/** net.Socket over streams of the engine. */
import { isIP } from 'node:net';
import { Duplex } from 'node:stream';
import { running, turn } from '../../turn.ts';
import { setImmediate } from '../timers.ts';
import type { Timer } from '../timer-queue.ts';
import { expectPlace, isGiven, normalize, type Options } from './arguments.ts';
import { networkError, notFound } from './errors.ts';
import { KeepAlive } from './keep-alive.ts';
import { Link } from './link.ts';
import { lookUp, LOOPBACK, ownAddress, ownerOf } from './names.ts';

/** So long a kernel asks an address that does not answer. */
const GIVE_UP_MS = 127_000;

type Done = (error?: Error | null) => void;

export class Socket extends Duplex {
  connecting = false;
  pending = true;
  timeout = 0;
  bytesRead = 0;
  bytesWritten = 0;
  remoteAddress?: string;
  remotePort?: number;
  remoteFamily?: string;
  localAddress?: string;
  localPort?: number;
  localFamily?: string;
  autoSelectFamilyAttemptedAddresses: string[] = [];
  /** Whether the process stays alive for it. */
  holds = true;
  /** Set by a server that has accepted it. */
  server?: unknown;
  declare link: Link;
  private idle: Timer | null = null;
  private patience: Timer | null = null;
  /** The name by which a server is to prove itself. */
  protected tlsName: string | undefined;

  constructor(options: Options = {}) {
    super({
      allowHalfOpen: options.allowHalfOpen ?? false,
      emitClose: false,
      autoDestroy: true,
      ...(options.signal === undefined ? {} : { signal: options.signal }),
      ...(options.highWaterMark === undefined ? {} : { highWaterMark: options.highWaterMark }),
    });
    Object.defineProperty(this, 'link', { value: new Link(this), writable: true });
  }
  get readyState(): string {
    if (this.connecting) return 'opening';
    if (this.pending || this.destroyed) return 'closed';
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
      this.link = new Link(this);
      this.pending = true;
    }
    this.connecting = true;
    turn.onSocketUse?.(this.link);
    if (options.keepAlive === true) this.setKeepAlive(true, options.keepAliveInitialDelay);
    if (options.timeout !== undefined) this.setTimeout(options.timeout);
    process.nextTick(() => {
      if (!this.destroyed) this.reach(options);
    });
    return this;
  }
  private reach({ host: named, port, path, lookup }: Options): void {
    const host = named || 'localhost';
    if (isGiven(path)) {
      this.openTo(running().id, path, LOOPBACK);
      return;
    }
    if (!isGiven(lookup) || lookUp(host) !== null) {
      this.found(host, lookUp(host), Number(port));
      return;
    }
    // A program may have its own way to find names; ours has not found it.
    lookup(host, { family: 0, hints: 0 }, (error, address) => {
      const first = Array.isArray(address) ? address[0]?.address : address;
      if (error !== null) this.destroy(error);
      else this.found(host, first ?? null, Number(port));
    });
  }
  private found(host: string, address: string | null, port: number): void {
    if (address === null) {
      const error = notFound(host);
      this.emit('lookup', error, undefined, undefined, host);
      this.destroy(error);
      return;
    }
    if (isIP(host) === 0) this.emit('lookup', null, address, 4, host);
    const peer = ownerOf(address);
    if (peer !== null) this.openTo(peer, port, address);
    // An address outside of the cluster is silence.
    else this.waitFor(address, port);
  }
  private waitFor(address: string, port: number | string): void {
    const give = () => this.destroy(networkError('ETIMEDOUT', 'connect', address, port));
    this.patience = running().timers.set(give, GIVE_UP_MS);
    if (!this.holds) this.patience.unref();
  }
  private openTo(peer: string, port: number | string, address: string): void {
    const it = running();
    this.remoteAddress = address;
    if (typeof port === 'number') this.remotePort = port;
    this.remoteFamily = 'IPv4';
    this.localAddress = ownAddress();
    this.localPort = it.ports++;
    // A former life of this node had other starting times: its names do not come back.
    const key = `${it.id}.${it.startedSteady.toString(36)}.${++it.connections}`;
    const { tlsName: tls } = this;
    this.waitFor(address, port);
    this.link.open(peer, key, {
      port,
      from: this.localPort,
      ...(tls === undefined ? {} : { tls }),
    });
  }

  /** The other side has taken the connection. */
  wasAccepted(): void {
    if (!this.connecting) return;
    this.connecting = false;
    this.pending = false;
    this.forgetPatience();
    this.emit('connect');
    this.emit('ready');
    this.touch();
  }
  /** Takes part in a connection that another node has opened. */
  accept(peer: string, key: string, port: number | string, from: number, address: string): void {
    this.remoteAddress = address;
    this.remotePort = from;
    this.remoteFamily = 'IPv4';
    this.localAddress = ownAddress();
    if (typeof port === 'number') this.localPort = port;
    this.pending = false;
    this.link.open(peer, key, null);
  }
  wasReset(): void {
    const { connecting, remoteAddress: address, remotePort: port } = this;
    const error = connecting
      ? networkError('ECONNREFUSED', 'connect', address, port)
      : networkError('ECONNRESET', 'read');
    this.destroy(error);
  }
  gave(bytes: Buffer): boolean {
    this.bytesRead += bytes.length;
    this.touch();
    return this.push(bytes);
  }

  /** Who may not be half open has nothing to say to a side that has ended. */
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
    turn.onSocketUse?.(this.link);
    if (this.connecting) {
      this.once('connect', () => this._write(chunk, encoding, done));
      return;
    }
    if (!this.link.isOpen) {
      done(networkError('EPIPE', 'write'));
      return;
    }
    const bytes = typeof chunk === 'string' ? Buffer.from(chunk, encoding) : Buffer.from(chunk);
    this.bytesWritten += bytes.length;
    this.touch();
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
    this.link.resume();
  }
  override _destroy(error: Error | null, done: Done): void {
    if (this.idle !== null) running().timers.remove(this.idle);
    this.forgetPatience();
    const wasUsed = this.connecting || !this.pending;
    this.link.close(this.connecting);
    this.connecting = false;
    done(error);
    const close = () => this.emit('close', error !== null);
    // The machine closes what has been used a moment later.
    if (wasUsed) setImmediate(close);
    else process.nextTick(close);
  }
  private forgetPatience(): void {
    if (this.patience !== null) running().timers.remove(this.patience);
    this.patience = null;
  }

  /** Something happened: the time-out begins anew. */
  private touch(): void {
    if (this.timeout === 0 || this.destroyed) return;
    const { timers } = running();
    if (this.idle !== null) timers.remove(this.idle);
    this.idle = timers.set(() => this.emit('timeout'), this.timeout).unref();
  }
  setTimeout(ms: number, callback?: () => void): this {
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
    this.link.reset();
    return this.destroy();
  }
  destroySoon(): void {
    if (this.writable) this.end();
    if (this.writableFinished) this.destroy();
    else this.once('finish', this.destroy.bind(this, undefined));
  }
  address(): object {
    return { address: this.localAddress, port: this.localPort, family: 'IPv4' };
  }
  // Its effect lies below what is simulated.
  setNoDelay(): this {
    return this;
  }
  setKeepAlive(isOn = false, delayMs = 0): this {
    const { link } = this;
    link.keepAlive?.stop();
    // The kernel counts whole seconds, and takes none for two hours: longer than runs are.
    link.keepAlive = isOn && delayMs >= 1000 ? new KeepAlive(this, delayMs) : null;
    link.keepAlive?.restart();
    return this;
  }
  ref(): this {
    this.holds = true;
    this.patience?.ref();
    this.link.keepAlive?.restart();
    return this;
  }
  unref(): this {
    this.holds = false;
    this.patience?.unref();
    this.link.keepAlive?.stop();
    return this;
  }
}
