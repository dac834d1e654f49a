/** Follows recorded events in a world: exactly, or by their names as far as that is possible. */
import { eventIdentity, takeSteps } from '../engine/index.ts';
import type { FaultAction, PendingEvent, World } from '../engine/index.ts';
import { countOlderTwins, findExact, findOldest, wantedOf } from './find.ts';
import { identityOf, type Trace, type TraceEvent, type TraceHeader } from './format.ts';
import { giveInputs, inputsOf, type StepInputs } from './inputs.ts';

/** One event to perform. A fault includes its action, because it may have to be created. */
export interface Step extends StepInputs {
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
    ...inputsOf(event),
  };
}

/** The steps that reproduce a trace. A fault that came after the event before it keeps its time. */
export function stepsOf({ header, events }: Pick<Trace, 'header' | 'events'>): Step[] {
  let previousAt = 0;
  return events.map((event) => {
    const isLater = event.kind === 'fault' && event.at > previousAt;
    previousAt = event.at;
    return { ...stepOf(event), ...inputsOf(event, header), ...(isLater && { at: event.at }) };
  });
}

/**
 * Brings the world to the trace's next event, and returns that event for the caller to perform.
 * Null if it cannot happen.
 */
export function reachEvent(
  world: World,
  event: TraceEvent,
  header: TraceHeader,
): PendingEvent | null {
  // Also clears away stale timers, as the run did.
  world.next();
  giveInputs(world, inputsOf(event, header));
  const pending = findExact(world, event);
  if (pending !== null || event.kind !== 'fault') return pending;
  // A schedule or a search injected it, so the scenario does not schedule it.
  return world.scheduleFault(Math.max(world.now, event.at), event.payload as FaultAction);
}

/**
 * Brings the world to a step, and returns the pending event with its identity. A fault is created
 * if necessary. For any other event that is not pending, it returns null.
 */
export function reachStep(world: World, step: Step): PendingEvent | null {
  const { identity, nth = 0, fault, at = 0 } = step;
  // Clears away stale timers, so that long runs stay fast.
  world.next();
  giveInputs(world, step);
  const wanted = wantedOf(world, identity);
  const pending = wanted && findOldest(world, wanted, nth);
  if (fault === undefined) return pending;
  // An injected fault is not the older, equal one that the timeline has for later.
  if (pending !== null && (nth === 0 || countOlderTwins(world, pending) === nth)) return pending;
  return world.scheduleFault(Math.max(world.now, at), fault);
}

/**
 * For each step, performs the pending event with that identity, or else the oldest with the same
 * receiver, sender and type. Skips a step without a match, and stops at the first violation.
 *
 * The faults of a search go on, because steps that have been changed may owe no progress.
 */
export function followSteps(world: World, steps: readonly Step[]): Followed {
  return followAsPlayed(world, steps.map(withFaultsGoingOn));
}

export function withFaultsGoingOn(step: Step): Step {
  if (step.endsFaults === undefined) return step;
  const { endsFaults: _, ...rest } = step;
  return rest;
}

/** Like `followSteps`, for the steps of a whole run: the faults of a search end where they did. */
export function followAsPlayed(world: World, steps: readonly Step[]): Followed {
  const performed: string[] = [];
  const inexact: number[] = [];
  const skipped: number[] = [];
  let next = 0;
  // To supervise the user's code costs as much as many events, so it is done once for all.
  takeSteps(world.protocol, () => {
    const i = next++;
    const step = steps[i];
    if (step === undefined || world.violation !== null) return false;
    const exact = reachStep(world, step);
    const pending = exact ?? findSimilar(world, step);
    if (pending === null) {
      skipped.push(i);
      return true;
    }
    if (exact === null) inexact.push(i);
    performed.push(eventIdentity(world, pending));
    world.perform(pending);
    return true;
  });
  return { performed, inexact, skipped };
}

/** The oldest pending event with the step's receiver, sender and type. */
export function findSimilar(world: World, { identity }: Step): PendingEvent | null {
  const wanted = wantedOf(world, identity);
  return wanted && findOldest(world, { ...wanted, content: null });
}
