/** A past failure, in a form that outlives changes of the code. */
import type { Violation } from '../../engine/index.ts';
import { aliasKeysOf, isEventual, failureKey, legacyKindOf } from '../../engine/index.ts';
import { rowOf, writeFault, type Fault, type WrittenStep } from '../../faults/index.ts';
import { tryChanged, type Subject } from '../../load/run/index.ts';
import { removing, setting } from '../../scenario/index.ts';
import { hideSecrets } from '../../support/io/index.ts';
import { formatDuration, matchesHidden } from '../../support/values/index.ts';
import { isAsPlayed, stepOf, type Trace, type TraceEvent } from '../../trace/index.ts';
import { violationOf, withTimelineApart } from '../from-trace.ts';
import { withTimeline } from '../save/as-scenario.ts';
import { withNamedByzantineNodes } from '../../play/index.ts';
import { anchorsIn, type Anchor } from './anchors.ts';
import { courseOf, type Course } from './course.ts';
import { searchIn, type PastSearch } from './origin.ts';

/** What identifies a failure, apart from its scenario. */
export interface PastFailure extends Pick<Violation, 'invariant'> {
  readonly seed: string;
  readonly key?: string | undefined;
  /** In place of the key, up to version 0.5.0. With neither, any violation of it is the same. */
  readonly kind?: string | undefined;
  readonly anchors?: readonly Anchor[] | undefined;
  /** Shows whether the code still repeats the saved run. */
  readonly course?: Course | undefined;
  /** The search that found it. Without one, only runs near the saved run are tried. */
  readonly search?: PastSearch | undefined;
}

/** A scenario that has failed before, and is tried again. */
export interface Regression extends PastFailure {
  /** Its `schedule` or its `faults` led to the violation. */
  readonly subject: Subject;
  /** No schedule can express its steps, so runs of `subject` say nothing about it. */
  readonly isLost?: true;
}

/** The names that a stored failure has in any case, even if an env file has the same words. */
export function publicNames({ scenario }: Subject, invariant: string): string[] {
  return [invariant, ...Object.keys(scenario.programs ?? {})];
}

/** A kind has no digits, so a secret must be hidden before it loses them. */
export function storedKindOf(violation: Violation, names: readonly string[]): string {
  const { witness } = violation;
  if (typeof witness !== 'string') return legacyKindOf(violation);
  return legacyKindOf({ ...violation, witness: hideSecrets(witness, names) });
}

export function isSameFailure(
  { invariant, key, kind }: PastFailure,
  violation: Violation,
): boolean {
  if (violation.invariant !== invariant) return false;
  const keys = [failureKey(violation), ...aliasKeysOf(violation)];
  if (key !== undefined) return keys.some((one) => matchesHidden(key, one));
  return kind === undefined || matchesHidden(kind, legacyKindOf(violation));
}

/**
 * The saved run had only the checks of a scenario that expects its violation. If another check has
 * now ended that run, this is the subject without all such checks. Otherwise null.
 */
export function pastNewerCheck(
  { subject, seed, invariant }: Regression,
  ended: Violation,
): Subject | null {
  if (ended.invariant === invariant) return null;
  const expecting = tryChanged(subject, setting({ expect: { [invariant]: 'violates' } }));
  if (expecting === null) return null;
  const idsIn = (one: Subject): string[] => one.prepare(seed).world.invariants.map(({ id }) => id);
  const had = idsIn(expecting);
  const others = idsIn(subject).filter((id) => !had.includes(id));
  if (!others.includes(ended.invariant)) return null;
  return tryChanged(subject, setting({ skip: [...(subject.scenario.skip ?? []), ...others] }));
}

/** `written` is the scenario of the trace. Null if the trace has no violation. */
export function knownIn(trace: Trace, written: Subject): Regression | null {
  const violation = violationOf(trace);
  if (violation === null) return null;
  const { seed } = trace.header;
  const names = publicNames(written, violation.invariant);
  const past = {
    invariant: violation.invariant,
    ...(violation.key === undefined
      ? { kind: storedKindOf(violation, names) }
      : { key: hideSecrets(violation.key, names) }),
    seed,
    course: courseOf(trace.events),
    search: searchIn(trace, written),
  };
  const { schedule, after_schedule: after } = written.scenario;
  if (isAsPlayed(trace.header, schedule.length > 0 && after !== 'continue')) {
    const scheduled = tryChanged(written, [
      ...withNamedByzantineNodes(written.scenario),
      ...removing('faults', 'random_faults', 'lesson'),
      ...setting(scheduleIn(trace, violation, written)),
    ]);
    return scheduled
      ? { ...past, subject: scheduled }
      : { ...past, subject: written, isLost: true };
  }
  const { subject, timeline } = withTimelineApart(written, seed);
  if (timeline === undefined) return { ...past, subject: written };
  const anchors = anchorsIn(trace, timeline.faults).map((anchor) => ({
    ...anchor,
    event: hideSecrets(anchor.event, names),
  }));
  return { ...past, anchors, subject: withTimeline(subject, seed, timeline) ?? written };
}

/** Progress is judged only while time passes, so such a schedule ends with the last fault. */
function scheduleIn(trace: Trace, { invariant, at }: Violation, written: Subject) {
  const events = withRequestsOnArrival(trace.events);
  const { invariants } = written.prepare(trace.header.seed).world;
  if (!invariants.some((one) => one.id === invariant && isEventual(one)))
    return { schedule: events.flatMap(stepsFor), after_schedule: 'stop' };
  const faulty = events.slice(0, events.findLastIndex(({ fault }) => fault !== undefined) + 1);
  const duration = formatDuration(2000 * Math.ceil(at / 1000));
  return { schedule: faulty.flatMap(stepsFor), after_schedule: 'continue', duration };
}

/** The step that makes a request also delivers it, so it must stand where the request arrived. */
function withRequestsOnArrival(events: readonly TraceEvent[]): TraceEvent[] {
  const madeBy = ({ kind, cause = -1 }: TraceEvent): TraceEvent | undefined =>
    kind === 'request' && events[cause]?.fault?.kind === 'request' ? events[cause] : undefined;
  const arrived = new Set(events.map((event) => madeBy(event)?.index));
  return events.filter(({ index }) => !arrived.has(index)).map((event) => madeBy(event) ?? event);
}

/** The code may have changed, so the event is named without running anything. */
function stepsFor(event: TraceEvent): WrittenStep[] {
  const { identity, fault } = stepOf(event);
  // A fault that hit no node has no written form.
  if (Array.isArray(fault?.['nodes']) && fault['nodes'].length === 0) return [];
  if (fault !== undefined)
    return rowOf(fault.kind) && fault.kind !== 'end' ? [writeFault(fault as Fault)] : [];
  // The step that makes a request also delivers it.
  if (identity.includes('<-script ')) return [];
  if (event.kind === 'invoke') return [identity];
  return [`${/timer/i.test(event.kind) ? 'fire' : 'deliver'} ${identity}`];
}

/** The run in which a search met this very failure or its early warning. Null if none did. */
export function failedInRun({ search }: PastFailure): number | null {
  return search?.strategy === undefined ? null : search.runs;
}

/** Another failure than the saved one keeps the search to repeat, but was not found by it. */
export function inherited(past: PastFailure, violation: Violation): PastSearch | undefined {
  const { search } = past;
  return search && !isSameFailure(past, violation) ? { ...search, strategy: undefined } : search;
}
