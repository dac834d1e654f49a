/** Plays a run, for a shrink, a save and the check of a fix. Any thread gets the same result. */
import { drain, endSearchFaults, timed, UnderSearch, World, type Work } from '../engine/index.ts';
import { playCheck } from '../progress/index.ts';
import { LONGEST_TEXT, type Prepared } from '../scenario/index.ts';
import { StepNotes } from '../search/index.ts';
import { packageVersion } from '../support/package/index.ts';
import { everyone, followAsPlayed, joinParts, readTrace, Recorder } from '../trace/index.ts';
import { runInSlices, type About, type RunObserver, type Trace } from '../trace/index.ts';
import type { Subject } from '../load/run/index.ts';
import { prepareRun } from './candidate.ts';
import { needsTime, type Failure, type Run } from './run.ts';

export interface Playing {
  readonly observers?: readonly RunObserver[];
  /** Gets the parts of the run's trace. */
  readonly sink?: (part: Uint8Array) => void;
  /** Polled in real time. True ends the run early. */
  readonly interrupted?: () => boolean;
  /** Like `interrupted`, but asked after fixed numbers of events, so it may decide a result. */
  readonly stopsAt?: (world: World) => boolean;
  readonly adapt?: (prepared: Prepared) => Prepared;
}

const SLICE_EVENTS = 128;

/** Returns the world at the end of the run. */
export function* play(run: Run, how: Playing = {}): Work<World> {
  const { observers = [], sink, interrupted, stopsAt, adapt = (one) => one } = how;
  const prepared = adapt(prepareRun(run));
  if (isOfSteps(run)) {
    const world = playSteps(run, prepared, how);
    yield;
    return world;
  }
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

function playSteps(run: Run, prepared: Prepared, { observers = [], sink }: Playing): World {
  const { subject, steps = [], check, violation } = run;
  const recorder = sink && new Recorder(aboutOf(subject), { ...timed, name: 'shrunk' }, sink);
  const watching = recorder ? [...observers, recorder] : observers;
  const observer = watching.length === 0 ? null : everyone(watching);
  const world = new World(prepared.world, recorder?.strategy ?? timed, observer);
  world.director = new UnderSearch(world.director);
  recorder?.begin(world);
  for (const one of observers) one.begin?.(world);
  followAsPlayed(world, steps);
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

export function playNow(run: Run, how?: Playing): World {
  return drain(play(run, how));
}

/** Plays the run, and names its events. */
export function* playNoting(
  run: Run,
  how: Playing = {},
  notes = new StepNotes(),
): Work<{ readonly world: World; readonly failure: Failure | null }> {
  const observer = Object.assign(notes, { begin: (world: World) => notes.follow(world) });
  const world = yield* play(run, { ...how, observers: [observer, ...(how.observers ?? [])] });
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
export function recordingOf(run: Omit<Run, 'timeline'>): Recording | null {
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
export function aboutOf({ file, text, scenario }: Subject): About {
  return { engine: packageVersion(), file, text, mutants: scenario.mutants };
}
