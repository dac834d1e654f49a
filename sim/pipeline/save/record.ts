/** The artifacts of a violating run: a scenario that reproduces it, and a trace to replay. */
import { aside, timed, World, type FaultAction, type Violation } from '../../engine/index.ts';
import { packageVersion } from '../../support/package/index.ts';
import { UnderSearch, type RunTimeline } from '../../search/index.ts';
import { formatDuration } from '../../support/values/index.ts';
import {
  passTime,
  quietUntil,
  shrinkRequestOf,
  withEndedChecks,
  type Failure,
  type FaultFreePhase,
} from '../failure.ts';
import type { ShrunkFailure } from '../shrink/minimize.ts';
import { isWithinModel, withPauses } from './pauses.ts';
import { randomFaultsEnd } from '../../scenario/index.ts';
import { LONGEST_TEXT, removing, setting, writeEntry, type Edit } from '../../scenario/index.ts';
import {
  faultText,
  isMemberCheck,
  probe,
  PROBE_US,
  sendCommands,
  writeFault,
  type Fault,
  type WrittenStep,
} from '../../faults/index.ts';
import {
  recordSteps,
  requestsInFlight,
  scheduleOf,
  type Shrunk,
} from '../../search/shrink/index.ts';
import {
  followPrepared,
  followSteps,
  joinParts,
  readTrace,
  runScenario,
  type Step,
  type Trace,
} from '../../trace/index.ts';
import { begin, Notes } from './event-labels.ts';
import { draftOf, subjectOf, tryChanged, type Subject } from '../../load/run/index.ts';
import { readyWorld, startupOf, variantEdits, variantWorld } from '../shrink/variants.ts';

export interface Recording {
  /** The scenario. It has the steps as its `schedule` if a schedule can express them. */
  readonly text: string;
  readonly hasSchedule: boolean;
  readonly bytes: Uint8Array;
  readonly trace: Trace;
}

/** The scenario and the trace of a failure; null when no scenario leads to the violation. */
export function recordFailure({ failure, shrunk }: ShrunkFailure): Recording | null {
  const { subject, seed, steps, violation, timeline } = failure;
  if (timeline !== undefined) return aside(() => recordTimeline(failure, timeline));
  const { variant } = shrinkRequestOf(failure);
  const { faultFree } = failure;
  // An interrupted shrink may leave steps that depend on the timing of removed events.
  return (
    (shrunk && aside(() => recordRun(subject, { ...shrunk, faultFree }, seed))) ??
    aside(() => recordRun(subject, { steps, violation, variant, faultFree }, seed))
  );
}

/** Replays a recorded run and returns its final world. */
export function replayRecorded({ text, trace }: Recording, { file, catalogue }: Subject): World {
  return followPrepared(trace, subjectOf(text, file, catalogue).prepare(trace.header.seed)).world;
}

/** The scenario keeps its `expect`, so it fails until the bug is fixed. */
function recordTimeline(
  { subject, seed, violation }: Failure,
  timeline: RunTimeline,
): Recording | null {
  const written = withTimeline(subject, seed, timeline);
  const record = (one: Subject | null) => {
    const kept = one && recordWholeRun(one, seed);
    return kept?.trace.footer?.violation?.invariant === violation.invariant ? kept : null;
  };
  return record(written) ?? record(written && tryChanged(written, sameEndOfFaults(subject)));
}

/** By default, random faults end at a time that moves with the duration. */
export function sameEndOfFaults({ scenario }: Subject): Edit[] {
  const until = formatDuration(randomFaultsEnd(scenario));
  return scenario.random_faults === undefined
    ? setting({ random_faults: { kinds: [], until } })
    : setting({ until }, 'random_faults');
}

/** Returns a scenario that runs this timeline with this seed, or null if it would be invalid. */
export function withTimeline(
  subject: Subject,
  seed: string,
  timeline: RunTimeline,
): Subject | null {
  const { faults, durationUs } = timeline;
  const own = (draftOf(subject).at('faults') ?? []) as readonly object[];
  const entries = [
    ...own.filter((_, i) => (subject.scenario.faults[i]?.at ?? 0) < durationUs),
    ...faults.map(({ fault, atUs, forUs }) => writeEntry(fault, atUs, forUs)),
  ];
  return tryChanged(withEndedChecks(subject, timeline), [
    { path: ['lesson'], value: undefined },
    { path: ['shows'], value: undefined },
    { path: ['duration'], value: formatDuration(durationUs) },
    { path: ['seed'], value: /^\d{1,15}$/.test(seed) ? Number(seed) : seed },
    { path: ['faults'], value: entries.length === 0 ? undefined : entries },
  ]);
}

