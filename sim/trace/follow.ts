/** Lenient replay: follows a list of event names as far as possible. The shrinker builds on it. */
import { eventIdentity, takeSteps, type FaultAction, type World } from '../engine/index.ts';
import { findOldest, wantedOf } from './find.ts';
import { identityOf, type TraceEvent } from './format.ts';

/** One event to perform. A fault includes its action, because it may have to be created. */
export interface Step {
  readonly identity: string;
  /** How many older pending events had the same identity. Default: 0. */
  readonly nth?: number;
  readonly fault?: FaultAction;
  /** The earliest time of a fault that has to be created, in microseconds. */
  readonly at?: number;
}

export interface Followed {
  /** The identities of the events that happened, in order. */
  readonly performed: readonly string[];
  /** The positions of steps that matched an event with different content. */
  readonly inexact: readonly number[];
  /** Positions in the list for which nothing was pending. */
  readonly skipped: readonly number[];
}

/** The step that reproduces an event of a trace. */
export function stepOf(event: TraceEvent): Step {
  const { kind, nth, payload } = event;
  return {
    identity: identityOf(event),
    ...(nth === undefined ? {} : { nth }),
    ...(kind === 'fault' ? { fault: payload as FaultAction } : {}),
  };
}

/** Like `stepOf`, but a fault that came later than the event before it keeps its time. */
export function stepsWithFaultTimes(events: readonly TraceEvent[]): Step[] {
  return events.map((event, i) => {
    const isLater = event.kind === 'fault' && event.at > (events[i - 1]?.at ?? 0);
    return isLater ? { ...stepOf(event), at: event.at } : stepOf(event);
  });
}

/**
 * For each step, performs the pending event with that identity, or else the oldest with the same
 * receiver, sender and type. Skips a step without a match, and stops at the first violation.
 */
export function followSteps(world: World, steps: readonly Step[]): Followed {
  const performed: string[] = [];
  const inexact: number[] = [];
  const skipped: number[] = [];
  let next = 0;
  // To supervise the user's code costs as much as many events, so it is done once for all.
  takeSteps(world.protocol, () => {
    const i = next++;
    if (i === steps.length || world.violation !== null) return false;
    // Clears away stale timers, so that long runs stay fast.
    world.next();
    const { identity, nth, fault, at = 0 } = steps[i] as Step;
    const wanted = wantedOf(world, identity);
    let pending = wanted === null ? null : findOldest(world, wanted, nth);
    if (pending === null && fault !== undefined) {
      pending = world.scheduleFault(Math.max(world.now, at), fault);
    }
    if (pending === null && wanted !== null) {
      pending = findOldest(world, { ...wanted, content: null });
      if (pending !== null) inexact.push(i);
    }
    if (pending === null) {
      skipped.push(i);
      return true;
    }
    performed.push(eventIdentity(world, pending));
    world.perform(pending);
    return true;
  });
  return { performed, inexact, skipped };
}
