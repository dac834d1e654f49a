/** What all sockets share: options, a queue of received messages, and the two ends to shut. */
import { E, MICROSECOND, O, POLL, S, SECOND, wordAt } from '../abi.ts';
import { BaseFile, dropUser } from '../files/open-file.ts';
import type { Kernel, OpenFile, Status, Thread } from '../kernel.ts';

export const AF = { UNSPEC: 0, UNIX: 1, INET: 2, INET6: 10, NETLINK: 16 } as const;
export const SOCK = { STREAM: 1, DGRAM: 2, RAW: 3, SEQPACKET: 5, TYPE: 0xf } as const;
/** `rmem_default` and `wmem_default`. */
export const BUFFER_SIZE = 212_992;
export const NOTHING = Buffer.alloc(0);

/** The options that have an effect, as 1,000 times their level plus their number. */
// prettier-ignore
export const OPTION = {
  REUSEADDR: 1002, BROADCAST: 1006, KEEPALIVE: 1009, LINGER: 1013, REUSEPORT: 1015, RCVTIMEO: 1020,
  SNDTIMEO: 1021, KEEPIDLE: 6004, KEEPINTVL: 6005, KEEPCNT: 6006, USER_TIMEOUT: 6018,
  V6ONLY: 41_026, SNDBUF: 1007, PKTINFO: 8, RECVPKTINFO: 41_049,
} as const;

export interface Message {
  readonly bytes: Buffer;
  /** The `sockaddr` of its sender once it is received, and of its receiver while it is sent. */
  readonly address?: Buffer | undefined;
  /** Of a UDP datagram that is received: the IP address that it was sent to. */
  readonly sentTo?: string;
  /** While it is sent over UDP: the next message continues its datagram (`MSG_MORE`). */
  readonly hasMore?: boolean;
  /** The files that it passes. Each counts as one of their `users`. */
  readonly rights?: readonly OpenFile[] | undefined;
}

export function dropRights(kernel: Kernel, rights: readonly OpenFile[] = []): void {
  for (const file of rights) dropUser(kernel, file);
}

export abstract class Socket extends BaseFile {
  readonly family: number;
  readonly type: number;
  options = new Map<number, Buffer>();
  /** `SO_ERROR`, which the next call reports and clears. */
  error = 0;
  /** The connections that wait for `accept`; null unless it listens. */
  backlog: Socket[] | null = null;
  protected readonly queue: Message[] = [];
  /** The bytes in the queue. */
  size = 0;
  isReadShut = false;
  isWriteShut = false;

  /** `type` may have `SOCK_NONBLOCK`. */
  constructor(family: number, type: number) {
    super(O.RDWR | (type & O.NONBLOCK));
    [this.family, this.type] = [family, type & SOCK.TYPE];
  }
  /** Addresses are `sockaddr` structures. Each method returns what the call returns. */
  abstract bind(thread: Thread, address: Buffer): number;
  abstract connect(thread: Thread, address: Buffer): number;
  abstract send(thread: Thread, message: Message): number;
  abstract get name(): Buffer;
  /** Null if it is not connected. */
  abstract get peerName(): Buffer | null;
  /** Whether a write would not wait. */
  protected get hasRoom(): boolean {
    return true;
  }
  listen(_thread: Thread): number {
    return E.OPNOTSUPP;
  }
  shutdown(kernel: Kernel, read: boolean, write: boolean): number {
    this.isReadShut ||= read;
    this.isWriteShut ||= write;
    this.notify(kernel);
    return 0;
  }
  /** Why a read of the empty queue fails, apart from `error`; 0 is the end of the stream. */
  protected whyEmpty(): number {
    return this.isReadShut ? 0 : E.AGAIN;
  }
  protected onRead(_kernel: Kernel, _length: number): void {}
  onOption(): void {}

  option(name: number, otherwise = 0): number {
    return this.options.get(name)?.readInt32LE() ?? otherwise;
  }
  /** How long a call may wait, in nanoseconds. */
  patience(name: typeof OPTION.RCVTIMEO | typeof OPTION.SNDTIMEO): number {
    const time = this.options.get(name);
    return (time && wordAt(time) * SECOND + wordAt(time, 8) * MICROSECOND) || Infinity;
  }
  takeError(): number {
    const { error } = this;
    this.error = 0;
    return error;
  }
  /** What `FIONREAD` reports. */
  get unread(): number {
    return this.type === SOCK.DGRAM ? (this.queue[0]?.bytes.length ?? 0) : this.size;
  }
  /** What `SIOCOUTQ` reports. */
  get undelivered(): number {
    return 0;
  }

  push(kernel: Kernel, message: Message): void {
    this.queue.push(message);
    this.size += message.bytes.length;
    this.notify(kernel);
  }

  /** At most `length` bytes of a stream, or one whole message, or an error. */
  receive(kernel: Kernel, length: number, peeks = false): Message | number {
    const { queue } = this;
    if (queue.length === 0) return this.takeError() || this.whyEmpty() || { bytes: NOTHING };
    const message = this.type === SOCK.STREAM ? this.front(length) : (queue[0] as Message);
    if (peeks) {
      for (const file of message.rights ?? []) file.users++;
      return message;
    }
    queue.shift();
    this.size -= message.bytes.length;
    this.onRead(kernel, message.bytes.length);
    return message;
  }
  /** Makes the next `length` bytes the first message. A read ends with bytes that pass files. */
  private front(length: number): Message {
    const { queue } = this;
    let last = queue[0] as Message;
    let size = last.bytes.length;
    let count = 1;
    while (size < length && count < queue.length && last.rights === undefined)
      size += (last = queue[count++] as Message).bytes.length;
    if (count === 1 && size <= length) return last;
    const parts = queue.slice(0, count).map(({ bytes }) => bytes);
    const front = { ...last, bytes: Buffer.concat(parts, Math.min(size, length)) };
    const rest = size > length ? [{ bytes: last.bytes.subarray(length - size) }] : [];
    queue.splice(0, count, front, ...rest);
    return front;
  }

  override read({ kernel }: Thread, length: number): Uint8Array | number {
    if (length === 0) return NOTHING;
    const message = this.receive(kernel, length);
    if (typeof message === 'number') return message;
    dropRights(kernel, message.rights);
    return message.bytes.length > length ? message.bytes.subarray(0, length) : message.bytes;
  }
  override write(thread: Thread, bytes: Buffer): number {
    return this.send(thread, { bytes });
  }
  override readiness(): number {
    const { backlog, isReadShut, isWriteShut } = this;
    if (backlog !== null) return backlog.length > 0 ? POLL.IN : 0;
    return (
      (this.queue.length > 0 ? POLL.IN : 0) |
      (isReadShut ? POLL.IN | POLL.RDHUP : 0) |
      (isReadShut && isWriteShut ? POLL.HUP : 0) |
      (this.hasRoom ? POLL.OUT : 0) |
      (this.error === 0 ? 0 : POLL.ERR)
    );
  }
  override status(): Status {
    return { mode: S.SOCK | (this.permissions ?? 0o777) };
  }
  override close(kernel: Kernel): void {
    for (const { rights } of this.queue.splice(0)) dropRights(kernel, rights);
    this.size = 0;
  }
}
