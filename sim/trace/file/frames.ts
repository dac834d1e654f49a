/** Writes a trace frame by frame, so that a long run needs no memory for what is behind it. */
import { snapshotEvery, type TraceHeader, type TraceStart } from '../format.ts';
import { LIST } from './bytes.ts';
import { frame, FrameType, magic } from './container.ts';
import { Packer } from './packer.ts';

/** Takes the parts of a file in order: appends them to a list, a file, a socket. */
export type Sink = (part: Uint8Array) => void;

/** How deep an event lies in its frame. */
export const EVENT_DEPTH = 2;

/** Writes an event as any other object. */
export function packValue(packer: Packer, event: object): void {
  packer.write(event, EVENT_DEPTH);
}

export class FrameWriter {
  private readonly sink: Sink;
  private readonly packer = new Packer();
  /** How many events wait for their frame. */
  private pending = 0;

  constructor(sink: Sink, header: TraceHeader, start: TraceStart) {
    this.sink = sink;
    sink(magic.slice());
    this.value(FrameType.header, header);
    this.value(FrameType.start, start);
  }

  /** True when a snapshot has to follow. An event that throws leaves nothing behind. */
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
    return (event.index + 1) % snapshotEvery === 0;
  }

  /** A frame of one value, behind the events that wait. */
  value(type: FrameType, value: object): void {
    this.flush();
    this.packer.write(value, 1);
    this.frame(type, this.packer.take());
  }

  /** The same for a value that is packed already. */
  frame(type: FrameType, payload: Uint8Array): void {
    this.flush();
    this.sink(frame(type, payload));
  }

  /** Writes the events that wait for their frame to become full. */
  flush(): void {
    const { packer, pending } = this;
    if (pending === 0) return;
    this.pending = 0;
    packer.close(0, LIST, pending);
    this.sink(frame(FrameType.events, packer.take()));
  }
}
