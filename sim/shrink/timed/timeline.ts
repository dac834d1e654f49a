/** Shrinks a timed run by its faults: fewer, earlier and shorter ones. It stays a timed run. */
import {
  drain,
  EventKind,
  eventStem,
  FINAL_CHECK,
  type AnyMessage,
  type Observer,
  type PendingEvent,
  type Violation,
  type Work,
  type World,
} from '../../engine/index.ts';
import {
  endOfFaults,
  endsAtHarm,
  HARM_US,
  needsTime,
  Notes,
  playNoting,
  type Failure,
} from '../../play/index.ts';
import { programOf } from '../../faults/index.ts';
import { searchedModelOf } from '../../scenario/index.ts';
import type { RunTimeline } from '../../search/index.ts';
import { variantOf, type Shrunk } from '../steps/index.ts';
import { CHEAP_SHRINK, FEW_FAULTS } from '../allowance.ts';
import { until } from './cut.ts';
import { Patience } from '../loop/index.ts';
import { SLACK_US, type Attempt, type Replayer } from './replayer.ts';
import { earlyTails, simpler, weightOf, type Faults, type Moment } from './simpler-timelines.ts';

interface Run {
  readonly timeline: RunTimeline;
  readonly violation: Violation;
  /** It was noticed only because the run ended, as the violations of a history often are. */
  readonly isAtStop: boolean;
  /** Its events other than faults. */
  readonly moments: readonly Moment[];
}

/** The tries in a row that may move or shorten a fault without a gain, however costly they are. */
const MAX_FAILED_MOVES = 4;
/** A move counts as a gain if it leaves at most this share of the events. */
const GAIN = 0.85;
/** A shorter run is cheap to shrink as it is. */
const LONG_EVENTS = 100;

/** A failure with a timeline, and its run as steps. */
export interface Timed {
  readonly failure: Failure;
  readonly shrunk: Shrunk;
}

/** Null when the failure has no timeline, or when that does not lead to the violation. */
export function* shrinkTimeline(
  failure: Failure,
  replayer: Replayer,
  onFailing: (failure: Failure, events: number) => void,
  onlyRemoves: boolean,
): Work<Timed | null> {
  const { timeline: found } = failure;
  if (found === undefined) return null;
  const keepsDuration = needsTime(failure);
  const hasShortWait = failure.shortWaitUs !== undefined;
  const drawn = hasShortWait ? found.faults : undefined;
  const { invariant } = failure.violation;
  const model = searchedModelOf(failure.subject.scenario) ?? {};

  function* attempt(
    timeline: RunTimeline,
    moments: Moment[] = [],
    more: Attempt = {},
  ): Work<Run | null> {
    const isRequired = timeline === found;
    const how = {
      observer: momentsInto(moments, hasShortWait),
      isRequired,
      isAnyLength: isRequired,
    };
    const world = yield* replayer.fails({ ...failure, timeline }, { ...how, ...more });
    if (!world?.violation) return null;
    const { violation, readyAt } = world;
    const ended = keepsDuration ? timeline : until(timeline, violation.at - readyAt + SLACK_US);
    // A history's violation may be noticed long after its time. Only a run shows that it stays.
    if (ended.durationUs < Math.min(timeline.durationUs, world.now - readyAt)) {
      const shorter = yield* attempt(ended, [], { isRequired, isAnyLength: isRequired });
      return shorter ?? { timeline, violation, isAtStop: true, moments };
    }
    onFailing({ ...failure, timeline: ended }, world.counters.events);
    const isAtStop = !keepsDuration && world.now - readyAt >= timeline.durationUs;
    return { timeline: ended, violation, isAtStop, moments };
  }

  /** A run that ends at its harm lasts as long after its last fault as it did before. */
  function withFaults(timeline: RunTimeline, faults: Faults): RunTimeline {
    if (!endsAtHarm(failure) || faults.length === 0) return { ...timeline, faults };
    const afterUs = Math.max(HARM_US, timeline.durationUs - endOfFaults(timeline.faults));
    return until({ ...timeline, faults }, endOfFaults(faults) + afterUs);
  }

  let best = yield* attempt(found);
  if (best === null) return replayer.interrupted() ? withSteps(failure, replayer) : null;
  const calm: Moment[] = [];
  const faultFree = { ...best.timeline, faults: [] };
  if (found.faults.length > 0) best = (yield* attempt(faultFree, calm)) ?? best;
  const patience = new Patience(replayer, MAX_FAILED_MOVES);
  // A late failure mostly needs only its last faults. At the start of a run, each try is cheap.
  const mayEndSooner = !keepsDuration || endsAtHarm(failure);
  const isLate = mayEndSooner && !onlyRemoves && best.moments.length > LONG_EVENTS;
  for (const tail of isLate ? earlyTails(best.timeline.faults, best.moments, calm, 2) : []) {
    const durationUs: number = best.timeline.durationUs - 1000 * Math.floor(tail.savedUs / 1000);
    if (durationUs > best.timeline.durationUs / 2) continue;
    if (replayer.givesUp(patience)) break;
    const run: Run | null = yield* attempt({ faults: tail.faults, durationUs });
    if (run === null) continue;
    best = run;
    break;
  }
  /** The quiet time of `finally` follows the duration, so a shorter one only removes requests. */
  function* withLessLoad(run: Run): Work<Run> {
    if (invariant !== FINAL_CHECK && !run.isAtStop) return run;
    const { faults } = run.timeline;
    for (let moreMs = 250; ; moreMs *= 2) {
      const durationUs = endOfFaults(faults) + 1000 * moreMs;
      if (durationUs >= run.timeline.durationUs) return run;
      const shorter = yield* attempt({ faults, durationUs });
      if (shorter !== null) return shorter;
    }
  }
  if (best.timeline.faults.length > 0) best = yield* withLessLoad(best);
  /** Rejected candidates, which are generated again after each success. */
  const tried = new Set([JSON.stringify([])]);
  patience.renew();
  for (let isBetter = true; isBetter;) {
    isBetter = false;
    const current: RunTimeline = best.timeline;
    const { moments }: Run = best;
    const keyOf = (faults: Faults): string =>
      hasShortWait ? roughKeyOf(faults, current.faults) : JSON.stringify(faults);
    const candidates = simpler(current.faults, moments, calm, { onlyRemoves, model, drawn });
    const probe = (faults: Faults) => attempt(withFaults(current, faults));
    // Threads would play a candidate ahead of time although it has been tried.
    const untried = function* (all: Iterable<Faults>): Generator<Faults> {
      for (const faults of all) if (!tried.has(keyOf(faults))) yield faults;
    };
    const own = new Set(current.faults);
    const hasMany = hasShortWait && current.faults.length > FEW_FAULTS;
    for (const [faults, trying] of replayer.queued(untried(candidates), probe)) {
      if (tried.has(keyOf(faults))) continue;
      if (replayer.mustStop()) break;
      // Every removal is tried, because the report says that each fault is needed.
      const isRemoval = faults.every((one) => own.has(one));
      const isFewer = weightOf(faults) < weightOf(current.faults);
      if (!isRemoval && hasMany && replayer.work > CHEAP_SHRINK) {
        replayer.onTangled?.(replayer.work);
        yield;
      }
      if (!isRemoval && replayer.givesUp(patience, isFewer)) continue;
      tried.add(keyOf(faults));
      const run: Run | null = yield* isRemoval ? patience.apartFrom(trying()) : trying();
      if (run === null) continue;
      if (!isFewer && !keepsDuration && run.moments.length > best.moments.length) continue;
      if (isFewer || run.moments.length < GAIN * best.moments.length) patience.renew();
      best = run;
      isBetter = true;
      break;
    }
    if (isBetter) continue;
    // With less load, a fault that was needed may no longer be.
    const lighter: Run = yield* withLessLoad(best);
    [best, isBetter] = [lighter, lighter !== best];
    tried.clear();
  }
  return withSteps({ ...failure, timeline: best.timeline, violation: best.violation }, replayer);
}