/** A violating run, shrunk or not. */
export interface Run extends Pick<Shrunk, 'variant' | 'violation'> {
  readonly steps: readonly Step[];
  /** The fault-free phase that follows the steps. */
  readonly faultFree?: FaultFreePhase | undefined;
}

/**
 * Writes the run as a standalone scenario, runs it once, and records the steps. Returns null if the
 * scenario alone does not reproduce the violation, because the run needs a random fault plan.
 */
export function recordRun(searched: Subject, run: Run, seed: string): Recording | null {
  if (run.faultFree !== undefined)
    return recordWithFaultFreePhase(searched, run, run.faultFree, seed);
  const subject = withoutIdleTuning(searched, run, seed);
  // A schedule can skip time, so an invariant with a deadline may fail before this one.
  const narrow = tryChanged(subject, setting({ invariants: [run.violation.invariant] }));
  return recordAsSchedule(subject, run, seed) ?? (narrow && recordAsSchedule(narrow, run, seed));
}

/** Removes the options that the search tuned and the run does not need. */
function withoutIdleTuning(searched: Subject, run: Run, seed: string): Subject {
  return (searched.tunedOptions ?? []).reduce((subject, path) => {
    const plainer = tryChanged(subject, [{ path, value: undefined }]);
    if (plainer === null) return subject;
    // Other options change the messages, so the same steps may now overtake events that are due.
    const config = variantWorld(plainer, run.variant, seed, run.violation)?.config;
    if (config !== undefined && !isWithinModel(config, run.steps)) return subject;
    return recordAsSchedule(plainer, run, seed)?.hasSchedule === true ? plainer : subject;
  }, searched);
}

/** Runs the scenario unchanged and records its trace. */
export function recordWholeRun(subject: Subject, seed: string): Recording | null {
  const { text, file, scenario } = subject;
  if (text.length > LONGEST_TEXT) return null;
  const parts: Uint8Array[] = [];
  const about = { engine: packageVersion(), file, text, mutants: scenario.mutants };
  const sink = (part: Uint8Array) => void parts.push(part);
  runScenario(subject.prepare(seed), { record: { about, sink } });
  const bytes = joinParts(parts);
  const { trace } = readTrace(bytes);
  return trace === null ? null : { text, hasSchedule: true, bytes, trace };
}

/** Records a liveness failure as a schedule after which the scenario continues. */
function recordWithFaultFreePhase(
  subject: Subject,
  run: Run,
  phase: FaultFreePhase,
  seed: string,
): Recording | null {
  const { variant, violation } = run;
  const write = (schedule: readonly WrittenStep[], ...edits: Edit[]) => {
    const stopping = variantEdits(subject, variant, violation, schedule, seed);
    return tryChanged(subject, [...stopping, ...removing('after_schedule'), ...edits]);
  };
  const bare = write([]);
  const world = variantWorld(subject, variant, seed, violation);
  if (bare === null || world === null) return null;
  const steps = withPauses(bare.prepare(seed).world, run.steps);
  const written = scheduleOf(world, nameable(world, steps));
  const requests = requestsInFlight(world);
  const closing = phase.faults.filter((fault) => changes(world, fault));
  // The invariant's deadline counts from a fault, so keep one even if it has no effect.
  if (closing.length === 0 && steps.length > 0) closing.push({ kind: 'heal', what: 'messages' });
  const { probes, endUs } = isMemberCheck(violation.invariant)
    ? commandsAfter(world)
    : probesAfter(world, phase);
  const duration = { path: ['duration'], value: formatDuration(Math.ceil(endUs / 1000) * 1000) };
  // Steps may skip enough time for the invariant to fail before the faults end. In that case the
  // faults end in a timeline: the invariant waits for the timeline, which waits for the schedule.
  const isEarly = isViolatedBy(bare, steps, seed);
  const timeline = { path: ['faults'], value: closing.map((fault) => writeEntry(fault, 0)) };
  const inSchedule = isEarly ? [] : closing.map((fault) => writeFault(fault as Fault));
  const schedule = written && [...written, ...inSchedule, ...requests, ...probes];
  const scheduled = schedule && write(schedule, duration, ...(isEarly ? [timeline] : []));
  const kept = scheduled && recordWholeRun(scheduled, seed);
  if (kept?.trace.footer?.violation?.invariant === violation.invariant) return kept;
  return isEarly ? null : recordEveryEvent(subject, run, phase, seed);
}

