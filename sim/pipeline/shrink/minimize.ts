/** Makes a failure as short as possible. Every entry point shrinks through this file. */
import { nodeKindOf, searchedModelOf } from '../../scenario/index.ts';
import type { Shrunk } from '../../shrink/index.ts';
import type { Jobs } from '../../threads/index.ts';
import { needsTime, shrinkRequestOf, type Failure } from '../failure.ts';
import { shrinkMachine } from './machine.ts';
import { shrinkInThreads, shrinkUntil, type InThreads } from './threads.ts';
import { Replayer } from './replay.ts';
import { shrinkRequests } from './requests.ts';
import { shrinkTimeline } from './timeline.ts';
import { asLivenessFailure } from './liveness.ts';
import { settlerOf } from '../target.ts';

export interface Minimized {
  /** The result is the failure's `timeline` if it has one, and otherwise the steps of `shrunk`. */
  readonly failure: Failure;
  /** Null if the run could not be reproduced for shrinking. */
  readonly shrunk: Shrunk | null;
}

export interface MinimizeOptions extends Omit<InThreads, 'jobs'> {
  /** Default: this thread only. Other threads load the scenario from its text. */
  readonly jobs?: Jobs | undefined;
  /** The total number of events that candidates may perform in this thread. */
  readonly budget?: number;
  /** Checked before each candidate in this thread. True ends the shrink with the best so far. */
  readonly isOutOfTime?: (() => boolean) | undefined;
}

/** Node delivers signals only between ticks of the event loop. */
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

/** Like `minimize`, but synchronous and in this thread, as fast-check requires. */
export function minimizeNow(failure: Failure, options: MinimizeOptions = {}): Minimized {
  const work = minimizing(failure, options);
  for (let next = work.next(); ;) {
    if (next.done === true) return next.value;
    next = work.next(next.value === undefined ? undefined : shrinkHere(next.value, options));
  }
}

/** The number of events after shrinking, or of the whole run if it could not be shrunk. */
export function lengthOf({ shrunk, failure }: Minimized): number {
  return (shrunk ?? failure).steps.length;
}

/** Yields `undefined` to let the event loop run, or a failure to have it shrunk by events. */
type Work<Result> = Generator<Failure | void, Result, Shrunk | null | void>;

function* minimizing(given: Failure, options: MinimizeOptions): Work<Minimized> {
  const { subject, timeline } = given;
  const { budgets } = nodeKindOf(subject);
  const model = searchedModelOf(subject.scenario);
  const replayer = new Replayer(options.budget ?? budgets.shrink, () => isOver(options));
  const found = yield* shrinkMachine(given, replayer, timeline === undefined);
  // Requests go before faults, because requests are what makes a run long.
  const timed = yield* shrinkTimed(yield* shrinkRequests(found, replayer), replayer);
  // Removing an event delays its node, which amounts to a pause. Under a fault model the report
  // would list such pauses as if the bug needed them.
  if (timed !== null && (model !== null || isOver(options) || needsTime(found))) return timed;
  const byEvents = yield* shrinkEvents(timed?.failure ?? found, options);
  if (byEvents === null) return timed ?? { failure: found, shrunk: null };
  const before = found.steps.length;
  const replays = byEvents.shrunk.replays + (timed?.shrunk.replays ?? 0);
  return { ...byEvents, shrunk: { ...byEvents.shrunk, before, replays } };
}

/** Alternates: fewer faults may allow a milder machine, and a milder machine fewer faults. */
function* shrinkTimed(found: Failure, replayer: Replayer) {
  const first = yield* shrinkTimeline(found, replayer);
  if (first === null) return null;
  const milder = yield* shrinkMachine(first.failure, replayer, true);
  const second = milder === first.failure ? null : yield* shrinkTimeline(milder, replayer);
  const { failure, shrunk } = second ?? first;
  const { replays, events, wasCutShort } = replayer;
  const totals = { before: first.shrunk.before, replays, events, isMinimal: !wasCutShort };
  return { failure, shrunk: { ...shrunk, ...totals } };
}

/** Tries both the liveness form and the plain events, starting with the likelier one. */
function* shrinkEvents(
  given: Failure,
  { signal }: MinimizeOptions,
): Work<{ readonly failure: Failure; readonly shrunk: Shrunk } | null> {
  const { timeline: _, ...found } = given;
  for (const isLiveness of needsTime(found) ? [true, false] : [false, true]) {
    const failure = isLiveness ? asLivenessFailure(found) : found;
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
