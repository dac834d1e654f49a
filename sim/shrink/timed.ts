/** The order in which a timed run loses its faults, requests, calls and machine behaviours. */
import { behaviourNames, nodeKindOf } from '../scenario/index.ts';
import { needsTime, type Failure, type Work } from '../play/index.ts';
import { searchAgain } from './again.ts';
import { UNLIMITED } from './allowance.ts';
import { shrinkCalls } from './calls.ts';
import { cutAtViolation } from './cut.ts';
import { shrinkMachine } from './machine.ts';
import { Replayer } from './replay.ts';
import { shrinkRemovable } from './removable.ts';
import { shrinkRequests } from './requests.ts';
import { confirm, isLongEnough, shortWaits } from './short-wait.ts';
import { shrinkTimeline, type Timed } from './timeline.ts';

type Result =
  | (Timed & { readonly hasLongerWithLess?: boolean })
  | { readonly failure: Failure; readonly shrunk: null };

export interface Effort {
  /** The number of events that were found. The result has no more, idle clients aside. */
  readonly before: number;
  /** Another run will be told, so no time is spent on moving faults or on other seeds. */
  readonly onlyRemoves: boolean;
  readonly signal: AbortSignal | undefined;
}

/** `shrunk` is null if the failure has no timeline that reproduces it. */
export function* shrinkTimed(
  found: Failure,
  newReplayer: () => Replayer,
  effort: Effort,
): Work<Result> {
  const waits = yield* shortWaits(found, newReplayer());
  const start = waits.length === 0 ? found : yield* withoutFaults(found, newReplayer());
  for (const shortWaitUs of waits) {
    const replayer = newReplayer();
    const hasty = { ...start, shortWaitUs };
    if (!(yield* isLongEnough(hasty, replayer))) continue;
    const result = yield* inPasses(hasty, replayer, effort);
    // Only the whole run can show that Linux does not have the failure.
    if (result.shrunk === null || result.failure.hasRare === true) break;
    const confirmed = yield* confirm(result, withoutLimits(effort), newReplayer());
    if (confirmed !== null) return confirmed;
  }
  return yield* inPasses(start, newReplayer(), effort);
}

/** For the runs that a report needs, even if the time is over. */
function withoutLimits({ signal }: Effort): Replayer {
  return new Replayer(Infinity, () => signal?.aborted === true);
}

