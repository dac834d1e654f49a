/** The order in which a timed run loses its faults, requests, calls and machine behaviours. */
import { behaviourNames, nodeKindOf } from '../../scenario/index.ts';
import { needsTime, type Failure } from '../../play/index.ts';
import type { Work } from '../../engine/index.ts';
import { searchAgain } from './again.ts';
import { UNLIMITED } from '../allowance.ts';
import { shrinkCalls } from './calls.ts';
import { cutAtViolation } from './cut.ts';
import { shrinkMachine } from './machine.ts';
import { Replayer, unlimitedReplayer, type TimedLimits } from './replayer.ts';
import { shrinkRemovable } from './removable.ts';
import { shrinkRequests } from './requests.ts';
import { confirm, isLongEnough, shortWaits } from './short-wait.ts';
import { shrinkTimeline, type Timed } from './timeline.ts';
import { Rota, type Pass } from '../loop/index.ts';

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

/** The state of one timed shrink. */
class TimedSession extends Replayer {
  readonly found: Failure;
  readonly effort: Effort;
  /** The run that the next pass gets. */
  run: Failure;
  /** The last run that `faults` has played and accepted. */
  best: Timed | null = null;
  /** The last failing run that is not longer than the one found. */
  fallback: Failure;
  /** The number of faults that the run had when its calls were shrunk. */
  faultsOfCalls: number | undefined;
  /** A client whose planned requests were all removed has one event, in which it does nothing. */
  idleEvents = 0;
  /** The run ends sooner than the one that was found. */
  isCut = false;
  /** Its only fault is not worth moving again. */
  isPlaced = false;
  /** The subject before `SETTLING`. What those passes write into it belongs to its seed. */
  unsettled: Failure['subject'];

  constructor(found: Failure, limits: TimedLimits, effort: Effort) {
    super(limits);
    this.found = found;
    this.effort = effort;
    this.run = found;
    this.fallback = found;
    this.unsettled = found.subject;
  }

  get length(): number {
    return this.run.steps.length;
  }

  get hasShortWait(): boolean {
    return this.found.shortWaitUs !== undefined;
  }
}

type TimedPass = Pass<TimedSession>;

/** Each of these passes keeps to the budget by itself, and may have runs that the report needs. */
function pass(
  name: string,
  simplify: (run: Failure, session: TimedSession) => Work<Failure>,
  when: (session: TimedSession) => boolean = () => true,
): TimedPass {
  function* run(session: TimedSession): Work<void> {
    session.run = yield* simplify(session.run, session);
  }
  return { name, run, when, isRequired: true };
}

const hasWholeWait = ({ hasShortWait }: TimedSession): boolean => !hasShortWait;
const isChanged = ({ run, best }: TimedSession): boolean => run !== best?.failure;

const faults = pass('faults', fewerFaults, isChanged);
const requests = pass('requests', fewerRequests);

const FIRST: readonly TimedPass[] = [
  pass('cut', cut),
  pass('calm', calm, hasWholeWait),
  // With a short wait, earlier faults make each try cheap, so the machine is left to `SETTLING`.
  pass('machine', milderMachine, hasWholeWait),
  // Requests go before faults, because requests are what makes a run long.
  requests,
  // A cheap run keeps its calls for now, since a fault can move only to where there is one.
  pass('calls', shrinkCalls, ({ isCostly }) => isCostly),
  faults,
];

/** Fewer faults may allow less of everything else, and that fewer faults. */
const SETTLING: readonly TimedPass[] = [
  pass('calls', shrinkCalls, mayLoseCalls),
  pass('removable requests', shrinkRemovable),
  pass('occasions', fewerOccasions),
  pass('faults', (run, session) => fewerFaults(run, session, session.isPlaced), isChanged),
];

const OTHER_SEED: readonly TimedPass[] = [
  pass('seeds', otherSeed, ({ effort }) => !effort.onlyRemoves),
  faults,
];

/**
 * Most faults suppress events, so the way to a short run often leads through longer ones. Only if
 * it also ends in one is length made a condition.
 */
const NO_LONGER: readonly TimedPass[] = [
  pass('machine', (_, session) => shrinkMachine(session.fallback, session, false)),
  requests,
  faults,
];

/** `shrunk` is null if the failure has no timeline that reproduces it. */
export function* shrinkTimed(found: Failure, limits: TimedLimits, effort: Effort): Work<Result> {
  const waits = yield* shortWaits(found, new Replayer(limits));
  const start = waits.length === 0 ? found : yield* withoutFaults(found, new Replayer(limits));
  for (const shortWaitUs of waits) {
    const hasty = new TimedSession({ ...start, shortWaitUs }, limits, effort);
    if (!(yield* isLongEnough(hasty.found, hasty))) continue;
    const result = yield* inPasses(hasty);
    // Only the whole run can show that Linux does not have the failure.
    if (result.shrunk === null || result.failure.hasRare === true) break;
    const confirmed = yield* confirm(result, withoutLimits(effort), new Replayer(limits));
    if (confirmed !== null) return confirmed;
  }
  return yield* inPasses(new TimedSession(start, limits, effort));
}

