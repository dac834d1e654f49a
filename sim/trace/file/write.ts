/** Writes a trace from values, at once or event by event. */
import { FrameType } from './container.ts';
import type { Snapshot, Trace, TraceEvent, TraceFooter } from '../format.ts';
import type { TraceHeader, TraceStart } from '../format.ts';
import { FrameWriter, joinParts, type Sink } from './frames.ts';
import { compactSnapshot } from './shared-fields.ts';

class TraceWriter {
  private readonly frames: FrameWriter;

  constructor(sink: Sink, header: TraceHeader, start: TraceStart, beginning: Snapshot) {
    this.frames = new FrameWriter(sink, header, start);
    this.snapshot(beginning);
  }

  /** Takes the next event; true when a snapshot may follow it. */
  event(event: TraceEvent): boolean {
    return this.frames.event(event);
  }

  snapshot(snapshot: Snapshot): void {
    this.frames.value(FrameType.snapshot, snapshot.shared ? compactSnapshot(snapshot) : snapshot);
  }

  /** Ends the file. */
  end(footer: TraceFooter): void {
    this.frames.value(FrameType.footer, footer);
  }

  /** Writes the buffered events as a frame. */
  flush(): void {
    this.frames.flush();
  }
}

/** Serializes a trace. The same trace always gives the same bytes. */
export function writeTrace({ header, start, snapshots, events, footer }: Trace): Uint8Array {
  const parts: Uint8Array[] = [];
  const [beginning, ...later] = snapshots as [Snapshot, ...Snapshot[]];
  const writer = new TraceWriter((part) => parts.push(part), header, start, beginning);
  const byIndex = new Map(later.map((snapshot) => [snapshot.index, snapshot]));
  for (const event of events) {
    const snapshot = byIndex.get(event.index);
    if (writer.event(event) && snapshot !== undefined) writer.snapshot(snapshot);
  }
  if (footer === null) writer.flush();
  else writer.end(footer);
  return joinParts(parts);
}
