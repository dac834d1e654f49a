/** Indexes pending stream parts by connection, to avoid scanning all events. */
import { byAge, EventKind, type PendingEvent } from '../event.ts';
import type { AnyMessage, StreamPart } from '../protocol.ts';

const NONE: readonly PendingEvent[] = [];

export class StreamIndex {
  /** One map per direction, by stream key. Parts are listed oldest first. */
  private readonly up = new Map<string, PendingEvent[]>();
  private readonly down = new Map<string, PendingEvent[]>();

  parts({ key, up }: StreamPart): readonly PendingEvent[] {
    return (up ? this.up : this.down).get(key) ?? NONE;
  }

  /** The streams that have a part from the end that connected. */
  upwardKeys(): Iterable<string> {
    return this.up.keys();
  }

  add(event: PendingEvent): void {
    const stream = streamOf(event);
    if (stream === null) return;
    const byKey = stream.up ? this.up : this.down;
    const parts = byKey.get(stream.key) ?? [];
    const isInOrder = (parts.at(-1)?.id ?? -1) < event.id;
    parts.push(event);
    if (!isInOrder) parts.sort(byAge);
    byKey.set(stream.key, parts);
  }

  remove(event: PendingEvent): void {
    const stream = streamOf(event);
    if (stream === null) return;
    const byKey = stream.up ? this.up : this.down;
    const parts = byKey.get(stream.key) ?? [];
    const place = parts.findIndex(({ id }) => id === event.id);
    if (place >= 0) parts.splice(place, 1);
    if (parts.length === 0) byKey.delete(stream.key);
  }
}

/** The stream of an event's message, or null if it has none. */
export function streamOf({ kind, payload }: Pick<PendingEvent, 'kind' | 'payload'>) {
  return kind === EventKind.message ? ((payload as AnyMessage).stream ?? null) : null;
}