/** For the runs that a report needs, even if the time is over. */
function withoutLimits({ signal }: Effort): Replayer {
  return unlimitedReplayer(() => signal?.aborted === true);
}

function* inPasses(session: TimedSession): Work<Result> {
  const rota = new Rota(session);
  function* beginWith(passes: readonly TimedPass[]): Work<Timed | null> {
    const { best } = session;
    yield* rota.perform(passes);
    if (session.best === best) return best;
    session.unsettled = session.run.subject;
    yield* rota.perform(SETTLING);
    return session.best;
  }
  const first = yield* beginWith(FIRST);
  if (first === null) return { failure: session.run, shrunk: null };
  const unlimited = (yield* beginWith(OTHER_SEED)) ?? first;
  const { before } = session.effort;
  if (unlimited.shrunk.steps.length <= before + session.idleEvents || session.interrupted())
    return resultOf(unlimited, session);
  session.longest = before;
  const capped = (yield* beginWith(NO_LONGER)) ?? unlimited;
  const [least, kept] = [adversityOf(unlimited.failure), adversityOf(capped.failure)];
  const hasLongerWithLess = least.faults < kept.faults || least.occasions < kept.occasions;
  return { ...resultOf(capped, session), ...(hasLongerWithLess && { hasLongerWithLess }) };
}

function resultOf({ failure, shrunk }: Timed, session: TimedSession): Timed {
  const { replays, work, wasCutShort, canGoFurther, horizonUs, effort, found } = session;
  const isRough =
    session.hasGivenUp || (horizonUs !== undefined && found.subject.scenario.quiet !== undefined);
  return {
    failure,
    shrunk: {
      ...shrunk,
      before: effort.before,
      replays,
      events: work,
      isMinimal: !wasCutShort,
      ...(isRough && { isRough }),
      ...(canGoFurther && { canGoFurther }),
    },
  };
}

function* cut(run: Failure, session: TimedSession): Work<Failure> {
  const shorter = yield* cutAtViolation(run, session);
  session.isCut = shorter !== run;
  return shorter;
}

function* calm(run: Failure, session: TimedSession): Work<Failure> {
  return yield* withoutFaults(run, session.interrupted() ? withoutLimits(session.effort) : session);
}

function* milderMachine(run: Failure, session: TimedSession): Work<Failure> {
  const { found } = session;
  const mild = yield* shrinkMachine(run, session, found.timeline === undefined);
  if (mild.hasRare !== true || !session.isCut) return mild;
  // On Linux the run may fail later, and whether it fails there is a part of the verdict.
  const whole = yield* shrinkMachine(found, session, false);
  return whole !== found && whole.hasRare !== true ? whole : mild;
}

function* fewerRequests(run: Failure, session: TimedSession): Work<Failure> {
  const planned = yield* shrinkRequests(run, session);
  if (planned !== run) session.idleEvents = planned.subject.scenario.workload?.clients ?? 0;
  return planned;
}

/** The calls of a costly run were shrunk at the start, and only fewer faults can free more. */
function mayLoseCalls({ isCostly, run, found, faultsOfCalls }: TimedSession): boolean {
  return !isCostly || run.seed !== found.seed || run.timeline?.faults.length !== faultsOfCalls;
}

/** A run that does not fail with its timeline is dropped for the best one. */
function* fewerFaults(run: Failure, session: TimedSession, isPlaced = false): Work<Failure> {
  const { best, effort } = session;
  session.faultsOfCalls ??= run.timeline?.faults.length;
  const onFailing = (failure: Failure, events: number): void => {
    if (events <= effort.before) session.fallback = failure;
  };
  const onlyRemoves = effort.onlyRemoves || isPlaced;
  session.best = (yield* shrinkTimeline(run, session, onFailing, onlyRemoves)) ?? best;
  return session.best?.failure ?? run;
}

function* fewerOccasions(run: Failure, session: TimedSession): Work<Failure> {
  const { hasShortWait, allowance, best } = session;
  // Each try pays for a wait, and a milder machine rarely lets a single fault move further.
  const hasOneFault = run === best?.failure && run.timeline?.faults.length === 1;
  session.isPlaced = hasShortWait && hasOneFault && allowance !== UNLIMITED;
  return yield* shrinkMachine(run, session, true);
}

function* otherSeed(run: Failure, session: TimedSession): Work<Failure> {
  const unsettled = { ...run, subject: session.unsettled };
  return (yield* searchAgain(unsettled, session.effort.before, session)) ?? run;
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
