/** Makes a failure as short as possible. Every entry point shrinks through this file. */
import { nodeKindOf, searchedModelOf } from '../scenario/index.ts';
import type { Found } from '../search/index.ts';
import type { Shrunk } from './steps/index.ts';
import type { Jobs } from '../support/threads/index.ts';
import { needsTime, type Failure } from '../play/index.ts';
import { shrinkRequestOf } from './request.ts';
import { drive } from '../support/io/index.ts';
import type { Outage } from './outage.ts';
import { settlerOf } from '../load/run/index.ts';
import { budgetByEvents, shrinkUnitsPerUnit, UNLIMITED, usualAllowance } from './allowance.ts';
import type { Allowance } from './allowance.ts';
import { inAnyOrder, isIndependentOfTime, SHORT_ENOUGH } from './any-order.ts';
import { asLivenessFailure } from './liveness.ts';
import { Lookahead } from './lookahead.ts';
import { shrinkNodes } from './nodes.ts';
import { withinAssumptions } from './punctual.ts';
import { Replayer } from './replay.ts';
import { shrinkInThreads, shrinkUntil, type EventShrink, type InThreads } from './threads.ts';
import { shrinkTimed, type Effort } from './timed.ts';
import { asShrunk, NO_TRIES, withSteps } from './timeline.ts';

/** A failure with the result of shrinking it. */
export interface ShrunkFailure {
  /** The result is the failure's `timeline` if it has one, and otherwise the steps of `shrunk`. */
  readonly failure: Failure;
  /** Null if the run could not be reproduced for shrinking. */
  readonly shrunk: Shrunk | null;
  /** The message of an error that has ended the shrink. The failure is then as it was found. */
  readonly shrinkError?: string | undefined;
  /** It also fails with fewer faults or a milder machine, but in more events than were found. */
  readonly hasLongerWithLess?: boolean;
  /** A shorter run with the same violation, in which nodes may be slow. It is only told. */
  readonly anyOrder?: ByEvents;
  /** The run of the search that found it. There is none if it came from a trace. */
  readonly found?: Found | null;
  /** If it is the shortest of several failures: the lengths of all of them. */
  readonly lengths?: readonly number[];
  readonly outage?: Outage;
  /** The runs that looked for harm after an early warning. */
  readonly furtherRuns?: number;
  /** In its run, the search has kept a process alive after the crash of an earlier failure. */
  readonly isBehindCrash?: true;
}

interface ByEvents {
  readonly failure: Failure;
  readonly shrunk: Shrunk;
}

export interface MinimizeOptions extends Omit<InThreads, 'jobs'> {
  /** Default: this thread only. Other threads load the scenario from its text. */
  readonly jobs?: Jobs | undefined;
  /** The work that the candidates of each stage may do, in the units of a search; see `workOf`. */
  readonly budget?: number;
  /** Default: that of the kind of node. Only a class has one. */
  readonly allowance?: Allowance | undefined;
  /** Checked before each candidate in this thread. True ends the shrink with the best so far. */
  readonly isOutOfTime?: (() => boolean) | undefined;
  /**
   * Called at most once, with the work so far, if a costly shrink cannot remove many of its faults.
   * The shrink then ends with this result, or goes on if that is null.
   */
  readonly replaceTangled?: (work: number) => Promise<ShrunkFailure | null>;
}

interface Options extends MinimizeOptions {
  readonly onTangled?: Replayer['onTangled'];
  readonly lookahead?: Lookahead | undefined;
}

