/** Indexes a world's pending events by sender and receiver, for fast lookup. */
import type { PendingEvent, World } from '../engine/index.ts';

const BUCKETS = 4096;

class Links {
  /** Links may share a bucket. */
  readonly buckets = new Array<PendingEvent[] | undefined>(BUCKETS).fill(undefined);

  added(event: PendingEvent): void {
    (this.buckets[bucketOf(event.actor, event.from)] ??= []).push(event);
  }

  removed({ actor, from, id }: PendingEvent): void {
    const events = this.buckets[bucketOf(actor, from)] as PendingEvent[];
    let at = 0;
    // Compares ids, because the schedule replaces a timer's record without notifying.
    while ((events[at] as PendingEvent).id !== id) at++;
    events[at] = events[events.length - 1] as PendingEvent;
    events.pop();
  }
}

function bucketOf(actor: number, from: number): number {
  return (actor * 67 + from + 68) & (BUCKETS - 1);
}

/**
 * Builds the index, for a world in which every event will be looked up. A schedule has only one
 * watcher. If a search takes it, `eachOnLink` falls back to a scan.
 */
export function indexLinks({ schedule }: World): void {
  if (schedule.watcher !== null) return;
  const links = new Links();
  schedule.each((event) => links.added(event));
  schedule.watcher = links;
}

/** Ends the cost of the index, once no more events will be looked up. */
export function dropLinks({ schedule }: World): void {
  if (schedule.watcher instanceof Links) schedule.watcher = null;
}

/** The pending events at `actor` that come from `from`, in no meaningful order. */
export function eachOnLink(
  { schedule }: World,
  actor: number,
  from: number,
  visit: (event: PendingEvent) => void,
): void {
  const { watcher } = schedule;
  if (watcher instanceof Links) {
    for (const event of watcher.buckets[bucketOf(actor, from)] ?? []) {
      if (event.actor === actor && event.from === from) visit(event);
    }
  } else {
    schedule.each((event) => {
      if (event.actor === actor && event.from === from) visit(event);
    });
  }
}
