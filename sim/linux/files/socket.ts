/** A socket: one end of a pair, which is two pipes, or one that is connected to nothing. */
import { E, O, POLL, S } from '../abi.ts';
import { notModelled } from '../errors.ts';
import type { Kernel, OpenFile, Status, Thread } from '../kernel.ts';
import { PIPE_CAPACITY, type PipeReader, type PipeWriter } from './pipe.ts';

export const AF = { UNIX: 1, INET: 2, INET6: 10, NETLINK: 16 };
export const SOCK = { STREAM: 1, DGRAM: 2, SEQPACKET: 5, TYPE: 0xf } as const;

export class Socket implements OpenFile {
  flags: number;
  users = 0;
  readonly family: number;
  readonly type: number;
  readonly incoming: PipeReader | null;
  readonly outgoing: PipeWriter | null;

  /** `type` may have `SOCK_NONBLOCK`. */
  constructor(family: number, type: number, pipes?: readonly [PipeReader, PipeWriter]) {
    this.flags = O.RDWR | (type & O.NONBLOCK);
    [this.family, this.type] = [family, type & SOCK.TYPE];
    [this.incoming, this.outgoing] = pipes ?? [null, null];
  }
  get edges(): number {
    return (this.incoming?.edges ?? 0) + (this.outgoing?.edges ?? 0);
  }
  read(thread: Thread, length: number): Uint8Array | number {
    const { incoming } = this;
    if (incoming === null) return E.NOTCONN;
    if (incoming.isClosed && incoming.size === 0) return Buffer.alloc(0);
    if (this.type === SOCK.STREAM) return incoming.read(thread, length);
    // Each chunk is one message. What does not fit is dropped.
    const message = incoming.read(thread, incoming.chunks[0]?.length ?? 1);
    return typeof message === 'number' ? message : message.subarray(0, length);
  }
  write(thread: Thread, bytes: Buffer): number {
    const { outgoing } = this;
    if (outgoing === null) return E.NOTCONN;
    if (outgoing.isClosed || outgoing.reader.isClosed) return E.PIPE;
    if (this.type === SOCK.STREAM) return outgoing.write(thread, bytes);
    if (bytes.length === 0) notModelled('an empty message on a socket');
    if (outgoing.reader.size >= PIPE_CAPACITY) return E.AGAIN;
    outgoing.reader.push(thread.kernel, bytes);
    return bytes.length;
  }
  readiness(): number {
    const { incoming, outgoing } = this;
    if (incoming === null || outgoing === null) return POLL.OUT | POLL.HUP;
    const hasEnded = incoming.isClosed || incoming.writer.isClosed;
    const isMute = outgoing.isClosed || outgoing.reader.isClosed;
    const ends = (hasEnded ? POLL.IN | POLL.RDHUP : 0) | (hasEnded && isMute ? POLL.HUP : 0);
    return (incoming.readiness() & POLL.IN) | (outgoing.readiness() & POLL.OUT) | ends;
  }
  status(): Status {
    return { mode: S.SOCK | 0o777 };
  }
  close(kernel: Kernel): void {
    this.incoming?.close(kernel);
    this.outgoing?.close(kernel);
  }
}
