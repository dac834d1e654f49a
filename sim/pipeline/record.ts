/** What is kept of a violating run: a scenario that does the same, and a trace that replays. */
import { timed, World, type FaultAction, type Violation } from '../engine/index.ts';
import { packageVersion } from '../package/index.ts';
import type { RunTimeline } from '../search/index.ts';
import { formatDuration } from '../values/index.ts';
import {
  passTime,
  quietUntil,
  shrinkRequestOf,
  type Failure,
  type FaultFreePhase,
} from './failure.ts';
import type { Minimized } from './minimize.ts';
import { isWithinModel, withPauses } from './pauses.ts';
import { editScenario, readSource, writeEntry, type Edit } from '../scenario/index.ts';
import {
  faultText,
  probe,
  PROBE_US,
  writeFault,
  type Fault,
  type WrittenStep,
} from '../faults/index.ts';
import { recordSteps, requestsInFlight, scheduleOf, type Shrunk } from '../shrink/index.ts';
import {
  followPrepared,
  followSteps,
  joinParts,
  readTrace,
  runScenario,
  type Step,
  type Trace,
} from '../trace/index.ts';
import { begin, Notes } from './notes.ts';
import { subjectOf, trySubject, type Subject } from '../run/index.ts';
import { variantText, variantWorld } from './variants.ts';

export interface Kept {
  /** The scenario, with the steps as its `schedule` where they can be said in words. */
  readonly text: string;
  readonly hasSchedule: boolean;
  readonly bytes: Uint8Array;
  readonly trace: Trace;
}

/** The scenario and the trace of a failure; null when no scenario leads to the violation. */
export function keepFailure({ failure, shrunk }: Minimized): Kept | null {
  const { subject, seed, steps, violation, timeline } = failure;
  if (timeline !== undefined) return keepTimeline(failure, timeline);
  const { variant } = shrinkRequestOf(failure);
  const { faultFree } = failure;
  // An interrupted shrink may leave steps that depend on the timing of what was removed.
  return (
    (shrunk && keep(subject, { ...shrunk, faultFree }, seed)) ??
    keep(subject, { steps, violation, variant, faultFree }, seed)
  );
}

/** The world at the end of a kept run. */
export function replayKept({ text, trace }: Kept, { file, catalogue }: Subject): World {
  return followPrepared(trace, subjectOf(text, file, catalogue).prepare(trace.header.seed)).world;
}

/** The scenario keeps its `expect`, so it fails for as long as the bug is there. */
function keepTimeline({ subject, seed, violation }: Failure, timeline: RunTimeline): Kept | null {
  const written = withTimeline(subject, seed, timeline);
  const kept = written && keepWhole(written, seed);
  return kept?.trace.footer?.violation?.invariant === violation.invariant ? kept : null;
}

/** The scenario that runs this timeline with this seed; null when none can. */
export function withTimeline(
  subject: Subject,
  seed: string,
  timeline: RunTimeline,
): Subject | null {
  const { faults, durationUs } = timeline;
  const own = readSource(subject.text, subject.file).data as { readonly faults?: object[] };
  const entries = [
    ...(own.faults ?? []).filter((_, i) => (subject.scenario.faults[i]?.at ?? 0) < durationUs),
    ...faults.map(({ fault, atUs, forUs }) => writeEntry(fault, atUs, forUs)),
  ];
  const text = editScenario(subject.text, [
    { path: ['lesson'], value: undefined },
    { path: ['duration'], value: formatDuration(durationUs) },
    { path: ['seed'], value: /^\d{1,15}$/.test(seed) ? Number(seed) : seed },
    { path: ['faults'], value: entries.length === 0 ? undefined : entries },
  ]);
  const written = trySubject(text, subject.file, subject.catalogue);
  return typeof written === 'string' ? null : written;
}

/** A violating run, shrunk or not. */
export interface Run extends Pick<Shrunk, 'variant' | 'violation'> {
  readonly steps: readonly Step[];
  /** How all faults end behind the steps; then time goes on by itself. */
  readonly faultFree?: FaultFreePhase | undefined;
}

/**
 * Writes the run down as a scenario of its own, runs that once, and records the steps. Null when
 * the scenario alone does not lead to the violation (it needs a random plan that no scenario has).
 */
export function keep(searched: Subject, run: Run, seed: string): Kept | null {
  if (run.faultFree !== undefined) return keepGoing(searched, run, run.faultFree, seed);
  const subject = withoutIdleTuning(searched, run, seed);
  // Time passes in a schedule as it likes: what is judged by the clock may speak up first.
  const only = [{ path: ['invariants'], value: [run.violation.invariant] }];
  const text = editScenario(subject.text, only);
  const narrow = trySubject(text, subject.file, subject.catalogue);
  return (
    keepAs(subject, run, seed) ?? (typeof narrow === 'string' ? null : keepAs(narrow, run, seed))
  );
}

/** The subject without what a search has turned and the run does not need. */
function withoutIdleTuning(searched: Subject, run: Run, seed: string): Subject {
  return (searched.tunedOptions ?? []).reduce((subject, path) => {
    const text = editScenario(subject.text, [{ path, value: undefined }]);
    const plainer = trySubject(text, subject.file, subject.catalogue);
    if (typeof plainer === 'string') return subject;
    // Other options change the messages, so the same steps may now overtake events that are due.
    const config = variantWorld(plainer, run.variant, seed, run.violation)?.config;
    if (config !== undefined && !isWithinModel(config, run.steps)) return subject;
    return keepAs(plainer, run, seed)?.hasSchedule === true ? plainer : subject;
  }, searched);
}

