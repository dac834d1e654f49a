/** Writes a violating run as a scenario that reproduces it, and records that scenario's run. */
import { writtenDemand, type StallCheck } from '../../progress/index.ts';
import {
  readyWorld,
  recordWholeRun,
  variantEdits,
  variantWorld,
  type Failure,
  type Recording,
} from '../../play/index.ts';
import { timed, World, type FaultAction, type Violation } from '../../engine/index.ts';
import type { RunTimeline } from '../../search/index.ts';
import { formatDuration } from '../../support/values/index.ts';
import { shrinkRequestOf, type ShrunkFailure } from '../../shrink/index.ts';
import { withEndedChecks } from '../failure.ts';
import { isWithinModel, withPauses } from './pauses.ts';
import { randomFaultsEnd, showingOnly } from '../../scenario/index.ts';
import { removing, setting, writeEntry, type Edit } from '../../scenario/index.ts';
import { faultText, writeFault, type Fault, type WrittenStep } from '../../faults/index.ts';
import { requestsInFlight, scheduleOf, type Shrunk } from '../../shrink/steps/index.ts';
import { followSteps, type Step } from '../../trace/index.ts';
import { draftOf, tryChanged, type Subject } from '../../load/run/index.ts';

/** Null if no scenario leads to the violation. */
export function recordAsScenario({ failure, shrunk }: ShrunkFailure): Recording | null {
  const { subject, seed, timeline, check } = failure;
  if (timeline !== undefined) return recordTimeline(failure, timeline);
  const { variant, violation, steps } = shrunk ?? shrinkRequestOf(failure);
  const run = { variant, violation, steps };
  if (check !== undefined) {
    const record = (isExact: boolean) => recordStall(subject, run, check, seed, isExact);
    return record(false) ?? record(true);
  }
  const untuned = withoutIdleTuning(subject, run, seed);
  // A schedule can skip time, so an invariant with a deadline may fail before this one.
  const narrow = tryChanged(untuned, showingOnly(violation.invariant));
  return recordAsSchedule(untuned, run, seed) ?? (narrow && recordAsSchedule(narrow, run, seed));
}

/** The scenario keeps its `expect`, so it fails until the bug is fixed. */
function recordTimeline(
  { subject, seed, violation }: Failure,
  timeline: RunTimeline,
): Recording | null {
  const written = withTimeline(subject, seed, timeline);
  const record = (one: Subject | null) => recordIfFailing(one, seed, violation);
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
interface Run extends Pick<Shrunk, 'variant' | 'violation'> {
  readonly steps: readonly Step[];
}

/** Removes the options that the search tuned and the run does not need. */
function withoutIdleTuning(searched: Subject, run: Run, seed: string): Subject {
  return (searched.tunedOptions ?? []).reduce((subject, path) => {
    const plainer = tryChanged(subject, [{ path, value: undefined }]);
    if (plainer === null) return subject;
    // Other options change the messages, so the same steps may now overtake events that are due.
    const config = variantWorld(plainer, run.variant, seed, run.violation)?.config;
    if (config !== undefined && !isWithinModel(config, run.steps)) return subject;
    return recordAsSchedule(plainer, run, seed) === null ? subject : plainer;
  }, searched);
}

/** Records a stall as a schedule after which the scenario continues. */
function recordStall(
  subject: Subject,
  run: Run,
  check: StallCheck,
  seed: string,
  isExact: boolean,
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
  const written = scheduleOf(world, nameable(world, steps), isExact);
  const requests = isExact ? [] : requestsInFlight(world);
  const closing = check.faults.filter((fault) => changes(world, fault));
  // The invariant's deadline counts from a fault, so keep one even if it has no effect.
  if (closing.length === 0 && steps.length > 0) closing.push({ kind: 'heal', what: 'messages' });
  const { steps: probes, endUs } = writtenDemand(world, check);
  const duration = { path: ['duration'], value: formatDuration(Math.ceil(endUs / 1000) * 1000) };
  // Steps may skip enough time for the invariant to fail before the faults end. In that case the
  // faults end in a timeline: the invariant waits for the timeline, which waits for the schedule.
  const isEarly = isViolatedBy(bare, steps, seed);
  const timeline = { path: ['faults'], value: closing.map((fault) => writeEntry(fault, 0)) };
  const inSchedule = isEarly ? [] : closing.map((fault) => writeFault(fault as Fault));
  const schedule = written && [...written, ...inSchedule, ...requests, ...probes];
  const scheduled = schedule && write(schedule, duration, ...(isEarly ? [timeline] : []));
  return recordIfFailing(scheduled, seed, violation);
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

function recordAsSchedule(subject: Subject, run: Run, seed: string): Recording | null {
  const { variant, violation } = run;
  const write = (schedule: readonly WrittenStep[]) =>
    tryChanged(subject, variantEdits(subject, variant, violation, schedule, seed));
  const bare = write([]);
  if (bare === null) return null;
  const steps = withPauses(bare.prepare(seed).world, run.steps);
  const record = (isExact: boolean): Recording | null => {
    const fresh = readyWorld(bare.prepare(seed));
    const schedule = scheduleOf(fresh, nameable(fresh, steps), isExact);
    // A step may name a node that the variant has removed, which makes the schedule invalid.
    return recordIfFailing(schedule && write(schedule), seed, violation);
  };
  // Random draws depend on the time, and lies on the numbers of requests.
  return record(false) ?? record(true);
}

/** Null unless the scenario's own run violates the same invariant. */
function recordIfFailing(
  subject: Subject | null,
  seed: string,
  { invariant }: Violation,
): Recording | null {
  const kept = subject && recordWholeRun(subject, seed);
  return kept?.trace.footer?.violation?.invariant === invariant ? kept : null;
}
