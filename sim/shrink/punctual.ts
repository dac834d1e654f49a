/**
 * Removing an event delays it for ever. That is outside the assumptions of a protocol that treats
 * silence as a crash: the correct protocol would fail the shrunk run too.
 */
import { needsTime, playNow, punctual, type Failure } from '../play/index.ts';
import { EventKind, firstInTime, type World } from '../engine/index.ts';
import type { Fault, TimedFault } from '../faults/index.ts';
import type { Subject } from '../load/run/index.ts';
import { searchedModelOf } from '../scenario/index.ts';
import { isSameKind } from './steps/index.ts';
import { withFaultsGoingOn, type RunObserver } from '../trace/index.ts';

/** Whether the scenario's fault model or its protocol limits how late an event may be. */
export function limitsLateness({ scenario, catalogue }: Subject): boolean {
  const protocol = catalogue.protocols.get(scenario.protocol)?.create(scenario.mutants);
  return searchedModelOf(scenario) !== null || protocol?.assumesSynchrony === true;
}

/** The faults under which every message still arrives on time, or at a node that is down. */
const SYNCHRONOUS: readonly string[] = ['crash', 'cut-broadcast', 'kill', 'restart', 'request'];

/**
 * Marks a run that kept limits which its world does not enforce, and gives it a timeline if one
 * reproduces it. A run that has left the limits already, as a lesson's does, stays as it is.
 */
export function withinAssumptions(failure: Failure): Failure {
  const { subject, seed, steps, timeline } = failure;
  const { scenario } = subject;
  const isEnforced = scenario.allowed_faults !== undefined || scenario.slow_nodes === true;
  if (isEnforced || !limitsLateness(subject)) return failure;
  if (searchedModelOf(scenario) === null) {
    const { network } = subject.prepare(seed).world;
    const hasOnlyCrashes = steps.every(({ fault }) => !fault || SYNCHRONOUS.includes(fault.kind));
    if (!hasOnlyCrashes || network.lossPpm > 0) return failure;
  }
  if (timeline !== undefined) return { ...failure, isPunctual: true };
  const faults = faultsIfPunctual(failure);
  if (faults === null) return failure;
  const marked = { ...failure, isPunctual: true };
  const isPlain = scenario.schedule.length + scenario.faults.length === 0;
  return isPlain && !needsTime(failure) ? withTimeline(marked, faults) : marked;
}

/** The faults of the run with their times; null if one of its events overtook an earlier one. */
function faultsIfPunctual({ subject, seed, steps }: Failure): TimedFault[] | null {
  const faults: TimedFault[] = [];
  let isLate = false as boolean;
  let world!: World;
  const observer: RunObserver = {
    begin: (begun) => void (world = begun),
    afterEvent() {},
    beforeEvent(event) {
      isLate ||= firstInTime(world, event) !== null;
      if (event.kind === EventKind.fault)
        faults.push({ atUs: event.at, fault: event.payload as Fault });
    },
  };
  const run = { subject, seed, steps: steps.map(withFaultsGoingOn) };
  playNow(run, { observers: [observer], adapt: punctual });
  return isLate ? null : faults;
}

function withTimeline(failure: Failure, faults: readonly TimedFault[]): Failure {
  const { subject, seed, violation } = failure;
  const durationUs = Math.max(subject.scenario.duration, 1000 * Math.ceil(violation.at / 1000 + 1));
  // A fault of a timeline comes before other events of its time, and a step may have come after.
  for (const laterUs of [1, 0]) {
    const moved = faults.map((one) => ({ ...one, atUs: one.atUs + laterUs }));
    const timeline = { faults: moved, durationUs };
    const again = playNow({ subject, seed, timeline });
    const isSame = again.violation !== null && isSameKind(again.violation, violation);
    if (isSame && again.counters.events <= failure.steps.length) return { ...failure, timeline };
  }
  return failure;
}
