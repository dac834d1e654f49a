/** Plays a run, for a property, a shrink, a save and the check of a fix, in any thread alike. */
import { assert, drain, endSearchFaults, expireLeases, timed } from '../engine/index.ts';
import { UnderSearch, World, type Observer, type Strategy, type Work } from '../engine/index.ts';
import { playCheck } from '../progress/index.ts';
import { LONGEST_TEXT, type Prepared } from '../scenario/index.ts';
import { StepNotes } from '../search/index.ts';
import { packageVersion } from '../support/package/index.ts';
import { everyone, followAsPlayed, joinParts, readTrace, Recorder } from '../trace/index.ts';
import { findOldest, findSimilar, followSteps, wantedOf, type Step } from '../trace/index.ts';
import { runInSlices, type About, type RunObserver, type Trace } from '../trace/index.ts';
import type { Subject } from '../load/run/index.ts';
import { prepareRun } from './candidate.ts';
import { needsTime, type Failure, type Run } from './run.ts';
import { variantWorld } from './variants.ts';

export interface Playing {
  readonly observers?: readonly RunObserver[];
  /** Gets the parts of the run's trace. */
  readonly sink?: (part: Uint8Array) => void;
  /** Polled in real time. True ends the run early. */
  readonly interrupted?: () => boolean;
  /** Like `interrupted`, but asked after fixed numbers of events, so it may decide a result. */
  readonly stopsAt?: (world: World) => boolean;
  readonly adapt?: (prepared: Prepared) => Prepared;
  /** Fires each timer of a lease that is due before a step. Removing a step must not prolong it. */
  readonly endsLeases?: boolean;
}

const SLICE_EVENTS = 128;

/** Returns the world at the end of the run. */
export function* play(run: Run, how: Playing = {}): Work<World> {
  if (isOfSteps(run)) {
    const world = playSteps(run, how);
    yield;
    return world;
  }
  const { observers = [], sink, interrupted, stopsAt } = how;
  const prepared = preparedFor(run, how);
  let isPause = false as boolean;
  const options = {
    observers,
    onPause: (): void => void (isPause = true),
    ...(interrupted && { interrupted }),
    ...(sink && { record: { about: aboutOf(run.subject), sink } }),
  };
  const sliceEvents = (interrupted ?? stopsAt) ? SLICE_EVENTS : Infinity;
  for (const slices = runInSlices(prepared, options, sliceEvents); ; isPause = false) {
    const slice = slices.next();
    yield;
    if (slice.done === true) return slice.value.world;
    if (!isPause && stopsAt?.(slice.value) === true) return slice.value;
  }
}

function isOfSteps({ timeline, steps }: Run): boolean {
  return timeline === undefined && steps !== undefined;
}

function playSteps(run: Run, how: Playing): World {
  const { subject, steps = [], check, violation } = run;
  const { observers = [], sink } = how;
  const recorder = sink && new Recorder(aboutOf(subject), { ...timed, name: 'shrunk' }, sink);
  const watching = recorder ? [...observers, recorder] : observers;
  const observer = watching.length === 0 ? null : everyone(watching);
  const world = firstWorld(run, how, recorder?.strategy ?? timed, observer);
  recorder?.begin(world);
  for (const one of observers) one.begin?.(world);
  if (how.endsLeases === true) followWithLeases(world, steps);
  else followAsPlayed(world, steps);
  if (world.violation === null && check) playCheck(world, check);
  if (world.violation === null && violation) {
    // The faults may have ended, and a deadline may have passed, after the last event.
    if (check === undefined && needsTime({ ...run, violation })) endSearchFaults(world);
    world.now = Math.max(world.now, violation.at);
    world.finish(true);
  }
  recorder?.finish(world.violation === null ? 'time' : 'violation');
  return world;
}

function firstWorld(run: Run, how: Playing, strategy: Strategy, observer: Observer | null): World {
  const { subject, seed, variant, violation = null, isPunctual } = run;
  if (variant !== undefined) {
    const world = variantWorld(subject, variant, seed, violation, observer, isPunctual);
    assert(world !== null, 'the variant of a run exists');
    return world;
  }
  const world = new World(preparedFor(run, how).world, strategy, observer);
  world.director = new UnderSearch(world.director);
  return world;
}

function preparedFor(run: Run, { adapt = (one) => one }: Playing): Prepared {
  return adapt(prepareRun(run));
}

function followWithLeases(world: World, steps: readonly Step[]): void {
  for (const step of steps) {
    const wanted = step.fault === undefined ? wantedOf(world, step.identity) : null;
    const event = wanted && (findOldest(world, wanted, step.nth) ?? findSimilar(world, step));
    if (event !== null) expireLeases(world, event);
    followSteps(world, [step]);
  }
}

export function playNow(run: Run, how?: Playing): World {
  return drain(play(run, how));
}

/** Plays the run, and names its events. */
export function* playNoting(
  run: Run,
  how: Playing = {},
  notes = new StepNotes(),
): Work<{ readonly world: World; readonly failure: Failure | null }> {
  const world = yield* play(run, { ...how, observers: [notes, ...(how.observers ?? [])] });
  const { violation } = world;
  const { steps, isOver: atEnd } = notes;
  return { world, failure: violation && { ...run, violation, steps, atEnd } };
}

/** The contents of a run's files. */
export interface Recording {
  /** The scenario. It has the steps as its `schedule` if a schedule can express them. */
  readonly text: string;
  readonly hasSchedule: boolean;
  readonly bytes: Uint8Array;
  readonly trace: Trace;
}

/** Plays the run, and records its trace. Null if that could not be read again. */
export function recordingOf(run: Omit<Run, 'timeline' | 'variant'>): Recording | null {
  const { text } = run.subject;
  if (text.length > LONGEST_TEXT) return null;
  const parts: Uint8Array[] = [];
  playNow(run, { sink: (part) => void parts.push(part) });
  const bytes = joinParts(parts);
  const { trace } = readTrace(bytes);
  return trace && { text, hasSchedule: !isOfSteps(run), bytes, trace };
}

/** Records the run that a scenario has for this seed. */
export function recordWholeRun(subject: Subject, seed: string): Recording | null {
  return recordingOf({ subject, seed });
}

/** What the header of a trace says about its scenario. */
function aboutOf({ file, text, scenario }: Subject): About {
  return { engine: packageVersion(), file, text, mutants: scenario.mutants };
}
