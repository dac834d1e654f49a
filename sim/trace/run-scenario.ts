/** Runs a prepared scenario: first its schedule, then freely, with optional recording. */
import { EndlessError, FINAL_CHECK, run, runPrefix, timed, World } from '../engine/index.ts';
import { runWithPauses, SLICE_WORK, type Limits } from '../engine/index.ts';
import type { EndReason, EventRecord, FaultAction, LogEvent, Observer } from '../engine/index.ts';
import type { Completion, PendingEvent, PrefixFailure, SendRecord } from '../engine/index.ts';
import type { Invariant, Strategy, Violation, WorldView } from '../engine/index.ts';
import type { Prepared } from '../scenario/index.ts';
import { Digest } from './digest.ts';
import { ReplayStrategy } from './draws.ts';
import { followAsPlayed, stepsOf, type Followed } from './follow.ts';
import type { StoryData, Trace, TraceFooter, Verdict } from './format.ts';
import { beginLike } from './inputs.ts';
import { indexLinks } from './links.ts';
import { Recorder, verdictsOf, type About, type Extent } from './recorder.ts';
import { endLike, replayTrace, type MakeWorld, type ReplayReport } from './replay.ts';
import type { Sink } from './file/frames.ts';

/** An observer that also wants to see the world before its first event. */
export interface RunObserver extends Observer {
  begin?(world: World): void;
  /** The scenario's schedule has ended, and the run goes on freely. */
  afterSchedule?(world: World): void;
  /** The story to save in the trace. */
  storyToSave?(): StoryData;
}

export interface RunOptions {
  /** Default: `timed`, an ordinary seeded simulation. */
  readonly strategy?: Strategy;
  readonly observers?: readonly RunObserver[];
  /** Where the trace is written. Default: no trace. */
  readonly record?: { readonly about: About; readonly sink: Sink } & Extent;
  /** Polled regularly. If it returns true, the run ends early. */
  readonly interrupted?: () => boolean;
  /** Repeats a run that was interrupted after this many events. */
  readonly interruptedAfter?: number;
  /** Called before a yield within a slice. Real time causes it, so it must change no result. */
  readonly onPause?: () => void;
}

export interface ScenarioRun {
  readonly world: World;
  readonly reason: EndReason;
  readonly violation: Violation | null;
  readonly verdicts: readonly Verdict[];
  /** Events, those of the script included. */
  readonly events: number;
  readonly virtualUs: number;
  /** The rolling hash over all events: 16 hexadecimal digits, the same with and without a trace. */
  readonly hash: string;
  /** The step of the script that could not be performed; then the run ended there. */
  readonly script: PrefixFailure | null;
}

/** Runs to the end. A prepared scenario serves only one run, because its workload has state. */
export function runScenario(prepared: Prepared, options: RunOptions = {}): ScenarioRun {
  const slices = runInSlices(prepared, options, Infinity);
  for (;;) {
    const { done, value } = slices.next();
    if (done === true) return value;
  }
}

/**
 * Like `runScenario`, but yields the world after each scripted step and every `sliceEvents` events,
 * so that a caller can serve its event loop or show progress. The strategy's `begin` and `end` are
 * called for each slice, so a strategy that relies on them needs a single slice. With
 * `interrupted`, costly programs end a slice sooner.
 */
export function* runInSlices(
  prepared: Prepared,
  options: RunOptions,
  sliceEvents: number,
): Generator<World, ScenarioRun, void> {
  const { strategy = timed, observers = [], record } = options;
  const { limits, scenario } = prepared;
  const isWhole = limits.untilUs === scenario.duration && limits.maxEvents === scenario.max_events;
  if (isWhole && strategy === timed) prepared.world.checkSize?.();
  const recorder =
    record === undefined ? null : new Recorder(record.about, strategy, record.sink, record);
  const digest = recorder === null ? new Digest() : null;
  const watching = [...observers, ...[recorder ?? digest].filter((one) => one !== null)];
  const world = new World(prepared.world, recorder?.strategy ?? strategy, everyone(watching));
  recorder?.begin(world);
  for (const observer of observers) observer.begin?.(world);

  const story = () => observers.find((one) => 'storyToSave' in one)?.storyToSave?.();
  let script: PrefixFailure | null;
  let reason: EndReason = 'interrupted';
  try {
    script = yield* perform(prepared, world, options);
    for (const observer of observers) observer.afterSchedule?.(world);
    if (script === null) reason = yield* continued(prepared, world, options, sliceEvents);
  } catch (error) {
    // The events before a limit show how it was reached.
    if (error instanceof EndlessError) recorder?.finish(reason, settle(world, reason), story());
    throw error;
  }
  const verdicts = settle(world, reason);
  const { events } = world.counters;
  const hash = recorder?.finish(reason, verdicts, story()) ?? (digest as Digest).value;
  const { violation, now: virtualUs } = world;
  return { world, reason, violation, verdicts, events, virtualUs, hash, script };
}

