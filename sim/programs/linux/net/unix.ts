/** Unix sockets: pairs, and those with a path or an abstract name. They can pass descriptors. */
import { AT, E, POLL } from '../abi.ts';
import { fail } from '../errors.ts';
import { pathFrom } from '../calls/paths.ts';
import { create, find, locate } from '../files/tree.ts';
import type { Kernel, Thread } from '../kernel.ts';
import { networkOf } from './network.ts';
import { AF, BUFFER_SIZE, SOCK, Socket, type Message } from './socket.ts';
import { decodeText, encodeText } from '../text.ts';

const UNNAMED = Buffer.of(AF.UNIX, 0);
const LONGEST_ADDRESS = 110;

/** The path in an address, or its abstract name, which begins with a zero. */
function nameIn(address: Buffer): string {
  const { length } = address;
  if (length <= UNNAMED.length || length > LONGEST_ADDRESS || address.readUInt16LE() !== AF.UNIX)
    fail(E.INVAL);
  if (address[2] === 0) return address.toString('latin1', 2);
  return decodeText(address.subarray(2, address.includes(0, 2) ? address.indexOf(0, 2) : length));
}

const isAbstract = (name: string) => name.startsWith('\0');

export class UnixSocket extends Socket {
  name: Buffer = UNNAMED;
  /** The process that has made it, or has called `listen` on it. */
  pid: number;
  peer: UnixSocket | null = null;
  /** Its key among the bound sockets. A path counts by its inode, so the file may be renamed. */
  private key: string | null = null;
  private isClosed = false;

  constructor(type: number, pid: number) {
    super(AF.UNIX, type);
    this.pid = pid;
  }
  get peerName(): Buffer | null {
    return this.peer?.name ?? null;
  }
  private get isDatagram(): boolean {
    return this.type === SOCK.DGRAM;
  }
  /** The receiver of datagrams does not know the senders that wait for room. */
  override get notifies(): boolean {
    return !this.isDatagram;
  }
  protected override get hasRoom(): boolean {
    return (this.peer?.size ?? 0) <= BUFFER_SIZE / 4;
  }
  override get undelivered(): number {
    return this.peer?.size ?? 0;
  }

  pairWith(other: UnixSocket): void {
    [this.peer, other.peer] = [other, this];
  }

  bind(thread: Thread, address: Buffer): number {
    const { kernel, process } = thread;
    const { bound } = networkOf(kernel);
    const isAutomatic = address.equals(UNNAMED);
    const name = isAutomatic
      ? `\0${(networkOf(kernel).freePort() ?? 0).toString(16).padStart(5, '0')}`
      : nameIn(address);
    const place = isAbstract(name)
      ? null
      : locate(kernel, pathFrom(thread, AT.FDCWD, name), AT.NOFOLLOW);
    if (place === null ? bound.has(name) : place.inode !== null) return E.ADDRINUSE;
    if (this.key !== null) return E.INVAL;
    const mode = this.status().mode & ~process.umask;
    this.key = place === null ? name : `inode ${create(kernel, place, 'file', { mode })}`;
    const text = place === null ? Buffer.from(name, 'latin1') : encodeText(`${name}\0`);
    this.name = Buffer.concat([UNNAMED, text]);
    bound.set(this.key, [this]);
    return 0;
  }
  override listen({ process }: Thread): number {
    if (this.isDatagram) return E.OPNOTSUPP;
    if (this.key === null || this.peer !== null) return E.INVAL;
    this.backlog ??= [];
    this.pid = process.pid;
    return 0;
  }
  private socketAt(thread: Thread, address: Buffer): UnixSocket {
    const name = nameIn(address);
    const key = isAbstract(name)
      ? name
      : `inode ${find(thread.kernel, pathFrom(thread, AT.FDCWD, name)).inode.number}`;
    const [other] = networkOf(thread.kernel).bound.get(key) ?? fail(E.CONNREFUSED);
    return (other as UnixSocket).type === this.type ? (other as UnixSocket) : fail(E.PROTOTYPE);
  }
  connect(thread: Thread, address: Buffer): number {
    const other = this.socketAt(thread, address);
    if (this.isDatagram) {
      this.peer = other;
      return 0;
    }
    if (other.backlog === null || other.isReadShut) return E.CONNREFUSED;
    if (this.peer !== null) return E.ISCONN;
    if (this.backlog !== null) return E.INVAL;
    const accepted = new UnixSocket(this.type, other.pid);
    accepted.name = other.name;
    this.pid = thread.process.pid;
    this.pairWith(accepted);
    other.backlog.push(accepted);
    other.notify(thread.kernel);
    return 0;
  }

  send(thread: Thread, { bytes, address, rights }: Message): number {
    const isStream = this.type === SOCK.STREAM;
    if (address !== undefined && isStream) return this.peer === null ? E.OPNOTSUPP : E.ISCONN;
    const to = address && this.isDatagram ? this.socketAt(thread, address) : this.peer;
    if (to === null) return E.NOTCONN;
    if (to.isClosed && this.isDatagram) {
      this.peer = null;
      return E.CONNREFUSED;
    }
    if (this.isWriteShut || to.isReadShut) return E.PIPE;
    if (!isStream && bytes.length > BUFFER_SIZE) return E.MSGSIZE;
    if (isStream && bytes.length === 0) return 0;
    if (to.size >= BUFFER_SIZE) return E.AGAIN;
    const taken = isStream ? bytes.subarray(0, BUFFER_SIZE - to.size) : bytes;
    for (const file of rights ?? []) file.users++;
    const from = this.name.equals(UNNAMED) ? undefined : this.name;
    to.push(thread.kernel, { bytes: taken, address: from, rights });
    return taken.length;
  }
  protected override whyEmpty(): number {
    if (this.peer !== null || this.isDatagram) return super.whyEmpty();
    return this.type === SOCK.STREAM ? E.INVAL : E.NOTCONN;
  }
  protected override onRead(kernel: Kernel, length: number): void {
    if (this.size + length <= BUFFER_SIZE / 4) return;
    this.peer?.notify(kernel);
    kernel.hasChanged = true;
  }
  override readiness(): number {
    const isLoose = this.peer === null && this.backlog === null && !this.isDatagram;
    const isShut = this.backlog !== null && this.isReadShut;
    return super.readiness() | (isLoose ? POLL.HUP : 0) | (isShut ? POLL.IN | POLL.RDHUP : 0);
  }
  override shutdown(kernel: Kernel, read: boolean, write: boolean): number {
    const { peer } = this;
    if (peer !== null && !this.isDatagram) {
      peer.isReadShut ||= write;
      peer.isWriteShut ||= read;
      peer.notify(kernel);
    }
    return super.shutdown(kernel, read, write);
  }
  override close(kernel: Kernel): void {
    this.isClosed = true;
    if (this.key !== null) networkOf(kernel).bound.delete(this.key);
    if (this.peer !== null && !this.isDatagram && this.size > 0) this.peer.error = E.CONNRESET;
    for (const waiting of (this.backlog ?? []) as UnixSocket[]) {
      if (waiting.peer !== null) waiting.peer.error = E.CONNRESET;
      waiting.close(kernel);
    }
    this.shutdown(kernel, true, true);
    super.close(kernel);
  }
}
