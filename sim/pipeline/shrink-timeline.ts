/** Shrinks a timed run by its faults: fewer, earlier and shorter ones. It stays a timed run. */
import { EndlessError, EventKind, eventStem, ModuleError } from '../engine/index.ts';
import type { Observer, Violation, World } from '../engine/index.ts';
import { programOf, type TimedFault } from '../faults/index.ts';
import type { RunTimeline } from '../search/index.ts';
import { fewer, isSameKind, variantOf, type Shrunk } from '../shrink/index.ts';
import { runInSlices, runScenario } from '../trace/index.ts';
import { needsTime, type Failure } from './failure.ts';
import { Notes, prepareWith } from './notes.ts';

export interface TimelineShrink {
  /** Events that all candidates together may perform. */
  readonly budget: number;
  readonly isOver: () => boolean;
}

interface Run {
  readonly timeline: RunTimeline;
  readonly violation: Violation;
  /** Its events other than faults. */
  readonly moments: readonly Moment[];
}

interface Moment {
  readonly atUs: number;
  readonly what: string;
}

/** Without one of its faults, a run may come to the same violation this much later. */
const SLACK_US = 500_000;
/** Whether a fault does harm depends on what is in flight, so several early times are tried. */
const EARLY_US = [0, 50, 100, 200, 400, 800, 1600].map((ms) => ms * 1000);
/** A fault is also tried next to this many of the first events, and of those like its own. */
const NEIGHBOURS = 12;

/** Yields between slices of runs. Null when the timeline does not lead to the violation. */
export function* shrinkTimeline(
  failure: Failure,
  found: RunTimeline,
  { budget, isOver }: TimelineShrink,
): Generator<void, { readonly failure: Failure; readonly shrunk: Shrunk } | null, unknown> {
  const { subject, seed } = failure;
  // What must come true in the end would fail in any run that is short enough.
  const keepsDuration = needsTime(failure);
  let [replays, events] = [0, 0];
  const isSpent = () => replays > 1 && (events >= budget || isOver());

  function* attempt(timeline: RunTimeline): Generator<void, Run | null, unknown> {
    replays++;
    const moments: Moment[] = [];
    const options = { observers: [momentsInto(moments)], interrupted: isSpent };
    const slices = runInSlices(prepareWith(subject, seed, timeline), options, 512);
    for (;;) {
      const { done, value } = slices.next();
      yield;
      if (done !== true) continue;
      events += value.events;
      const { violation } = value;
      if (violation === null || !isSameKind(violation, failure.violation)) return null;
      const endUs = Math.ceil((violation.at + SLACK_US) / 1000) * 1000;
      return { timeline: keepsDuration ? timeline : until(timeline, endUs), violation, moments };
    }
  }

  let best = yield* attempt(found);
  if (best === null) return null;
  for (let isBetter = true; isBetter && !isSpent();) {
    isBetter = false;
    for (const faults of simpler(best)) {
      if (isSpent()) break;
      const run: Run | null = yield* unlessRefused(attempt({ ...best.timeline, faults }));
      const isFewer: boolean = faults.length < best.timeline.faults.length;
      if (run === null || !(isFewer || keepsDuration || lengthOf(run) <= lengthOf(best))) continue;
      [best, isBetter] = [run, true];
      break;
    }
  }
  const { timeline, violation } = best;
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

/** A rule may throw on a candidate although it did not in the run that was found. */
function* unlessRefused(attempt: Generator<void, Run | null, unknown>) {
  try {
    return yield* attempt;
  } catch (error) {
    if (error instanceof ModuleError || error instanceof EndlessError) return null;
    throw error;
  }
}

function observerOf(notes: Notes): Observer {
  return { beforeEvent: (event) => notes.beforeEvent(event), afterEvent: () => notes.afterEvent() };
}

function momentsInto(moments: Moment[]): Observer {
  return {
    afterEvent(world, { at, event }) {
      if (event.kind === EventKind.fault) return;
      const what = eventStem(world as World, event).replaceAll(/[\w-]+/g, programOf);
      moments.push({ atUs: at, what });
    },
  };
}

function until({ faults, durationUs }: RunTimeline, endUs: number): RunTimeline {
  const shorter = Math.min(durationUs, endUs);
  return { faults: faults.filter(({ atUs }) => atUs < shorter), durationUs: shorter };
}

/** Simpler timelines, the boldest first. */
function* simpler({ timeline: { faults }, moments }: Run): Generator<readonly TimedFault[]> {
  yield* fewer(faults);
  for (const [i, { atUs }] of faults.entries()) {
    const afterUs = faults[i - 1]?.atUs ?? -1;
    for (const toUs of earlierTimes(atUs, afterUs, moments)) {
      yield faults.map((one, k) => (k < i ? one : { ...one, atUs: one.atUs - atUs + toUs }));
    }
  }
  for (const [i, fault] of faults.entries()) {
    const { atUs, forUs = 0 } = fault;
    const halfUs = Math.ceil(forUs / 2000) * 1000;
    for (const shorterUs of new Set([1000, halfUs, Math.floor(forUs * 0.00075) * 1000])) {
      if (shorterUs <= 0 || shorterUs >= forUs) continue;
      const shorter = faults.with(i, { ...fault, forUs: shorterUs });
      // What comes after its end moves up with it.
      const moved = (one: TimedFault) => ({ ...one, atUs: one.atUs - forUs + shorterUs });
      const isAfter = (one: TimedFault) => one.atUs >= atUs + forUs;
      if (faults.some(isAfter)) yield shorter.map((one) => (isAfter(one) ? moved(one) : one));
      yield shorter;
    }
  }
}

/** Times in (`afterUs`, `atUs`) for a fault, ascending. */
function earlierTimes(atUs: number, afterUs: number, moments: readonly Moment[]): number[] {
  const earlier = moments.filter((moment) => moment.atUs > afterUs && moment.atUs < atUs);
  const previous = earlier.at(-1);
  const next = moments.find((moment) => moment.atUs >= atUs);
  const like = (one?: Moment) => earlier.filter(({ what }) => what === one?.what);
  const times = [
    ...EARLY_US.map((us) => Math.max(0, afterUs + 1) + us),
    ...earlier.slice(0, NEIGHBOURS).map((moment) => moment.atUs + 1),
    ...like(previous)
      .slice(0, NEIGHBOURS / 3)
      .map((moment) => moment.atUs + 1),
    ...like(next)
      .slice(0, NEIGHBOURS / 3)
      .map((moment) => moment.atUs - 1),
    Math.floor((afterUs + atUs) / 2000) * 1000,
  ];
  // Moving by less than a millisecond makes no report shorter.
  const useful = times.filter((us) => us > afterUs && us <= atUs - 1000);
  return [...new Set(useful)].toSorted((a, b) => a - b);
}