/** Strict replay of a trace in the world of its scenario. See `replayTrace` for `release`. */
export function replayPrepared(
  trace: Trace,
  prepared: Prepared,
  observers: readonly RunObserver[] = [],
  release?: string,
): ReplayReport {
  const makeWorld: MakeWorld = (strategy, observer) => {
    const world = new World(
      recorded(trace, withChecksOf(trace.footer, prepared)),
      strategy,
      everyone([observer, ...observers]),
    );
    for (const one of observers) one.begin?.(world);
    return world;
  };
  return replayTrace(trace, makeWorld, release);
}

export interface FollowedRun {
  readonly world: World;
  readonly followed: Followed;
  /** The rolling hash of the events that happened. */
  readonly hash: string;
  /** The violation was detected only by an end-of-run check. */
  readonly atEnd: boolean;
}

/**
 * Lenient replay: follows the names of a trace's events as far as they exist in this world, and
 * ends as the trace does.
 */
export function followPrepared(
  trace: Trace,
  prepared: Prepared,
  observers: readonly RunObserver[] = [],
): FollowedRun {
  const { header, start, events } = trace;
  const digest = new Digest();
  const strategy = new ReplayStrategy(header.order);
  // A draw's key is unique within the run, so all draws can be loaded at once.
  strategy.load([...(start.draws ?? []), ...events.flatMap(({ draws }) => draws ?? [])]);
  const world = new World(recorded(trace, prepared), strategy, everyone([digest, ...observers]));
  indexLinks(beginLike(header, world));
  for (const observer of observers) observer.begin?.(world);
  const followed = followAsPlayed(world, stepsOf(trace));
  const isOver = world.violation === null;
  endLike(trace, world);
  return { world, followed, hash: digest.value, atEnd: isOver && world.violation !== null };
}

type Stated = Pick<TraceFooter, 'verdicts'> | null | undefined;

/**
 * The ids of today's checks that the run of a trace did not have. Its footer has a verdict on each
 * that it had, except for those on demand that it has not tested.
 */
export function checksMissingIn(footer: Stated, { world, entry }: Prepared): string[] {
  const mayBeUnstated = ({ id, isOnDemand, isEarlyWarning }: Invariant): boolean =>
    isOnDemand === true &&
    (isEarlyWarning === true || entry.invariants.some((one) => one.id === id));
  const missing = world.invariants.filter(
    (one) => !mayBeUnstated(one) && footer?.verdicts.every(({ id }) => id !== one.id),
  );
  return missing.map(({ id }) => id);
}

/** A check that came after the trace must not end its run. */
export function withChecksOf(footer: Stated, prepared: Prepared): Prepared {
  const missing = checksMissingIn(footer, prepared);
  const { invariants, skipped = [] } = prepared.world;
  const kept = invariants.filter(({ id }) => !missing.includes(id));
  return {
    ...prepared,
    world: { ...prepared.world, invariants: kept, skipped: [...skipped, ...missing] },
  };
}

/**
 * A recorded run has an end, so it is never stopped as a storm. Nor is it stopped by an early
 * warning that turns on by itself, which the release that recorded it may have lacked.
 */
function recorded({ footer }: Trace, { world }: Prepared): Prepared['world'] {
  const invariants = world.invariants.filter(
    ({ id, isEarlyWarning, isOnDemand, extendsRun }) =>
      // Even an untested one may have the warning at which the run stops.
      world.stopsAtWarning !== undefined ||
      !((isEarlyWarning && isOnDemand) || (extendsRun && footer)) ||
      footer?.verdicts.some((one) => one.id === id),
  );
  return { ...world, invariants, maxEvents: undefined };
}

