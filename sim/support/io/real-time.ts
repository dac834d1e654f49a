/**
 * The host's clock and event loop. The fake timers of a user's test replace the global
 * `performance` and `setImmediate`, which would stop a search and all of its guards.
 */
import { performance } from 'node:perf_hooks';
import { scheduler } from 'node:timers/promises';

/** Real milliseconds since this process began. */
export const realMs = (): number => performance.now();

/** Converts a real `Date.now()` to the scale of `realMs`. */
export const realMsAt = (date: number): number => date - performance.timeOrigin;

/** Lets the event loop deliver signals and the messages of threads. */
export const nextTurn = (): Promise<void> => scheduler.yield();

/** A signal that came during synchronous work may miss the first turn, but not the second. */
export const signalsDelivered = (): Promise<void> => nextTurn().then(nextTurn);