/** A move that has failed is not worth another wait just because a fault has become shorter. */
function roughKeyOf(faults: Faults, current: Faults): string {
  const isMove = faults.some(({ atUs }) => current.every((one) => one.atUs !== atUs));
  return JSON.stringify(isMove ? faults.map(({ atUs, fault }) => [atUs, fault]) : faults);
}

/** Plays the failure's timeline once more, to name its events. */
export function withSteps(failure: Failure, tries: Tries): Timed {
  const notes = new Notes();
  const { failure: again } = drain(playNoting(failure, {}, notes));
  const played = again ?? { ...failure, steps: notes.steps, atEnd: notes.isOver };
  const shrunk = asShrunk(played, tries, notes.labels);
  // After the last fault of a liveness failure, time just passes.
  const last = needsTime(failure) ? notes.steps.findLastIndex(({ fault }) => fault) + 1 : Infinity;
  return { failure: played, shrunk: { ...shrunk, steps: shrunk.steps.slice(0, last) } };
}

type Tries = Pick<Replayer, 'replays' | 'work' | 'wasCutShort'>;

export const NO_TRIES: Tries = { replays: 0, work: 0, wasCutShort: true };

/** The failure's run as it is, in the form of a result. */
export function asShrunk(failure: Failure, tries: Tries, labels: readonly string[] = []): Shrunk {
  const { subject, seed, steps, violation } = failure;
  const variant = variantOf(subject.prepare(seed).world);
  return {
    steps: steps.map((step, i) => ({ ...step, label: labels[i] ?? step.identity, need: null })),
    violation,
    variant,
    foundIn: variant,
    isMinimal: !tries.wasCutShort,
    before: steps.length,
    replays: tries.replays,
    events: tries.work,
    passes: [],
  };
}

/**
 * Programs that never rest repeat a round whose replies and timers look alike. `namesRequests` adds
 * the node's last request to each, so that a fault can move to the same step of an early round.
 */
function momentsInto(moments: Moment[], namesRequests: boolean): Observer {
  const requests = new Map<number, string>();
  return {
    afterEvent(world, { at, event }) {
      const { isStarting, readyAt } = world as World;
      if (event.kind === EventKind.fault || isStarting) return;
      const what = eventStem(world as World, event).replaceAll(/[\w-]+/g, programOf);
      if (namesRequests && isRequest(event)) requests.set(event.actor, what).set(event.from, what);
      moments.push({ atUs: at - readyAt, what: what + (requests.get(event.actor) ?? '') });
    },
  };
}

function isRequest({ kind, payload }: PendingEvent): boolean {
  return kind === EventKind.message && (payload as AnyMessage).stream?.up === true;
}
