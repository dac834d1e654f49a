/** Writes a trace frame by frame, so that a long run needs no memory for past events. */
import { snapshotEvery, type TraceHeader, type TraceStart } from '../format.ts';
import { LIST } from './bytes.ts';
import { frame, FrameType, magic } from './container.ts';
import { Packer } from './packer.ts';

/** Receives the chunks of a file in order. */
export type Sink = (part: Uint8Array) => void;

/** The nesting depth of an event in its frame. */
export const EVENT_DEPTH = 2;

/** Writes an event as an ordinary object. */
export function packValue(packer: Packer, event: object): void {
  packer.write(event, EVENT_DEPTH);
}

export class FrameWriter {
  private readonly sink: Sink;
  private readonly packer = new Packer();
  /** The number of buffered events. */
  private pending = 0;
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
    return this.written + this.packer.end;
  }

  /** Returns true if a snapshot may follow. If packing throws, nothing is written. */
  event<Event extends { readonly index: number }>(
    event: Event,
    pack: (packer: Packer, event: Event) => void,
  ): boolean {
    const { packer } = this;
    const start = packer.end;
    try {
      if (this.pending === 0) packer.open();
      pack(packer, event);
    } catch (error) {
      packer.end = start;
      throw error;
    }
    this.pending++;
    const isFull = (event.index + 1) % snapshotEvery === 0;
    if (isFull) this.flush();
    return isFull;
  }

  /** Writes the buffered events, then a frame with one value. */
  value(type: FrameType, value: object): void {
    this.flush();
    this.packer.write(value, 1);
    this.frame(type, this.packer.take());
  }

  /** Like `value`, for a value that is already packed. */
  frame(type: FrameType, payload: Uint8Array): void {
    this.flush();
    this.sink(frame(type, payload));
  }

  /** Writes the buffered events as a frame. */
  flush(): void {
    const { packer, pending } = this;
    if (pending === 0) return;
    this.pending = 0;
    packer.close(0, LIST, pending);
    this.sink(frame(FrameType.events, packer.take()));
  }
}
