/**
 * FIFO links outside timed runs. The network keeps a link in order through arrival times. A search
 * or a schedule ignores those times, so it needs to know what is ahead of a message.
 */
import { EventKind, type PendingEvent } from '../event.ts';
import type { PendingEvents } from '../pending-events.ts';
import { streamOf } from './streams.ts';

const NONE: readonly PendingEvent[] = [];

/** Whether an event travels on a link. A schedule's own request has no sender, and so no link. */
export function isOnLink({ kind, from }: PendingEvent): boolean {
  if (kind === EventKind.request) return from >= 0;
  return kind === EventKind.message || kind === EventKind.response;
}

/** What is ahead of this message on its link, the oldest first. */
export function sentBefore(schedule: PendingEvents, event: PendingEvent): readonly PendingEvent[] {
  if (!isOnLink(event)) return NONE;
  // Timed runs need no scan, but a held or overdue event may not be queued at its due time.
  if (schedule.isClearUntil(event.at)) return NONE;
  const earlier: PendingEvent[] = [];
  schedule.each((other) => {
    // By time, not by id: a message that a Byzantine node has altered keeps its place.
    const isAhead = other.actor === event.actor && other.from === event.from && other.at < event.at;
    if (isAhead && isOnLink(other)) earlier.push(other);
  });
  return earlier.sort((a, b) => a.at - b.at || a.id - b.id);
}

/** Drops the messages that this one overtakes, because they could only arrive out of order. */
export function dropOvertaken(schedule: PendingEvents, event: PendingEvent): void {
  for (const earlier of sentBefore(schedule, event)) {
    // A connection loses nothing: its earlier parts arrive together with a later one.
    if (streamOf(earlier) === null) schedule.remove(earlier);
  }
}
