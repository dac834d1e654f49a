/** Shrinks a timed run by its faults: fewer, earlier and shorter ones. It stays a timed run. */
import { NotSimulatedError, EventKind, eventStem, ModuleError } from '../../engine/index.ts';
import { FINAL_CHECK } from '../../engine/index.ts';
import type { Observer, Violation, World } from '../../engine/index.ts';
import { programOf } from '../../faults/index.ts';
import type { RunTimeline } from '../../search/index.ts';
import { isSameKind, variantOf, type Shrunk } from '../../shrink/index.ts';
import { runInSlices, runScenario } from '../../trace/index.ts';
import { needsTime, type Failure } from '../failure.ts';
import { Notes, prepareWith } from '../notes.ts';
import { simpler, type Moment } from './simpler-timelines.ts';

export interface TimelineShrink {
  /** The total number of events that candidates may perform. */
  readonly budget: number;
  readonly isOver: () => boolean;
}

interface Run {
  readonly timeline: RunTimeline;
  readonly violation: Violation;
  /** Its events other than faults. */
  readonly moments: readonly Moment[];
}

/** With a fault removed, a run may reach the same violation up to this much later. */
const SLACK_US = 500_000;

/** Yields between slices of runs. Null when the timeline does not lead to the violation. */
export function* shrinkTimeline(
  failure: Failure,
  found: RunTimeline,
  { budget, isOver }: TimelineShrink,
): Generator<void, { readonly failure: Failure; readonly shrunk: Shrunk } | null, unknown> {
  const { subject, seed } = failure;
  // Any liveness check fails if the run is short enough, so the duration must stay.
  const keepsDuration = needsTime(failure);
  let [replays, events] = [0, 0];
  const isSpent = () => replays > 1 && (events >= budget || isOver());

  function* attempt(
    timeline: RunTimeline,
    moments: Moment[] = [],
  ): Generator<void, Run | null, unknown> {
    replays++;
    const options = { observers: [momentsInto(moments)], interrupted: isSpent };
    const slices = runInSlices(prepareWith(subject, seed, timeline), options, 512);
    for (;;) {
      const { done, value } = slices.next();
      yield;
      if (done !== true) continue;
      events += value.events;
      const { violation } = value;
      if (violation === null || !isSameKind(violation, failure.violation)) return null;
      const endUs = Math.ceil((violation.at - value.world.readyAt + SLACK_US) / 1000) * 1000;
      return { timeline: keepsDuration ? timeline : until(timeline, endUs), violation, moments };
    }
  }

  let best = yield* attempt(found);
  if (best === null) return null;
  const calm: Moment[] = [];
  const faultFree = { ...best.timeline, faults: [] };
  if (found.faults.length > 0) best = (yield* unlessRefused(attempt(faultFree, calm))) ?? best;
  /** The quiet time of `finally` follows the duration, so a shorter one only removes requests. */
  function* withLessLoad(run: Run): Generator<void, Run, unknown> {
    if (failure.violation.invariant !== FINAL_CHECK) return run;
    const { faults } = run.timeline;
    const endMs = Math.max(0, ...faults.map(({ atUs, forUs = 0 }) => (atUs + forUs) / 1000));
    for (let moreMs = 250; !isSpent(); moreMs *= 2) {
      const durationUs = 1000 * Math.ceil(endMs + moreMs);
      if (durationUs >= run.timeline.durationUs) break;
      const shorter = yield* unlessRefused(attempt({ faults, durationUs }));
      if (shorter !== null) return shorter;
    }
    return run;
  }
  if (best.timeline.faults.length > 0) best = yield* withLessLoad(best);
  /** Rejected candidates, which are generated again after each success. */
  const tried = new Set([JSON.stringify([])]);
  for (let isBetter = true; isBetter && !isSpent();) {
    isBetter = false;
    for (const faults of simpler(best.timeline.faults, best.moments, calm)) {
      if (tried.size === tried.add(JSON.stringify(faults)).size) continue;
      if (isSpent()) break;
      const run: Run | null = yield* unlessRefused(attempt({ ...best.timeline, faults }));
      const isFewer: boolean = faults.length < best.timeline.faults.length;
      if (run === null || !(isFewer || keepsDuration || lengthOf(run) <= lengthOf(best))) continue;
      [best, isBetter] = [run, true];
      break;
    }
  }
  const { timeline, violation } = yield* withLessLoad(best);
  const notes = new Notes();
  const watch = { begin: (world: World) => notes.follow(world), ...observerOf(notes) };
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
      isMinimal: !isSpent(),
      before: failure.steps.length,
      replays,
      events,
      passes: [],
    },
  };
}

function lengthOf({ moments }: Run): number {
  return moments.length;
}

/** A rule may throw on a candidate even though it did not in the original run. */
function* unlessRefused(attempt: Generator<void, Run | null, unknown>) {
  try {
    return yield* attempt;
  } catch (error) {
    if (error instanceof ModuleError || error instanceof NotSimulatedError) return null;
    throw error;
  }
}

function observerOf(notes: Notes): Observer {
  return { beforeEvent: (event) => notes.beforeEvent(event), afterEvent: () => notes.afterEvent() };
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
