/** Writes a trace frame by frame, so that a long run needs no memory for past events. */
import { snapshotEvery, type TraceEvent, type TraceHeader, type TraceStart } from '../format.ts';
import { listHead, RunEncoder } from './codec.ts';
import { frame, FrameType, magic } from './container.ts';

/** Receives the chunks of a file in order. */
export type Sink = (part: Uint8Array) => void;

const HEAD_OF_ONE = listHead(1).length;

export class FrameWriter {
  private readonly sink: Sink;
  private readonly encoder = new RunEncoder();
  /** It begins with the bytes of the events that are in no frame yet. */
  private pending = new Uint8Array(0);
  private pendingSize = 0;
  private pendingEvents = 0;
  private written = 0;

  constructor(sink: Sink, header: TraceHeader, start: TraceStart) {
    this.sink = (part) => {
      this.written += part.length;
      sink(part);
    };
    this.sink(magic.slice());
    this.value(FrameType.header, header);
    this.value(FrameType.start, start);
  }

  /** The bytes so far, including the buffered events. */
  get size(): number {
    return this.written + this.pendingSize;
  }

  /** Returns true if a snapshot may follow. If encoding throws, nothing is written. */
  event(event: TraceEvent): boolean {
    // As the only item of a list, it has the depth that it will have in its frame.
    this.append(this.encoder.encode([event]).subarray(HEAD_OF_ONE));
    const isFull = (event.index + 1) % snapshotEvery === 0;
    if (isFull) this.flush();
    return isFull;
  }

  encode(value: object): Uint8Array {
    return this.encoder.encode(value).slice();
  }

  /** Writes the buffered events, then a frame with one value. */
  value(type: FrameType, value: object): void {
    this.frame(type, this.encode(value));
  }

  /** Like `value`, for a value that is already encoded. */
  frame(type: FrameType, payload: Uint8Array): void {
    this.flush();
    this.sink(frame(type, payload));
  }

  /** Writes the buffered events as a frame. */
  flush(): void {
    if (this.pendingEvents === 0) return;
    const parts = [listHead(this.pendingEvents), this.pending.subarray(0, this.pendingSize)];
    this.pendingEvents = 0;
    this.pendingSize = 0;
    this.sink(frame(FrameType.events, joinParts(parts)));
  }

  private append(event: Uint8Array): void {
    const size = this.pendingSize + event.length;
    if (size > this.pending.length) {
      const larger = new Uint8Array(2 * size);
      larger.set(this.pending);
      this.pending = larger;
    }
    this.pending.set(event, this.pendingSize);
    this.pendingSize = size;
    this.pendingEvents++;
  }
}

/** Concatenates the chunks that a sink has collected. */
export function joinParts(parts: readonly Uint8Array[]): Uint8Array {
  const bytes = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  let at = 0;
  for (const part of parts) {
    bytes.set(part, at);
    at += part.length;
  }
  return bytes;
}
