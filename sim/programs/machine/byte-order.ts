/**
 * Checks that the network delivers each byte of a connection once and in order. It counts outside
 * the process, so a program that is not deterministic cannot confuse it.
 */
import { ensure, type NodeId, type StreamPart } from '../../engine/index.ts';
import { synIn } from './net/connection.ts';
import type { Item } from './part.ts';

/** How many bytes were sent before these. In the message it would change traces and hashes. */
const positions = new WeakMap<readonly Item[], number>();

/** One end of a connection, from its SYN to its reset or its second FIN. */
interface Counts {
  readonly peer: NodeId;
  sent: number;
  /** Null before the peer's handshake. */
  received: number | null;
  fins: number;
}

interface Receiver {
  streams(): readonly { readonly key: string }[];
}

function bytesIn(items: readonly Item[]): number {
  let bytes = 0;
  for (const item of items) {
    if (typeof item === 'string') bytes += item.length;
  }
  return bytes;
}

export class ByteOrder {
  private readonly connections = new Map<string, Counts>();

  copyFrom({ connections }: ByteOrder): void {
    for (const [key, counts] of connections) this.connections.set(key, { ...counts });
  }

  noteSent(to: NodeId, stream: StreamPart, items: readonly Item[]): void {
    const counts = this.countsFor(to, stream, items);
    const bytes = bytesIn(items);
    // A kill discards the output that waits for a sync, so a FIN may follow a gap.
    if (counts === undefined || bytes === 0) return;
    positions.set(items, counts.sent);
    counts.sent += bytes;
  }

  checkReceived(
    from: NodeId,
    stream: StreamPart,
    items: readonly Item[],
    receiver: Receiver,
  ): void {
    const counts = this.countsFor(from, stream, items);
    if (counts === undefined) return;
    if (items[0] === true || synIn(items) !== null) {
      if (counts.received !== null) {
        // Without latency, a process may reuse the key of one that started in the same microsecond.
        this.connections.delete(stream.key);
        return;
      }
      counts.received = 0;
    }
    if (counts.received === null) return;
    // The halves of a write that a fault has cut have no position. The next segment covers them.
    const position = positions.get(items) ?? counts.received;
    // The fault `break` drops what is in flight, and resets only the ends that a socket still has.
    ensure(
      position === counts.received || !receiver.streams().some(({ key }) => key === stream.key),
      'a connection delivers each byte once and in order',
    );
    counts.received += bytesIn(items);
  }

  private countsFor(
    peer: NodeId,
    { key, reset }: StreamPart,
    items: readonly Item[],
  ): Counts | undefined {
    const { connections } = this;
    if (reset === true) connections.delete(key);
    else if (synIn(items) !== null && !connections.has(key)) {
      connections.set(key, { peer, sent: 0, received: null, fins: 0 });
    }
    const counts = connections.get(key);
    // A package that nodes share may write to the socket of another node.
    if (counts?.peer !== peer) return undefined;
    if (items.at(-1) === null && ++counts.fins === 2) connections.delete(key);
    return counts;
  }
}
