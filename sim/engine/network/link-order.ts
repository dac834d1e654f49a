/**
 * FIFO links for protocols with `strictFifo`. The network keeps them in order by the times of
 * arrival, which a search or a schedule is free to ignore: here the order holds for those, too.
 */
import { EventKind, type PendingEvent } from '../event.ts';
import type { PendingEvents } from '../pending-events.ts';

const NONE: readonly PendingEvent[] = [];

/** What was sent before this message on its link and is still on its way, the oldest first. */
export function sentBefore(schedule: PendingEvents, event: PendingEvent): readonly PendingEvent[] {
  // On such a link nothing earlier is due later.
  if (event.kind !== EventKind.message || schedule.nextTime > event.at) return NONE;
  const earlier: PendingEvent[] = [];
  schedule.each((other) => {
    const isOnLink = other.actor === event.actor && other.from === event.from;
    if (isOnLink && other.kind === EventKind.message && other.id < event.id) earlier.push(other);
  });
  return earlier.sort((a, b) => a.id - b.id);
}
