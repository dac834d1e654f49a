/** Shrinks a timed run by its faults: fewer, earlier and shorter ones. It stays a timed run. */
import { EventKind, eventStem, FINAL_CHECK } from '../../engine/index.ts';
import type { Observer, Violation, World } from '../../engine/index.ts';
import { programOf } from '../../faults/index.ts';
import type { RunTimeline } from '../../search/index.ts';
import { variantOf, type Shrunk } from '../../search/shrink/index.ts';
import { runScenario } from '../../trace/index.ts';
import { needsTime, type Failure } from '../failure.ts';
import { Notes, prepareWith } from '../notes.ts';
import type { Replayer, Work } from './replay.ts';
import { earlyTails, simpler, type Moment } from './simpler-timelines.ts';

interface Run {
  readonly timeline: RunTimeline;
  readonly violation: Violation;
  /** It was noticed only because the run ended, as the violations of a history often are. */
  readonly isAtStop: boolean;
  /** Its events other than faults. */
  readonly moments: readonly Moment[];
}

/** With a fault removed, a run may reach the same violation up to this much later. */
const SLACK_US = 500_000;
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
  const { subject, seed, timeline: found } = failure;
  if (found === undefined) return null;
  const keepsDuration = needsTime(failure);
  // A `finally` that returns its complaint has no line to tell its checks apart. With less load it
  // may make another one, such as "too few orders", which correct programs would get too.
  const { invariant, witness, message } = failure.violation;
  const sameText = witness === undefined ? { like: message } : {};

  function* attempt(timeline: RunTimeline, moments: Moment[] = [], more = {}): Work<Run | null> {
    const isRequired = timeline === found;
    const how = { observer: momentsInto(moments), isRequired, isAnyLength: isRequired };
    const world = yield* replayer.fails({ ...failure, timeline }, { ...how, ...more });
    if (!world?.violation) return null;
    const { violation, readyAt } = world;
    const endUs = Math.ceil((violation.at - readyAt + SLACK_US) / 1000) * 1000;
    const ended = keepsDuration ? timeline : until(timeline, endUs);
    onFailing({ ...failure, timeline: ended }, world.counters.events);
    const isAtStop = !keepsDuration && violation.at - readyAt >= timeline.durationUs;
    return { timeline: ended, violation, isAtStop, moments };
  }

  let best = yield* attempt(found);
  if (best === null) return null;
  const calm: Moment[] = [];
  const faultFree = { ...best.timeline, faults: [] };
  if (found.faults.length > 0) best = (yield* attempt(faultFree, calm)) ?? best;
  // A late failure mostly needs only its last faults. At the start of a run, each try is cheap.
  const isLate = !keepsDuration && !onlyRemoves && best.moments.length > LONG_EVENTS;
  for (const tail of isLate ? earlyTails(best.timeline.faults, best.moments, calm, 2) : []) {
    const durationUs: number = best.timeline.durationUs - 1000 * Math.floor(tail.savedUs / 1000);
    if (durationUs > best.timeline.durationUs / 2) continue;
    const run: Run | null = yield* attempt({ faults: tail.faults, durationUs });
    if (run === null) continue;
    best = run;
    break;
  }
  /** The quiet time of `finally` follows the duration, so a shorter one only removes requests. */
  function* withLessLoad(run: Run): Work<Run> {
    if (invariant !== FINAL_CHECK && !run.isAtStop) return run;
    const { faults } = run.timeline;
    const endMs = Math.max(0, ...faults.map(({ atUs, forUs = 0 }) => (atUs + forUs) / 1000));
    for (let moreMs = 250; ; moreMs *= 2) {
      const durationUs = 1000 * Math.ceil(endMs + moreMs);
      if (durationUs >= run.timeline.durationUs) return run;
      const shorter = yield* attempt({ faults, durationUs }, [], run.isAtStop ? {} : sameText);
      if (shorter !== null) return shorter;
    }
  }
  if (best.timeline.faults.length > 0) best = yield* withLessLoad(best);
  /** Rejected candidates, which are generated again after each success. */
  const tried = new Set([JSON.stringify([])]);
  for (let isBetter = true; isBetter;) {
    isBetter = false;
    for (const faults of simpler(best.timeline.faults, best.moments, calm, onlyRemoves)) {
      const key = JSON.stringify(faults);
      if (tried.has(key)) continue;
      if (replayer.mustStop()) break;
      tried.add(key);
      const run: Run | null = yield* attempt({ ...best.timeline, faults });
      const isFewer: boolean = faults.length < best.timeline.faults.length;
      if (run === null) continue;
      if (!isFewer && !keepsDuration && run.moments.length > best.moments.length) continue;
      [best, isBetter] = [run, true];
      break;
    }
    if (isBetter) continue;
    // With less load, a fault that was needed may no longer be.
    const lighter: Run = yield* withLessLoad(best);
    [best, isBetter] = [lighter, lighter !== best];
    tried.clear();
  }
  const { timeline, violation } = best;
  const notes = new Notes();
  const watch = Object.assign(notes, { begin: (world: World) => notes.follow(world) });
  const { world } = runScenario(prepareWith(subject, seed, timeline), { observers: [watch] });
  // After the last fault of a liveness failure, time just passes.
  const last = keepsDuration ? notes.steps.findLastIndex(({ fault }) => fault) + 1 : Infinity;
  const steps = notes.steps.slice(0, last);
  const variant = variantOf(subject.prepare(seed).world);
  return {
    failure: { ...failure, timeline, violation, steps: notes.steps, atEnd: notes.isOver },
    shrunk: {
      steps: steps.map((step, i) => ({ ...step, label: notes.labels[i] ?? '', need: null })),
      violation: world.violation ?? violation,
      variant,
      foundIn: variant,
      isMinimal: !replayer.wasCutShort,
      before: failure.steps.length,
      replays: replayer.replays,
      events: replayer.work,
      passes: [],
    },
  };
}

function momentsInto(moments: Moment[]): Observer {
  return {
    afterEvent(world, { at, event }) {
      const { isStarting, readyAt } = world as World;
      if (event.kind === EventKind.fault || isStarting) return;
      const what = eventStem(world as World, event).replaceAll(/[\w-]+/g, programOf);
      moments.push({ atUs: at - readyAt, what });
    },
  };
}

function until({ faults, durationUs }: RunTimeline, endUs: number): RunTimeline {
  const shorter = Math.min(durationUs, endUs);
  return { faults: faults.filter(({ atUs }) => atUs < shorter), durationUs: shorter };
}