function isInterrupted(world: World, options: RunOptions): boolean {
  const { interrupted, interruptedAfter = Infinity } = options;
  return interrupted?.() === true || world.counters.events >= interruptedAfter;
}

/** The script, one step at a time. */
function* perform(
  { prefix }: Prepared,
  world: World,
  options: RunOptions,
): Generator<World, PrefixFailure | null, void> {
  for (let step = 0; step < prefix.length && world.violation === null; step++) {
    if (isInterrupted(world, options)) return null;
    const failure = runPrefix(world, prefix.slice(step, step + 1));
    if (failure !== null) return { ...failure, step };
    yield world;
  }
  return null;
}

function* continued(
  { continues, limits }: Prepared,
  world: World,
  options: RunOptions,
  sliceEvents: number,
): Generator<World, EndReason, void> {
  const { interrupted, interruptedAfter = Infinity, onPause } = options;
  if (world.violation !== null) return 'violation';
  if (isInterrupted(world, options)) return 'interrupted';
  if (!continues) return world.finish() === null ? 'quiet' : 'violation';
  const last = Math.min(world.counters.events + limits.maxEvents, interruptedAfter);
  const isSliced = sliceEvents < Infinity;
  const stops = interrupted && { interrupted, maxProgramWork: isSliced ? SLICE_WORK : Infinity };
  for (;;) {
    const left = last - world.counters.events;
    const maxEvents = Math.min(left, sliceEvents);
    const slice = { ...limits, maxEvents, ...stops };
    const reason =
      isSliced && interrupted ? yield* pausing(world, slice, onPause) : run(world, slice).reason;
    if (reason !== 'events' && world.violation === null && world.unjudged.includes(FINAL_CHECK)) {
      // The caller runs the check during this pause.
      yield world;
      if (reason !== 'interrupted' && world.finish(true) !== null) return 'violation';
    }
    if (reason === 'events' && world.counters.events >= interruptedAfter) return 'interrupted';
    if (reason !== 'events' || world.counters.events >= last) return reason;
    yield world;
  }
}

function* pausing(
  world: World,
  limits: Limits,
  onPause?: () => void,
): Generator<World, EndReason, void> {
  for (const parts = runWithPauses(world, limits); ;) {
    const { done, value } = parts.next();
    if (done === true) return value;
    onPause?.();
    yield world;
  }
}

/** An invariant is unknown if the run did not exercise it or was cut short. */
function settle(world: World, reason: EndReason): Verdict[] {
  const open = new Set(world.unjudged);
  const isShort = reason === 'interrupted' || reason === 'events';
  return verdictsOf(world).map((verdict): Verdict => {
    const isOpen = isShort || open.has(verdict.id);
    return isOpen && verdict.outcome === 'holds' ? { ...verdict, outcome: 'unknown' } : verdict;
  });
}

/** Combines several observers into one. */
export function everyone(all: readonly Observer[]): Observer {
  const [only] = all;
  if (only !== undefined && all.length === 1) return only;
  const combined: Observer = {
    beforeEvent(event: PendingEvent) {
      for (const one of all) one.beforeEvent?.(event);
    },
    afterEvent(world: WorldView, record: EventRecord) {
      for (const one of all) one.afterEvent(world, record);
    },
    onSend(send: SendRecord) {
      for (const one of all) one.onSend?.(send);
    },
    onTick(node: number, tick: object) {
      for (const one of all) one.onTick?.(node, tick);
    },
    onLog(node: number, event: LogEvent) {
      for (const one of all) one.onLog?.(node, event);
    },
    onFault(done: FaultAction) {
      for (const one of all) one.onFault?.(done);
    },
    onScriptAnswer(node, answer) {
      for (const one of all) one.onScriptAnswer?.(node, answer);
    },
    onOutcome(client: number, sequence: number, completion: Completion) {
      for (const one of all) one.onOutcome?.(client, sequence, completion);
    },
  };
  if (all.some((one) => one.onNote !== undefined)) {
    combined.onNote = (node, note) => {
      for (const one of all) one.onNote?.(node, note);
    };
  }
  return combined;
}