export async function minimize(found: Failure, options: MinimizeOptions): Promise<ShrunkFailure> {
  const { jobs } = options;
  const failure = await shrinkNodes(found, () => isOver(options));
  if (failure.timeline !== undefined && options.signal?.aborted === true)
    return { failure, shrunk: { ...asShrunk(failure, NO_TRIES), before: found.steps.length } };
  const lookahead = jobs !== undefined && jobs.threads > 1 ? new Lookahead(jobs) : undefined;
  let tangledAfter: number | undefined;
  const onTangled = (spent: number): void => void (tangledAfter = spent);
  const work = minimizing(failure, found.steps.length, { ...options, lookahead, onTangled });
  const settle = settlerOf(failure.subject);
  let answer: Shrunk | null = null;
  let replacement: ShrunkFailure | null | undefined;

  async function answerTo(asked: EventShrink): Promise<void> {
    await settle();
    await lookahead?.close();
    answer = jobs ? await shrinkInThreads(asked, { ...options, jobs }) : shrinkHere(asked);
  }
  async function replace(spent: number): Promise<void> {
    await settle();
    replacement = (await options.replaceTangled?.(spent / shrinkUnitsPerUnit(failure))) ?? null;
  }
  const next = () => (replacement ? work.return(replacement) : work.next(answer));
  // After each `await`, the simulated Node.js must scan all shared objects for changes by the test.
  return drive({ next }, (asked) => {
    if (asked !== undefined) return answerTo(asked);
    if (tangledAfter !== undefined && replacement === undefined) return replace(tangledAfter);
    return lookahead ? Promise.resolve(settle()).then(() => lookahead.startWorkers()) : settle();
  }).finally(() => lookahead?.close());
}

/** The result for a timeline that was shrunk before it was kept in a regression file. */
export function asKept(kept: Failure): ShrunkFailure {
  const { failure, shrunk } = withSteps(kept, NO_TRIES);
  return { failure, shrunk: { ...shrunk, isKept: true } };
}

/** Like `minimize`, but synchronous and in this thread, as fast-check requires. */
export function minimizeNow(failure: Failure, options: MinimizeOptions = {}): ShrunkFailure {
  const work = minimizing(failure, failure.steps.length, options);
  for (let next = work.next(); ;) {
    if (next.done === true) return next.value;
    next = work.next(next.value === undefined ? undefined : shrinkHere(next.value));
  }
}

/** The number of events after shrinking, or of the whole run if it could not be shrunk. */
export function lengthOf({ shrunk, failure }: ShrunkFailure): number {
  return (shrunk ?? failure).steps.length;
}

/** Yields `undefined` to let the event loop run, or a failure to have it shrunk by events. */
type Work<Result> = Generator<EventShrink | void, Result, Shrunk | null | void>;

const SECOND_WORK = 1_000_000;

/** Converts the caller's budget into the units of a shrink, and the costs back. */
function* minimizing(found: Failure, before: number, options: Options): Work<ShrunkFailure> {
  const units = shrinkUnitsPerUnit(found);
  if (units === 1) return yield* inStages(found, before, options);
  const budget = options.budget !== undefined && { budget: units * options.budget };
  const result = yield* inStages(found, before, { ...options, ...budget });
  const converted = (one: Shrunk): Shrunk => ({ ...one, events: Math.ceil(one.events / units) });
  const { shrunk, anyOrder } = result;
  return {
    ...result,
    shrunk: shrunk && converted(shrunk),
    ...(anyOrder && { anyOrder: { ...anyOrder, shrunk: converted(anyOrder.shrunk) } }),
  };
}

/** `before`: the number of events that were found. */
function* inStages(found: Failure, before: number, options: Options): Work<ShrunkFailure> {
  const given = withinAssumptions(found);
  const whole = { before, onlyRemoves: false, signal: options.signal };
  if (!keepsTime(given) || !isIndependentOfTime(given))
    return yield* shrinkOnce(given, whole, options);
  const { budget = Infinity } = options;
  const brief = { ...whole, onlyRemoves: true };
  const first = yield* shrinkOnce(given, brief, options);
  const limits = {
    ...options,
    budget: Math.min(budget, nodeKindOf(given.subject).budgets.anyOrder ?? SECOND_WORK),
  };
  const isLong = eventsIn(first) > SHORT_ENOUGH && !isOver(options);
  const second = isLong ? yield* shrinkEvents(inAnyOrder(first), limits, true) : null;
  const isShorter = (one: ShrunkFailure) => second !== null && eventsIn(second) < eventsIn(one);
  const isDone = isShorter(first) || first.failure.timeline === undefined || isOver(options);
  const last = isDone ? first : after(first, yield* shrinkOnce(first.failure, whole, options));
  return second !== null && isShorter(last) ? { ...last, anyOrder: second } : last;
}