/** The requests of a fault-free phase as the steps of a schedule, and the end of that phase. */
interface WrittenPhase {
  readonly probes: readonly WrittenStep[];
  readonly endUs: number;
}

function probesAfter(world: World, phase: FaultFreePhase): WrittenPhase {
  const probes = Array.from({ length: phase.probes }, (_, i) => [
    `run ${formatDuration(i === 0 ? phase.forUs : PROBE_US)}`,
    writeFault(probe(i + 1)),
  ]).flat();
  const endUs = quietUntil(world, phase) + phase.probes * PROBE_US;
  return { probes, endUs };
}

/** Plays the phase, because the receiver of each command depends on who leads by then. */
function commandsAfter(world: World): WrittenPhase {
  if (world.director instanceof UnderSearch) world.director.isOver = true;
  const probes = sendCommands(world).flatMap(({ request, waitUs }) => [
    writeFault(request),
    `run ${formatDuration(waitUs)}`,
  ]);
  return { probes, endUs: world.now };
}

/**
 * A schedule can name only one of several equal messages: the oldest, or under a fault model the
 * one that `withPauses` has chosen. Callers check that the run still fails.
 */
function nameable({ config }: World, steps: readonly Step[]): readonly Step[] {
  return config.pausable === undefined ? steps.map((step) => ({ ...step, nth: 0 })) : steps;
}

/** Performs the fault and returns whether it had an effect. */
function changes(world: World, fault: FaultAction): boolean {
  if (world.violation !== null) return false;
  const drifts = () => world.nodes.map(({ clock }) => clock.driftPpm).join();
  const before = drifts();
  let text: string | null = null;
  const onFault = (done: FaultAction) => void (text = faultText(done, world.nodes.length));
  world.observer = { afterEvent() {}, onFault };
  world.perform(world.scheduleFault(world.now, fault));
  return fault.kind === 'clock-drift' ? drifts() !== before : text !== null;
}

function isViolatedBy(subject: Subject, steps: readonly Step[], seed: string): boolean {
  const world = new World(subject.prepare(seed).world, timed);
  followSteps(world, steps);
  return world.violation !== null;
}

/** For steps that a schedule cannot express exactly, such as a fault at a certain time. */
function recordEveryEvent(
  subject: Subject,
  run: Run,
  phase: FaultFreePhase,
  seed: string,
): Recording | null {
  const { variant, violation } = run;
  const world = variantWorld(subject, variant, seed, violation);
  if (world === null) return null;
  const notes = new Notes();
  notes.watch(world);
  followSteps(world, run.steps);
  passTime(world, phase, violation.invariant);
  return recordAsSchedule(subject, { variant, violation, steps: notes.steps }, seed);
}

function recordAsSchedule(subject: Subject, run: Run, seed: string): Recording | null {
  const { variant, violation } = run;
  const write = (schedule: readonly WrittenStep[]) =>
    tryChanged(subject, variantEdits(subject, variant, violation, schedule, seed));
  const isViolated = (found: Violation | null) => found?.invariant === violation.invariant;
  const bare = write([]);
  if (bare === null) return null;
  const steps = withPauses(bare.prepare(seed).world, run.steps);
  const failing = (keepsTimes: boolean): Subject | null => {
    const fresh = readyWorld(bare.prepare(seed));
    const schedule = scheduleOf(fresh, nameable(fresh, steps), keepsTimes);
    const written = schedule && write(schedule);
    // A step may name a node that the variant has removed, which makes the schedule invalid.
    if (!written || !isViolated(runScenario(written.prepare(seed)).violation)) return null;
    return written.text.length > LONGEST_TEXT ? null : written;
  };
  const scheduled = failing(false);
  // Random draws depend on the time, so a run may need a fault to end just when it did.
  const punctual = scheduled === null && failing(true);
  if (punctual) return recordWholeRun(punctual, seed);
  const [kept, hasSchedule] = [scheduled ?? bare, scheduled !== null];
  const { text, file } = kept;
  const about = { engine: packageVersion(), file, text, mutants: subject.scenario.mutants };
  // A schedule may move a step (a request is written where it arrives), so record what it does.
  const done = hasSchedule ? begin(kept, seed).steps : [...startupOf(kept, seed), ...steps];
  const { bytes, world } = recordSteps(kept.prepare(seed).world, done, about);
  const { trace } = readTrace(bytes);
  if (trace === null || !isViolated(world.violation)) return null;
  return { text, hasSchedule, bytes, trace };
}
