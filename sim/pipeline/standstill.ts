/** Liveness failures as "these steps, then time passes without faults". */
import { writeEntry, editScenario } from '../scenario/index.ts';
import { trySubject } from '../run/index.ts';
import { HEAL_AT_US } from '../search/index.ts';
import { formatDuration } from '../values/index.ts';
import type { Failure } from './failure.ts';
import { hasTimeline } from './target.ts';

/**
 * The same for a violation that is one only because time has passed (bounded liveness, found in the
 * order of virtual time). The scenario's timeline says when faults are over; one that has none gets
 * the end of the plan with which the search made the run, or what the search did to end all faults.
 */
export function caughtInTime(caught: Failure): Failure | null {
  const { subject, violation, steps, peaceFrom } = caught;
  const isWritten = subject.scenario.faults.length > 0;
  const end =
    peaceFrom === undefined
      ? [{ at: formatDuration(HEAL_AT_US), heal: 'all' }]
      : steps
          .slice(peaceFrom)
          .flatMap(({ fault, at = 0 }) => (fault && writeEntry(fault, at)) ?? []);
  const text = editScenario(subject.text, [
    ...(isWritten ? [] : [{ path: ['faults'], value: end }]),
    { path: ['invariants'], value: [violation.invariant] },
  ]);
  const timed = trySubject(text, subject.file, subject.catalogue);
  return typeof timed === 'string' ? null : { ...caught, subject: timed, inTime: true };
}

/** Bounded liveness has spoken long before. */
const FAULT_FREE = '30s';

/**
 * A standstill in time, told by what led to it: the events before all faults ended. How they end
 * is not shrunk, for nobody owes progress under faults; then time goes on by itself, and nothing is
 * late that was only left out. Null for other violations, and where a timeline has a say.
 */
export function caughtFaultFree(caught: Failure): Failure | null {
  const { subject, violation, steps, peaceFrom } = caught;
  if (peaceFrom === undefined || hasTimeline(subject)) return null;
  const rest = steps.slice(peaceFrom);
  const end = rest.findIndex(({ fault }) => fault === undefined);
  const faults = rest.slice(0, end < 0 ? rest.length : end).flatMap(({ fault }) => fault ?? []);
  // Other schedules may take longer, but not many times as long.
  const forUs = 2 * (violation.at - (rest[0]?.at ?? 0));
  const text = editScenario(subject.text, [
    { path: ['duration'], value: FAULT_FREE },
    { path: ['invariants'], value: [violation.invariant] },
  ]);
  const healed = trySubject(text, subject.file, subject.catalogue);
  if (typeof healed === 'string') return null;
  return {
    ...caught,
    subject: healed,
    steps: steps.slice(0, peaceFrom),
    faultFree: { faults, forUs },
  };
}