/** Unlike `lengthOf`, it counts the events of a timeline after its last fault. */
function eventsIn(one: ShrunkFailure): number {
  return one.failure.timeline === undefined ? lengthOf(one) : one.failure.steps.length;
}

/** Whether nodes may be late only as far as a fault model or the protocol allows. */
function keepsTime({ subject: { scenario }, isPunctual, violation }: Failure): boolean {
  // Final reads have a deadline, which any replica misses if its events are delayed.
  if (violation.invariant === 'history/eventual' && scenario.workload?.final_reads) return true;
  return isPunctual === true || (searchedModelOf(scenario) !== null && !scenario.slow_nodes);
}

function* shrinkOnce(given: Failure, effort: Effort, options: Options): Work<ShrunkFailure> {
  const { budgets } = nodeKindOf(given.subject);
  const { budget = budgets.shrink, lookahead, onTangled } = options;
  const { allowance = usualAllowance(given.subject) } = options;
  const newReplayer = (): Replayer =>
    Object.assign(new Replayer(budget, () => isOver(options), lookahead), { allowance, onTangled });
  const timed = yield* shrinkTimed(given, newReplayer, effort);
  // Removing an event delays its node, which amounts to a pause. Under a fault model the report
  // would list such pauses as if the bug needed them.
  if (timed.shrunk !== null && (keepsTime(given) || isOver(options) || needsTime(given)))
    return timed;
  const byEvents = yield* shrinkEvents(timed.failure, options);
  if (byEvents !== null) return after(timed, byEvents);
  if (timed.shrunk !== null || timed.failure === given) return timed;
  // On the milder machine, the steps may fail only in an order that the fault model forbids.
  return (yield* shrinkEvents(given, options)) ?? timed;
}

/** The later result, with the totals of both. */
function after(earlier: ShrunkFailure, later: ShrunkFailure): ShrunkFailure {
  if (earlier.shrunk === null) return later;
  if (later.shrunk === null) return earlier;
  const { before, replays } = earlier.shrunk;
  return { ...later, shrunk: { ...later.shrunk, before, replays: replays + later.shrunk.replays } };
}

/** Tries both the liveness form and the plain events, starting with the likelier one. */
function* shrinkEvents(
  given: Failure,
  options: MinimizeOptions,
  isBrief = false,
): Work<ByEvents | null> {
  const { timeline: _, ...found } = given;
  const { allowance = usualAllowance(given.subject) } = options;
  const budget = budgetByEvents(given.subject, allowance, options.budget);
  const frugality = allowance !== UNLIMITED && {
    inVain: (budget * allowance.inVain) / allowance.total,
    skipsDetours: true,
  };
  const limits = {
    effort: { budget, isBrief, ...frugality },
    isOutOfTime: () => isOver(options),
  };
  const forms = needsTime(found) ? [true, false] : [false, true];
  for (const isLiveness of found.subject.scenario.slow_nodes ? [false] : forms) {
    const failure = isLiveness ? asLivenessFailure(found) : found;
    const shrunk = failure && (yield { failure, ...limits });
    if (failure && shrunk) return { failure, shrunk };
    if (options.signal?.aborted === true) break;
  }
  return null;
}

function shrinkHere({ failure, effort, isOutOfTime }: EventShrink): Shrunk | null {
  return shrinkUntil({ ...shrinkRequestOf(failure), ...effort }, isOutOfTime);
}

function isOver({ signal, isOutOfTime }: MinimizeOptions): boolean {
  return isOutOfTime?.() === true || signal?.aborted === true;
}
