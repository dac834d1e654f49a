/**
 * A socket on top of another stream. It exchanges a handshake as lines of JSON, and then raw bytes.
 */
import { Duplex } from 'node:stream';
import { running, runtime } from '../../runtime.ts';
import type { Options } from '../net/arguments.ts';
import { Socket, streamOptions } from '../net/socket.ts';
import { refusal } from '../refusal.ts';
import { setImmediate } from '../timers.ts';
import { coded } from '../wrong-argument.ts';

/** The prefix of each handshake line. `wire/stream.ts` omits these lines from stories. */
const MARK = '\x16TLS';
type Done = (error?: Error | null) => void;

export const sslError = (reason: string): Error =>
  Object.assign(new Error(`SSL routines: ${reason}`), {
    code: `ERR_SSL_${reason.toUpperCase().replaceAll(' ', '_')}`,
    reason,
  });

export abstract class Wrapper<Message> extends Duplex {
  readonly transport: Duplex;
  readonly encrypted = true;
  /** The counters of `Socket`, without the handshake. */
  bytesRead = 0;
  _bytesDispatched = 0;
  readonly onread: Options['onread'];
  protected isSecure = false;
  declare protected deliverBytes: Socket['deliverBytes'];
  /** Handshake bytes that have arrived and have not been handled yet. */
  private unread = '';
  private isWaiting = false;

  constructor(transport: Duplex, { highWaterMark, signal, onread }: Options) {
    const { allowHalfOpen } = transport;
    super(streamOptions({ allowHalfOpen, highWaterMark, signal } as Options));
    this.onread = onread;
    this.transport = transport;
    transport.allowHalfOpen = true;
    // Expose the HTTP parser on the transport, so that it is freed when the process ends.
    const parser = { get: () => Reflect.get(this, 'parser') as unknown, set() {} };
    Object.defineProperty(transport, 'parser', { ...parser, configurable: true });
    for (const name of ['connect', 'ready', 'lookup', 'timeout']) {
      transport.on(name, (...given: unknown[]) => this.emit(name, ...given));
    }
    // Detach the listeners of the protocol that ran before STARTTLS.
    for (const name of ['data', 'readable', 'end']) transport.removeAllListeners(name);
    transport.on('data', (bytes: Buffer | string) => this.arrive(Buffer.from(bytes))).resume();
    transport.on('error', (error) => this.destroy(error));
    transport.on('end', () => {
      if (!this.isSecure) return this.hangUp();
      this.push(null);
      this.read(0);
    });
    transport.on('close', () => transport.readableEnded || this.destroy());
  }
  /** Handles a handshake message. `next` continues with the following one. */
  protected abstract onHandshake(message: Message, next: () => void): void;
  protected abstract hangUp(): void;
  abstract _start(): void;

  protected sendHandshake(message: Message): void {
    if (!this.refusesPeer()) this.transport.write(`${MARK}${JSON.stringify(message)}\n`);
  }
  /** A Linux executable speaks real TLS. Neither program is to blame if a handshake fails. */
  private refusesPeer(): boolean {
    const [it, peer = ''] = [running(), (this.transport as Partial<Socket>).link?.peer];
    if (it.startOptions.hosts.executables?.has(peer) !== true) return false;
    const notSimulated = `TLS between the simulated Node.js and ${peer} is not simulated`;
    if (it.startOptions.isStandIn === true) it.observe({ notSimulated });
    this.destroy(refusal(`${notSimulated}: turn TLS off`));
    return true;
  }
  private arrive(bytes: Buffer): void {
    if (this.destroyed) return;
    if (this.isSecure && this.unread === '') {
      if (!this.deliverBytes(bytes)) this.transport.pause();
      return;
    }
    this.unread += bytes.toString('latin1');
    this.readHandshake();
  }
  private readHandshake(): void {
    const { unread } = this;
    if (this.isWaiting || this.destroyed || unread === '') return;
    if (this.isSecure) {
      this.unread = '';
      return this.arrive(Buffer.from(unread, 'latin1'));
    }
    if (!MARK.startsWith(unread.slice(0, MARK.length))) {
      if (unread.startsWith(MARK.charAt(0)) && this.refusesPeer()) return;
      const isHttp = /^(?:GET|POST|HEAD|PUT) /.test(unread);
      return void this.destroy(sslError(isHttp ? 'http request' : 'wrong version number'));
    }
    const end = unread.indexOf('\n');
    if (end < 0) return;
    this.unread = unread.slice(end + 1);
    this.isWaiting = true;
    this.onHandshake(JSON.parse(unread.slice(MARK.length, end)) as Message, () => {
      this.isWaiting = false;
      this.readHandshake();
    });
  }
  private whenSecure(work: () => void, done: Done): void {
    if (this.isSecure) return work();
    // A write starts the handshake of a client that was not made by `tls.connect`.
    if ((this.transport as Socket).connecting) this.once('connect', () => this._start());
    else this._start();
    const message = 'Socket closed before the connection was established';
    const fail = () => done(this.errored ?? coded('ERR_SOCKET_CLOSED_BEFORE_CONNECTION', message));
    const resume = runtime.tracer?.carry(work) ?? work;
    this.once('close', fail).once('secure', () => {
      this.off('close', fail);
      resume();
    });
  }

  /** The transport has the idle timer. */
  protected touch(): void {}
  override _read(): void {
    this.transport.resume();
  }
  override _write(chunk: Buffer, _encoding: BufferEncoding, done: Done): void {
    this._bytesDispatched += chunk.length;
    this.whenSecure(() => void this.transport.write(chunk, done), done);
  }
  override _writev(chunks: readonly { readonly chunk: Buffer }[], done: Done): void {
    this._write(Buffer.concat(chunks.map(({ chunk }) => chunk)), 'latin1', done);
  }
  override _final(done: Done): void {
    this.whenSecure(() => void this.transport.end(() => done()), done);
  }
  override _destroy(error: Error | null, done: Done): void {
    const close = () => this.emit('close', error !== null);
    this.transport.destroy();
    done(error);
    setImmediate(close);
  }
  setTimeout(ms: number, callback?: () => void): this {
    (this.transport as Partial<Socket>).setTimeout?.(ms);
    if (callback === undefined) return this;
    return ms === 0 ? this.off('timeout', callback) : this.once('timeout', callback);
  }
}

// It is a net.Socket that forwards its connection's properties to the underlying stream.
Object.setPrototypeOf(Wrapper.prototype, Socket.prototype);
type Below = { readonly transport: Record<string, unknown> };
const fields = 'connecting pending timeout link remoteAddress remotePort';
for (const name of `${fields} remoteFamily localAddress localPort localFamily`.split(' ')) {
  Object.defineProperty(Wrapper.prototype, name, {
    configurable: true,
    get(this: Below) {
      return this.transport[name];
    },
    set(this: Below, value: unknown) {
      this.transport[name] = value;
    },
  });
}
for (const name of ['connect', 'setKeepAlive', 'ref', 'unref', 'resetAndDestroy']) {
  Reflect.set(Wrapper.prototype, name, function (this: Below, ...given: unknown[]) {
    (this.transport[name] as ((...all: unknown[]) => void) | undefined)?.(...given);
    return this;
  });
}
