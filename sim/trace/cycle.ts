/** Finds the cycle of a livelock: events that repeat without progress. */
import { isEventual } from '../engine/index.ts';
import type { Trace, TraceEvent } from './format.ts';

export interface Cycle {
  /** The events of the last repetition. */
  readonly events: readonly TraceEvent[];
  /** How many times in a row the timers fired in this order. */
  readonly rounds: number;
  /** The duration of the last repetition, in microseconds. */
  readonly lastUs: number;
}

/** Fewer repetitions may be a coincidence. */
const FEWEST_ROUNDS = 3;
/** The most timers in one repetition. */
const LONGEST = 60;

/**
 * The shortest sequence of timers that repeats between the last fault and a liveness violation.
 * Null if there is no such violation or sequence. Only timers are compared, because they drive a
 * livelock and keep their order when latencies vary.
 */
export function cycleOf({ events, footer }: Trace): Cycle | null {
  const violation = footer?.violation;
  if (!violation || !isEventual({ id: violation.invariant })) return null;
  const until = events.filter(({ index }) => index <= violation.event);
  const lastFault = until.findLastIndex(({ kind }) => kind === 'fault');
  const timers = until.slice(lastFault + 1).filter(({ kind }) => kind === 'timer');
  for (let length = 1; length <= LONGEST; length++) {
    const rounds = roundsOf(timers, length);
    if (rounds < FEWEST_ROUNDS) continue;
    const last = timers.at(-1) as TraceEvent; // There are several rounds of them.
    const before = timers.at(-1 - length) as TraceEvent;
    const round = until.filter(({ index }) => index > before.index && index <= last.index);
    return { events: round, rounds, lastUs: last.at - before.at };
  }
  return null;
}

/** How many times the last `length` timers repeat at the end of the list. */
function roundsOf(timers: readonly TraceEvent[], length: number): number {
  let alike = length;
  while (alike < timers.length && stem(timers, alike) === stem(timers, alike - length)) alike++;
  return Math.floor(Math.min(alike, timers.length) / length);
}

/** The stem of the timer that is `before` places from the end. */
function stem(timers: readonly TraceEvent[], before: number): string | undefined {
  return timers.at(-1 - before)?.stem;
}
