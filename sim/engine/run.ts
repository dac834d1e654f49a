/** The event loop: first the prefix, step by step, then the strategy's choices. */
import { Choices } from './choices/choices.ts';
import { EventKind } from './event.ts';
import type { Violation } from './monitor.ts';
import { takeSteps } from './steps.ts';
import { endOf } from './check-invariants.ts';
import { programWorkOf } from './work.ts';
import type { World } from './world-interface.ts';

/** When `run` ends a run that violates nothing. */
export interface Limits {
  /** The run ends before the first event later than this, in microseconds; see `endOf`. */
  readonly untilUs: number;
  readonly maxEvents: number;
  /** A timed run also ends as at `maxEvents` when its programs have done this much work. */
  readonly maxProgramWork?: number;
  /** Asked before each event of a timed run. If true, the run ends as at `maxEvents`. */
  readonly pauses?: () => boolean;
  /** Polled regularly. If it returns true, the run ends early (Ctrl-C). */
  readonly interrupted?: () => boolean;
}

export type EndReason = 'violation' | 'time' | 'events' | 'quiet' | 'interrupted';

/** How and when `run` has ended. */
export interface RunResult {
  readonly reason: EndReason;
  readonly violation: Violation | null;
  /** Events in this run, prefix included. */
  readonly events: number;
  readonly virtualUs: number;
}

/** One step of a prefix. It acts on the world, or returns the reason why it cannot. */
export type PrefixStep = (world: World) => string | null;

export interface PrefixFailure {
  readonly step: number;
  readonly reason: string;
}

/** The number of events between two checks for an interrupt. */
const POLL = 1024;

/** The work of programs after which a run pauses for signals. One event may start a server. */
export const SLICE_WORK = 30_000;

/**
 * Runs a world to a limit or to its first violation. End-of-run checks are made only if the run was
 * not cut short. `choices` lists what can happen next in untimed order, including the faults that a
 * search's bounds allow.
 */
export function run(world: World, limits: Limits, choices?: Choices): RunResult {
  const { strategy } = world.draws;
  const first = world.counters.events;
  strategy.begin({
    nodes: world.nodes.length,
    clients: world.clients.length,
    seed: world.config.seed,
  });
  const reason =
    strategy.order === 'timed'
      ? runTimed(world, limits)
      : runUntimed(world, limits, choices ?? new Choices());
  // Time still passes when no event is left, and never falls if the run is past its limit.
  const isOver = reason === 'time' || (reason === 'quiet' && strategy.order === 'timed');
  // `max` returns a small integer unboxed. A float would change the V8 shape of every object that
  // holds a time, and V8 would recompile most of the engine.
  if (isOver && limits.untilUs < Infinity) {
    world.now = Math.max(world.now, endOf(world, limits.untilUs));
  }
  if (reason === 'time' || reason === 'quiet') world.finish(isOver);
  const { violation } = world;
  const events = world.counters.events - first;
  strategy.end?.({ events, violation });
  return {
    reason: violation === null ? reason : 'violation',
    violation,
    events,
    virtualUs: world.now,
  };
}

/**
 * Like `run`, but it yields whenever the protocol asks for a pause. It ends at the same event
 * however often that is, so real time changes no result.
 */
export function* runWithPauses(world: World, limits: Limits): Generator<void, EndReason, void> {
  const lastWork = programWorkOf(world) + (limits.maxProgramWork ?? Infinity);
  let left = limits.maxEvents;
  for (;;) {
    const maxEvents = left;
    const maxProgramWork = lastWork - programWorkOf(world);
    let isPaused = false;
    const pauses = (): boolean => {
      isPaused = left < maxEvents && world.protocol.isPauseDue?.() === true;
      if (!isPaused) left--;
      return isPaused;
    };
    const { reason } = run(world, { ...limits, maxEvents, maxProgramWork, pauses });
    if (!isPaused) return reason;
    yield;
  }
}

/** Performs the steps of a prefix in order; stops at the first that cannot be done. */
export function runPrefix(world: World, steps: readonly PrefixStep[]): PrefixFailure | null {
  for (let step = 0; step < steps.length && world.violation === null; step++) {
    const reason = (steps[step] as PrefixStep)(world);
    if (reason !== null) return { step, reason };
  }
  return null;
}

function runTimed(world: World, limits: Limits): EndReason {
  const { maxEvents, maxProgramWork = Infinity, pauses, interrupted } = limits;
  const lastWork = programWorkOf(world) + maxProgramWork;
  const untilUs = endOf(world, limits.untilUs);
  // A caller that plays only a part of the run gets no more than that.
  const driver = limits.untilUs >= (world.config.lastsUs ?? 0) ? world.driver : undefined;
  if (world.violation !== null) return 'violation';
  let reason: EndReason = 'violation';
  let count = 0;
  const end = (why: EndReason) => {
    reason = why;
    return false;
  };
  takeSteps(world.protocol, () => {
    if (count >= maxEvents || programWorkOf(world) >= lastWork) return end('events');
    if (pauses?.() === true) return end('events');
    if (count++ % POLL === 0 && interrupted?.() === true) return end('interrupted');
    const event = world.next();
    if (event === null) return end('quiet');
    if (world.schedule.nextTime > untilUs && driver?.isBusy(world) !== true) return end('time');
    return world.perform(event) === null;
  });
  return reason;
}

function runUntimed(world: World, limits: Limits, choices: Choices): EndReason {
  const { untilUs, maxEvents, interrupted } = limits;
  const { strategy } = world.draws;
  choices.begin(world);
  let reason: EndReason = 'violation';
  let count = 0;
  const end = (why: EndReason) => {
    reason = why;
    return false;
  };
  takeSteps(world.protocol, () => {
    if (world.violation !== null) return false;
    if (count >= maxEvents) return end('events');
    if (count % POLL === 0 && interrupted?.() === true) return end('interrupted');
    if (choices.count === 0) return end('quiet');
    const index = strategy.choose(choices, count++);
    if (index < 0) return end('events');
    const event = choices.take(index);
    if (event.kind === EventKind.fault && event.at > untilUs) return end('time');
    const violation = world.perform(event);
    choices.afterEvent();
    return violation === null;
  });
  choices.end();
  return reason;
}
