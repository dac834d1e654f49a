/** One call of connect(): resolves the name, and tries its addresses in turn. */
import { isIP } from 'node:net';
import { running } from '../../runtime.ts';
import { replacedLookup } from '../modules/dns.ts';
import { perProcess } from '../overlay.ts';
import type { Syn } from '../../../machine/part.ts';
import type { Timer } from '../timer-queue.ts';
import { coded } from '../wrong-argument.ts';
import { familyNumber, isGiven, type Options } from './arguments.ts';
import { CONNECT_MS } from '../../../machine/net/connection.ts';
import { networkError, addressesOf } from './errors.ts';
import { bindable, isLoopback, loopbackFor, ownAddress } from '../../../machine/net/names.ts';
import { ownerOf, routeTo, sourceOf } from '../../../machine/net/names.ts';
import { isTaken, OWN } from '../../../machine/net/ports.ts';
import { hasSocketFile } from './socket-file.ts';

/** The defaults that `net.setDefaultAutoSelectFamily` and related functions set. */
export const defaults = (): { autoSelectFamily: boolean; attemptMs: number } =>
  perProcess('net', () => ({ autoSelectFamily: true, attemptMs: 500 }));

export interface Ends {
  readonly remoteAddress: string;
  readonly remotePort: number;
  readonly localAddress: string;
  readonly localPort: number;
}

interface Caller {
  readonly holds: boolean;
  readonly autoSelectFamilyAttemptedAddresses: string[];
  emit(event: string, ...given: unknown[]): unknown;
  destroy(error: Error): unknown;
  /** Abandons any earlier attempt and starts the handshake. `ends` is null for a Unix socket. */
  open(peer: string, syn: Syn, ends: Ends | null): void;
}

export class Dialer {
  private readonly socket: Caller;
  private readonly options: Options;
  private readonly lookup: Options['lookup'];
  private untried: string[] = [];
  private address = '';
  /** The error for the first address, which is the one that the program receives. */
  private error: Error | null = null;
  private isOver = false;
  timer: Timer | null = null;

  constructor(socket: Caller, options: Options) {
    this.socket = socket;
    this.options = options;
    this.lookup = options.lookup ?? replacedLookup();
  }

  start(): void {
    const { host: named, path, family, hints = 0, autoSelectFamily } = this.options;
    const { lookup } = this;
    if (this.isOver) return;
    if (isGiven(path)) {
      this.wait(CONNECT_MS);
      return this.socket.open(running().id, { port: path, from: 0 }, null);
    }
    const host = named || 'localhost';
    if (isIP(host) !== 0) return this.tryAll([host]);
    const wanted = familyNumber(family);
    const all = wanted === 0 && (autoSelectFamily ?? defaults().autoSelectFamily);
    const found = (result: readonly string[] | Error) =>
      this.found(host, all || !Array.isArray(result) ? result : result.slice(0, 1));
    if (!isGiven(lookup)) return found(addressesOf(host, wanted));
    lookup(host, { family, hints, ...(all && { all }) }, (error, result) => {
      found(error ?? (Array.isArray(result) ? result.map((one) => one.address) : [result]));
    });
  }

  stop(): void {
    this.isOver = true;
    this.timer?.close();
  }

  /** Called when the current attempt has failed with this error code. */
  failed(code: string): void {
    const { port, path } = this.options;
    this.timer?.close();
    if (isGiven(path)) {
      this.socket.destroy(networkError(hasSocketFile(path) ? code : 'ENOENT', 'connect', path));
      return;
    }
    const { address } = this;
    const error = networkError(code, 'connect', address, Number(port));
    const attempt = [address, Number(port), isIP(address)];
    if (code === 'ETIMEDOUT' && this.untried.length > 0) {
      this.socket.emit('connectionAttemptTimeout', ...attempt);
    } else this.socket.emit('connectionAttemptFailed', ...attempt, error);
    if (this.isOver) return;
    this.error ??= error;
    if (this.untried.length > 0) this.tryNext();
    else this.socket.destroy(this.error);
  }

  private found(host: string, result: readonly string[] | Error): void {
    const { socket } = this;
    if (this.isOver) return;
    if (!Array.isArray(result)) {
      socket.emit('lookup', result, undefined, undefined, host);
      return void socket.destroy(result as Error);
    }
    const addresses = result as readonly string[];
    const [first = ''] = addresses;
    socket.emit('lookup', null, first, isIP(first), host);
    if (isIP(first) === 0) {
      socket.destroy(coded('ERR_INVALID_IP_ADDRESS', `Invalid IP address: ${first}`, TypeError));
    } else if (!this.isOver) this.tryAll(addresses);
  }

  private tryAll(addresses: readonly string[]): void {
    this.untried = [...addresses];
    this.tryNext();
  }

  private tryNext(): void {
    const { socket, options } = this;
    const address = (this.address = this.untried.shift() as string);
    const port = Number(options.port);
    const to = loopbackFor(address);
    const problem = this.problemWith(address, to !== undefined);
    if (problem !== null) return void socket.destroy(problem);
    socket.autoSelectFamilyAttemptedAddresses.push(`${address}:${port}`);
    socket.emit('connectionAttempt', address, port, isIP(address));
    if (this.isOver) return;
    const attemptMs = options.autoSelectFamilyAttemptTimeout ?? defaults().attemptMs;
    // Loopback responds at once, so a pause of the process must not time out the attempt.
    this.wait(this.untried.length > 0 && to === undefined ? attemptMs : CONNECT_MS);
    const peer = ownerOf(address, running());
    // An address outside the cluster never responds.
    if (peer === null) return;
    const it = running();
    const localPort = options.localPort || it.ports++;
    const localAddress = to === undefined ? ownAddress(running()) : sourceOf(it.id, to, running());
    const ends = { remoteAddress: to ?? address, remotePort: port, localAddress, localPort };
    socket.open(...routeTo(peer, { port, from: localPort, to }, it.servers, running()), ends);
  }

  private problemWith(address: string, isLocal: boolean): Error | null {
    const { blockList, localAddress, localPort, port } = this.options;
    if (blockList?.check(address, `ipv${isIP(address)}`) === true) {
      return coded('ERR_IP_BLOCKED', `IP(${address}) is blocked by net.BlockList`);
    }
    if (!localAddress && !localPort) return null;
    const bound = localAddress ? bindable(localAddress, running()) : OWN;
    const failure = (code: string) =>
      networkError(code, 'bind', localAddress ?? '0.0.0.0', localPort);
    if (bound === null) return failure('EADDRNOTAVAIL');
    if (localPort && isTaken(running().servers, bound, localPort)) return failure('EADDRINUSE');
    return isLoopback(bound) && !isLocal ? networkError('EINVAL', 'connect', address, port) : null;
  }

  private wait(ms: number): void {
    this.timer = running().timers.set(() => this.failed('ETIMEDOUT'), ms);
    if (!this.socket.holds) this.timer.unref();
  }
}