/** The scenario as it is, and a trace of its run. */
export function keepWhole(subject: Subject, seed: string): Kept | null {
  const { text, file, scenario } = subject;
  const parts: Uint8Array[] = [];
  const about = { engine: packageVersion(), file, text, mutants: scenario.mutants };
  const sink = (part: Uint8Array) => void parts.push(part);
  runScenario(subject.prepare(seed), { record: { about, sink } });
  const bytes = joinParts(parts);
  const { trace } = readTrace(bytes);
  return trace === null ? null : { text, hasSchedule: true, bytes, trace };
}

/** A schedule, after which the scenario continues: its run is the trace. */
function keepGoing(subject: Subject, run: Run, phase: FaultFreePhase, seed: string): Kept | null {
  const { variant, violation } = run;
  const write = (schedule: readonly WrittenStep[], ...edits: Edit[]) => {
    const text = variantText(subject, variant, violation, schedule, seed);
    const going = editScenario(text, [{ path: ['after_schedule'], value: undefined }, ...edits]);
    return trySubject(going, subject.file, subject.catalogue);
  };
  const bare = write([]);
  const world = variantWorld(subject, variant, seed, violation);
  if (typeof bare === 'string' || world === null) return null;
  const steps = withPauses(bare.prepare(seed).world, run.steps);
  const written = scheduleOf(world, nameable(world, steps));
  const requests = requestsInFlight(world);
  const closing = phase.faults.filter((fault) => changes(world, fault));
  // The invariant's time starts at a fault, so one stays even if it changes nothing.
  if (closing.length === 0 && steps.length > 0) closing.push({ kind: 'heal', what: 'messages' });
  const probes = Array.from({ length: phase.probes }, (_, i) => [
    `run ${formatDuration(i === 0 ? phase.forUs : PROBE_US)}`,
    writeFault(probe(i + 1)),
  ]).flat();
  const endUs = quietUntil(world, phase) + phase.probes * PROBE_US;
  const duration = { path: ['duration'], value: formatDuration(Math.ceil(endUs / 1000) * 1000) };
  // Steps may skip so much time that the invariant fails before the faults have ended. It waits for
  // a timeline, and a timeline waits for the schedule.
  const isEarly = isViolatedBy(bare, steps, seed);
  const timeline = { path: ['faults'], value: closing.map((fault) => writeEntry(fault, 0)) };
  const inSchedule = isEarly ? [] : closing.map((fault) => writeFault(fault as Fault));
  const schedule = written && [...written, ...inSchedule, ...requests, ...probes];
  const told = schedule && write(schedule, duration, ...(isEarly ? [timeline] : []));
  const kept = told === null || typeof told === 'string' ? null : keepWhole(told, seed);
  if (kept?.trace.footer?.violation?.invariant === violation.invariant) return kept;
  return isEarly ? null : keepEveryEvent(subject, run, phase, seed);
}

/**
 * A schedule can name only one of several equal messages: the oldest, or under a fault model the
 * one that `withPauses` has chosen. Callers check that the run still fails.
 */
function nameable({ config }: World, steps: readonly Step[]): readonly Step[] {
  return config.pausable === undefined ? steps.map((step) => ({ ...step, nth: 0 })) : steps;
}

/** Performs the fault and says whether it had an effect. */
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
function keepEveryEvent(
  subject: Subject,
  run: Run,
  phase: FaultFreePhase,
  seed: string,
): Kept | null {
  const { variant, violation } = run;
  const world = variantWorld(subject, variant, seed, violation);
  if (world === null) return null;
  const notes = new Notes();
  notes.watch(world);
  followSteps(world, run.steps);
  passTime(world, phase, violation.invariant);
  return keepAs(subject, { variant, violation, steps: notes.steps }, seed);
}

function keepAs(subject: Subject, run: Run, seed: string): Kept | null {
  const { variant, violation } = run;
  const { file, catalogue } = subject;
  const write = (schedule: readonly WrittenStep[]) =>
    trySubject(variantText(subject, variant, violation, schedule, seed), file, catalogue);
  const isViolated = (found: Violation | null) => found?.invariant === violation.invariant;
  const bare = write([]);
  if (typeof bare === 'string') return null;
  const steps = withPauses(bare.prepare(seed).world, run.steps);
  const fresh = new World(bare.prepare(seed).world, timed);
  const schedule = scheduleOf(fresh, nameable(fresh, steps));
  const told = schedule === null ? null : write(schedule);
  // A step may speak of a node that the variant has lost: then it cannot be said in words.
  const isTold = told !== null && typeof told !== 'string';
  const hasSchedule = isTold && isViolated(runScenario(told.prepare(seed)).violation);
  const kept = hasSchedule ? told : bare;
  const { text } = kept;
  const about = { engine: packageVersion(), file, text, mutants: subject.scenario.mutants };
  // Words may put a step elsewhere (a request is told where it arrives): what they lead to counts.
  const done = hasSchedule ? begin(kept, seed).steps : steps;
  const { bytes, world } = recordSteps(kept.prepare(seed).world, done, about);
  const { trace } = readTrace(bytes);
  if (trace === null || !isViolated(world.violation)) return null;
  return { text, hasSchedule, bytes, trace };
}
