/** Makes a failure as short as possible. Every entry point shrinks through this file. */
import { searchedModelOf } from '../scenario/index.ts';
import type { Shrunk } from '../shrink/index.ts';
import type { Jobs } from '../threads/index.ts';
import { needsTime, shrinkRequestOf, type Failure } from './failure.ts';
import { shrinkMachine } from './machine/shrink.ts';
import { shrinkInThreads, shrinkUntil, type InThreads } from './shrink-threads.ts';
import { shrinkRequests } from './maelstrom/shrink.ts';
import { shrinkTimeline, type TimelineShrink } from './shrink-timeline.ts';
import { asStandstill } from './standstill.ts';
import { hasPrograms, settlerOf } from './target.ts';

export interface Minimized {
  /** With a `timeline`, that is the result; otherwise the steps of `shrunk` are. */
  readonly failure: Failure;
  /** Null when the run could not be repeated for shrinking. */
  readonly shrunk: Shrunk | null;
}

export interface MinimizeOptions extends Omit<InThreads, 'jobs'> {
  /** Left out: this thread only. Other threads load the scenario from its text. */
  readonly jobs?: Jobs | undefined;
  /** Events that all candidates together may perform in this thread. */
  readonly budget?: number;
  /** Asked before each candidate in this thread; true ends the shrink with the best so far. */
  readonly isOutOfTime?: (() => boolean) | undefined;
}

/** Some ten seconds. */
const TIMELINE_BUDGET = { programs: 400_000, protocol: 5_000_000 };

/** Signals are heard only between turns of the event loop. */
const TURN_MS = 100;

export async function minimize(failure: Failure, options: MinimizeOptions): Promise<Minimized> {
  const { jobs } = options;
  const work = minimizing(failure, options);
  const settle = settlerOf(failure.subject);
  let since = performance.now();
  for (let next = work.next(); ;) {
    if (next.done === true) return next.value;
    const checks = settle();
    if (checks !== null) await checks;
    if (performance.now() - since >= TURN_MS) {
      await new Promise((resume) => setImmediate(resume));
      since = performance.now();
    }
    const asked = next.value;
    if (asked === undefined) next = work.next();
    else if (jobs === undefined) next = work.next(shrinkHere(asked, options));
    else next = work.next(await shrinkInThreads(asked, { ...options, jobs }));
  }
}

/** The same in this thread and without a pause, for fast-check. */
export function minimizeNow(failure: Failure, options: MinimizeOptions = {}): Minimized {
  const work = minimizing(failure, options);
  for (let next = work.next(); ;) {
    if (next.done === true) return next.value;
    next = work.next(next.value === undefined ? undefined : shrinkHere(next.value, options));
  }
}

/** The events that are left, or all when nothing could be removed. */
export function lengthOf({ shrunk, failure }: Minimized): number {
  return (shrunk ?? failure).steps.length;
}

/** Yields nothing for a pause, and a failure to have it shrunk by its events. */
type Work<Result> = Generator<Failure | void, Result, Shrunk | null | void>;

function* minimizing(given: Failure, options: MinimizeOptions): Work<Minimized> {
  const { subject, timeline } = given;
  const kind = hasPrograms(subject) ? 'programs' : 'protocol';
  const model = searchedModelOf(subject.scenario);
  const limits = { budget: options.budget ?? TIMELINE_BUDGET[kind], isOver: () => isOver(options) };
  const found = yield* shrinkMachine(given, limits, timeline === undefined);
  const timed = yield* shrinkPlanned(found, limits);
  // To remove an event is to let its node fall behind, and that is a pause. Under a fault model the
  // report would name such pauses as if the bug needed them.
  if (timed !== null && (model !== null || isOver(options) || needsTime(found))) return timed;
  const byEvents = yield* shrinkEvents(timed?.failure ?? found, options);
  if (byEvents === null) return timed ?? { failure: found, shrunk: null };
  const before = found.steps.length;
  const replays = byEvents.shrunk.replays + (timed?.shrunk.replays ?? 0);
  return { ...byEvents, shrunk: { ...byEvents.shrunk, before, replays } };
}

/** Where requests are planned, they go first: they are what makes a run long. */
function* shrinkPlanned(found: Failure, limits: TimelineShrink) {
  const fewer = yield* shrinkRequests(found, limits);
  const timed = yield* shrinkTimed(fewer?.failure ?? found, limits);
  if (fewer === null || timed === null) return timed;
  const { shrunk } = timed;
  const isMinimal = shrunk.isMinimal && fewer.isMinimal;
  return { ...timed, shrunk: { ...shrunk, isMinimal, replays: shrunk.replays + fewer.replays } };
}

/** Fewer faults may need less of the machine, and a milder machine fewer faults. */
function* shrinkTimed(found: Failure, limits: TimelineShrink) {
  const first = found.timeline && (yield* shrinkTimeline(found, found.timeline, limits));
  if (!first) return null;
  const milder = yield* shrinkMachine(first.failure, limits, true);
  if (milder === first.failure || milder.timeline === undefined) return first;
  const second = yield* shrinkTimeline(milder, milder.timeline, limits);
  if (second === null) return first;
  const { before, replays } = first.shrunk;
  return {
    ...second,
    shrunk: { ...second.shrunk, before, replays: replays + second.shrunk.replays },
  };
}

/** As a standstill or by its events alone, whichever is more likely to repeat it first. */
function* shrinkEvents(
  given: Failure,
  { signal }: MinimizeOptions,
): Work<{ readonly failure: Failure; readonly shrunk: Shrunk } | null> {
  const { timeline: _, ...found } = given;
  for (const isStandstill of needsTime(found) ? [true, false] : [false, true]) {
    const failure = isStandstill ? asStandstill(found) : found;
    const shrunk = failure && (yield failure);
    if (failure && shrunk) return { failure, shrunk };
    if (signal?.aborted === true) break;
  }
  return null;
}

function shrinkHere(failure: Failure, options: MinimizeOptions): Shrunk | null {
  const { budget } = options;
  return shrinkUntil({ ...shrinkRequestOf(failure), ...(budget && { budget }) }, () =>
    isOver(options),
  );
}

function isOver({ signal, isOutOfTime }: MinimizeOptions): boolean {
  return isOutOfTime?.() === true || signal?.aborted === true;
}