function* inPasses(found: Failure, replayer: Replayer, effort: Effort): Work<Result> {
  const { before, onlyRemoves } = effort;
  /** The last failing run that is not longer than the one found. */
  let fallback = found;
  const onFailing = (failure: Failure, events: number) => {
    if (events <= before) fallback = failure;
  };
  const hasShortWait = found.shortWaitUs !== undefined;
  const timeline = (failure: Failure, skipsMoves = false) =>
    shrinkTimeline(failure, replayer, onFailing, onlyRemoves || skipsMoves);

  /** Alternates: fewer faults may allow less of everything else, and that fewer faults. */
  function* settle(first: Timed): Work<Timed> {
    const { failure } = first;
    // The calls of a costly run were shrunk at the start, and only fewer faults can free more.
    const isDone =
      replayer.isCostly &&
      failure.seed === calm.seed &&
      failure.timeline?.faults.length === calm.timeline?.faults.length;
    const called = isDone ? failure : yield* shrinkCalls(failure, replayer);
    const fewer = yield* shrinkRemovable(called, replayer);
    const milder = yield* shrinkMachine(fewer, replayer, true);
    // Each try pays for a wait, and a milder machine rarely lets a single fault move further.
    const isPlaced = hasShortWait && fewer === failure && failure.timeline?.faults.length === 1;
    const skipsMoves = isPlaced && replayer.allowance !== UNLIMITED;
    return (milder === first.failure ? null : yield* timeline(milder, skipsMoves)) ?? first;
  }

  const cut = yield* cutAtViolation(found, replayer);
  const patient = replayer.isOutOfTime() ? withoutLimits(effort) : replayer;
  const calm = hasShortWait ? cut : yield* withoutFaults(cut, patient);
  // With a short wait, earlier faults make each try cheap, so the machine is left to `settle`.
  let mild = hasShortWait
    ? calm
    : yield* shrinkMachine(calm, replayer, found.timeline === undefined);
  if (mild.hasRare === true && cut !== found) {
    // On Linux the run may fail later, and whether it fails there is a part of the verdict.
    const whole = yield* shrinkMachine(found, replayer, false);
    if (whole !== found && whole.hasRare !== true) mild = whole;
  }
  // Requests go before faults, because requests are what makes a run long.
  const planned = yield* shrinkRequests(mild, replayer);
  // A cheap run keeps its calls for now, since a fault can move only to where there is one.
  const start = replayer.isCostly ? yield* shrinkCalls(planned, replayer) : planned;
  const first = yield* timeline(start);
  if (first === null) return { failure: start, shrunk: null };
  let best = yield* settle(first);
  // What `settle` writes into the scenario belongs to its seed.
  const unsettled = { ...best.failure, subject: first.failure.subject };
  const other = onlyRemoves ? null : yield* searchAgain(unsettled, before, replayer);
  const again = other && (yield* timeline(other));
  if (again !== null) best = yield* settle(again);
  // A client whose planned requests were all removed has one event, in which it does nothing.
  const idle = planned === mild ? 0 : (start.subject.scenario.workload?.clients ?? 0);
  // Most faults suppress events, so the way to a short run often leads through longer ones. Only
  // if it also ends in one is length made a condition.
  const unlimited = best;
  if (best.shrunk.steps.length > before + idle && !replayer.isOutOfTime()) {
    replayer.longest = before;
    const milder = yield* shrinkMachine(fallback, replayer, false);
    const capped = yield* timeline(yield* shrinkRequests(milder, replayer));
    if (capped !== null) best = yield* settle(capped);
  }
  const { replays, work, wasCutShort, canGoFurther } = replayer;
  const isRough =
    replayer.hasGivenUp ||
    (replayer.horizonUs !== undefined && found.subject.scenario.quiet !== undefined);
  const [least, kept] = [adversityOf(unlimited.failure), adversityOf(best.failure)];
  return {
    failure: best.failure,
    shrunk: {
      ...best.shrunk,
      before,
      replays,
      events: work,
      isMinimal: !wasCutShort,
      ...(isRough && { isRough }),
      ...(canGoFurther && { canGoFurther }),
    },
    ...((least.faults < kept.faults || least.occasions < kept.occasions) && {
      hasLongerWithLess: true,
    }),
  };
}

/** A behaviour of the machine that is not limited to some occasions may have any number. */
function adversityOf({ subject, seed, timeline }: Failure) {
  const plan = nodeKindOf(subject).machine?.(subject.scenario, seed);
  const counts = behaviourNames.map((name) => {
    const setting = plan?.[name] ?? false;
    if (typeof setting === 'boolean') return setting ? Infinity : 0;
    return Object.values(setting).flat().length;
  });
  return { faults: timeline?.faults.length ?? 0, occasions: counts.reduce((a, b) => a + b, 0) };
}

/** An idle fault misleads more than anything else, so this is tried even without time or budget. */
function* withoutFaults(found: Failure, replayer: Replayer): Work<Failure> {
  const { timeline, violation } = found;
  if (timeline === undefined || timeline.faults.length === 0) return found;
  const soonUs = needsTime(found) ? Infinity : 1000 * Math.ceil(violation.at / 1000 + 500);
  const durationUs = Math.min(timeline.durationUs, soonUs);
  const calm = { ...found, timeline: { faults: [], durationUs } };
  return (yield* replayer.fails(calm, { isRequired: true })) === null ? found : calm;
}
