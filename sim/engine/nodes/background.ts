/**
 * Work that a class leaves to the background, such as a read or a digest. Like a write, it cannot
 * be lost and ends with its process, and strategies must not hold it back as they do timeouts. So
 * its end is an event of the kind `disk`, with a name.
 */
import { EventKind, type PendingEvent } from '../event.ts';
import type { WriteStop } from './write-stops.ts';
import type { RunFact } from '../run-facts/tally.ts';

/** In timed order, work takes up to this long. */
export const LONGEST_WORK_US = 1000;

export interface WithWork<State, Actions> {
  onWork?(state: State, name: string, key: string, effects: Actions): void;
}

/** The effects that only a class uses. */
export interface WorkEffects {
  /** `onWork` is called when it ends. */
  beginWork(name: string, key: string): void;
  /** Like `exit`, under a supervisor. */
  exitAndRestart(afterUs: number): void;
  noteExit(stop: WriteStop): void;
  noteFact(fact: RunFact): void;
}

export function isWork({ kind, name }: PendingEvent): boolean {
  return kind === EventKind.disk && name !== '';
}
