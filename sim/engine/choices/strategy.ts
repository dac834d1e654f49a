/** All nondeterminism goes through a Strategy: it decides whatever the scenario leaves open. */
import { finish } from '../hash.ts';
import type { ChoiceClass } from './classes.ts';
import type { PendingEvent } from '../event.ts';
import type { Violation } from '../monitor.ts';

/**
 * Identifies one random draw: a 32-bit hash of the stream (a directed link, a node, a client or the
 * faults), the virtual time and the draw's ordinal on that stream at that time. Removing an event
 * therefore does not shift other draws.
 */
export type DrawKey = number;

/**
 * The choices at one point of a run, grouped by class and oldest first within a class. Valid until
 * the next event.
 */
export interface Enabled {
  readonly count: number;
  /** By `ChoiceClass`: the index after the class's last choice. */
  readonly ends: Int32Array;
  /** The pending event of a choice, or null for a fault that exists only once it is chosen. */
  at(index: number): PendingEvent | null;
  /** A faster `at` for the class `deliver`, whose choices always have an event. */
  delivery(index: number): PendingEvent;
  classAt(index: number): ChoiceClass;
  /** The actor that a choice affects, or -1 for several. Choices at different actors commute. */
  actor(index: number): number;
  /** The index of the event that enabled the choice, or -1 if none did. */
  birth(index: number): number;
}

export interface RunInfo {
  readonly nodes: number;
  readonly clients: number;
  readonly seed: string;
}

interface Outcome {
  readonly events: number;
  readonly violation: Violation | null;
}

/** Decides what happens next. Each search algorithm implements this interface. */
export interface Strategy {
  readonly name: string;
  /** `timed`: events happen in order of virtual time, and `choose` is never called. */
  readonly order: 'timed' | 'untimed';
  begin(run: RunInfo): void;
  /** Returns an index into the enabled choices. 0 is benign, and a negative one ends the run. */
  choose(enabled: Enabled, step: number): number;
  /** Returns an integer in [0, bound), such as a duration or a node. `bound` is at most 2^32. */
  draw(key: DrawKey, bound: number): number;
  end?(outcome: Outcome): void;
}

/** The value that a uniformly random strategy gives to a key: floor(hash * bound / 2^32). */
export function valueOf(key: DrawKey, bound: number): number {
  const hash = finish(key) >>> 0;
  // A direct product stays below 2^53 only for bounds up to 2^21.
  if (bound <= 0x200000) return Math.floor((hash * bound) / 0x1_0000_0000);
  const high = Math.floor(bound / 0x10000);
  const low = bound - high * 0x10000;
  return Math.floor((hash * high + Math.floor((hash * low) / 0x10000)) / 0x10000);
}

/** An ordinary seeded simulation: events in order of virtual time, and uniform draws. */
export const timed: Strategy = {
  name: 'timed',
  order: 'timed',
  begin() {},
  choose: () => 0,
  draw: valueOf,
};
