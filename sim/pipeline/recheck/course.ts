/** Measures how much of a saved run the code still repeats, without storing the run. */
import type { Subject } from '../../load/run/index.ts';
import { identityOf, textHash, type TraceEvent } from '../../trace/index.ts';
import { recordWholeRun } from '../../play/index.ts';

export interface Course {
  readonly events: number;
  /** A hash of the times and identities in each tenth of the events, separated by spaces. */
  readonly hashes: string;
}

const PARTS = 10;
const HASH_DIGITS = 6;

/** The events before this part. Rounding down leaves the last part never empty. */
const startOf = (part: number, events: number): number => Math.floor((part * events) / PARTS);

function hashesOf(events: readonly TraceEvent[], length: number): string[] {
  return Array.from({ length: PARTS }, (_, part) => {
    const own = events.slice(startOf(part, length), startOf(part + 1, length));
    const text = own.map((event) => `${event.at} ${identityOf(event)}`).join('\n');
    return textHash(text).slice(0, HASH_DIGITS);
  });
}

export function courseOf(events: readonly TraceEvent[]): Course {
  return { events: events.length, hashes: hashesOf(events, events.length).join(' ') };
}

/** How many events from the start happen as they were saved, rounded down to a tenth of them. */
export function repeatedEvents({ events, hashes }: Course, subject: Subject, seed: string): number {
  const saved = hashes.split(' ');
  const now = hashesOf(recordWholeRun(subject, seed)?.trace.events ?? [], events);
  const differing = now.findIndex((hash, part) => hash !== saved[part]);
  return differing < 0 ? events : startOf(differing, events);
}
