/** The stages of a shrink: by its faults, by its steps, and in any order. */
import { nodeKindOf, searchedModelOf } from '../scenario/index.ts';
import type { Found } from '../search/index.ts';
import { shrinkSteps, type ShrinkRequest, type Shrunk } from './steps/index.ts';
import { needsTime, type Failure } from '../play/index.ts';
import { shrinkRequestOf } from './request.ts';
import type { Outage } from './outage.ts';
import { budgetByEvents, shrinkUnitsPerUnit, UNLIMITED, usualAllowance } from './allowance.ts';
import type { Allowance } from './allowance.ts';
import { inAnyOrder, isIndependentOfTime, SHORT_ENOUGH } from './any-order.ts';
import { withStallCheck } from './stall.ts';
import { withinAssumptions } from './punctual.ts';
import { shrinkTimed, type Effort } from './timed/passes.ts';
import type { Work } from '../engine/index.ts';
import type { TimedLimits } from './timed/replayer.ts';
import type { Verdicts } from './loop/index.ts';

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
}

interface ByEvents {
  readonly failure: Failure;
  readonly shrunk: Shrunk;
}

export interface StageOptions extends Pick<TimedLimits, 'onTangled'> {
  /** The work that the candidates of each stage may do, in the units of a search; see `workOf`. */
  readonly budget?: number;
  /** Default: that of the kind of node. Only a class has one. */
  readonly allowance?: Allowance | undefined;
  /** Checked before each candidate in this thread. True ends the shrink with the best so far. */
  readonly isOutOfTime?: (() => boolean) | undefined;
  /** Ends the shrink with the best run so far. */
  readonly signal?: AbortSignal | undefined;
  readonly verdicts?: Verdicts | undefined;
  readonly onProgress?: ShrinkRequest['onProgress'];
}

/** The number of events after shrinking, or of the whole run if it could not be shrunk. */
export function lengthOf({ shrunk, failure }: ShrunkFailure): number {
  return (shrunk ?? failure).steps.length;
}

const SECOND_WORK = 1_000_000;

/** Converts the caller's budget into the units of a shrink, and the costs back. */
export function* minimizing(
  found: Failure,
  before: number,
  options: StageOptions,
): Work<ShrunkFailure> {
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
function* inStages(found: Failure, before: number, options: StageOptions): Work<ShrunkFailure> {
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

function* shrinkOnce(given: Failure, effort: Effort, options: StageOptions): Work<ShrunkFailure> {
  const { budgets } = nodeKindOf(given.subject);
  const { budget = budgets.shrink, allowance = usualAllowance(given.subject) } = options;
  const { verdicts, onTangled } = options;
  const limits = { budget, allowance, interrupted: () => isOver(options), verdicts, onTangled };
  const timed = yield* shrinkTimed(given, limits, effort);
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

/** Tries the run both as a stall and as plain steps, starting with the likelier one. */
function* shrinkEvents(
  given: Failure,
  options: StageOptions,
  isBrief = false,
): Work<ByEvents | null> {
  const { timeline: _, ...found } = given;
  const { allowance = usualAllowance(given.subject) } = options;
  const budget = budgetByEvents(given.subject, allowance, options.budget);
  const frugality = allowance !== UNLIMITED && {
    inVain: (budget * allowance.inVain) / allowance.total,
    skipsDetours: true,
  };
  const { onProgress, verdicts } = options;
  const interrupted = (): boolean => isOver(options);
  const limits = { budget, isBrief, interrupted, ...frugality, ...(onProgress && { onProgress }) };
  const forms = needsTime(found) ? [true, false] : [false, true];
  for (const isStall of found.subject.scenario.slow_nodes ? [false] : forms) {
    const failure = isStall ? withStallCheck(found) : found;
    const shrunk =
      failure && (yield* shrinkSteps({ ...shrinkRequestOf(failure), ...limits }, verdicts));
    if (failure && shrunk) return { failure, shrunk };
    if (options.signal?.aborted === true) break;
  }
  return null;
}

export function isOver({ signal, isOutOfTime }: StageOptions): boolean {
  return isOutOfTime?.() === true || signal?.aborted === true;
}
