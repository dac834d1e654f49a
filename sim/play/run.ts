/** A violating run in the form that the shrinkers take. */
import { endingIn, EventKind, isEventual, run, UnderSearch } from '../engine/index.ts';
import type { FaultAction, Violation, World } from '../engine/index.ts';
import {
  isMemberCheck,
  needsWholePhase,
  PROBE_US,
  sendCommands,
  stallSoFar,
} from '../progress/index.ts';
import { probe } from '../faults/index.ts';
import type { Subject } from '../load/run/index.ts';
import type { RunTimeline } from '../search/index.ts';
import type { Variant } from '../shrink/steps/index.ts';
import type { Step } from '../trace/index.ts';
import { begin } from '../play/begin.ts';

export interface Failure {
  readonly subject: Subject;
  /** The seed of its world. */
  readonly seed: string;
  /** All of its events, those of the scenario's schedule included. */
  readonly steps: readonly Step[];
  readonly violation: Violation;
  /** True if the violation appears only in the checks at the end of the run. */
  readonly atEnd: boolean;
  /** The phase that follows the steps of a liveness failure; see `asLivenessFailure`. */
  readonly faultFree?: FaultFreePhase;
  /** The index of the step at which the search began to end all faults, if it did. */
  readonly faultFreeFrom?: number;
  /** Set if the subject, the seed and this timeline are enough to reproduce the run. */
  readonly timeline?: RunTimeline;
  /** Only in a candidate of a shrink: its programs get this long to recover. */
  readonly shortWaitUs?: number | undefined;
  /** The shrinker found no way to do without behaviour that Linux rarely shows. */
  readonly hasRare?: boolean;
  /** How the world is simplified compared with the subject. Absent if it is not. */
  readonly variant?: Variant;
  /** Its events happened when they were due, and so must those of every candidate. */
  readonly isPunctual?: boolean;
}

/** The end of a liveness failure, which is the same for every candidate of a shrink. */
export interface FaultFreePhase {
  /** These actions end all faults, except those that lasted to the end of the original run. */
  readonly faults: readonly FaultAction[];
  /** How long the run continues after those actions. */
  readonly forUs: number;
  /** After that, the leader gets this many puts, `PROBE_US` apart. */
  readonly probes: number;
  readonly maxEvents: number;
}

/** Whether the violation depends on elapsed time, as a liveness violation does. */
export function needsTime({ subject, seed, violation: { invariant } }: Failure): boolean {
  const { world } = begin(subject, seed);
  const known = world.config.invariants.find(({ id }) => id === invariant);
  return isEventual(known ?? { id: invariant }) || endingIn(world).includes(invariant);
}

/** Events between two checks whether the invariant has seen progress. */
const STRIDE = 64;

/** The time at which the probes start. `atEnd` checks run only after the scenario's duration. */
export function quietUntil(world: World, { forUs }: FaultFreePhase): number {
  const lastsUs = endingIn(world).length > 0 ? (world.config.lastsUs ?? 0) : 0;
  return Math.max(world.now + forUs, lastsUs);
}

/** Returns false if a fault would outlast the phase. */
function endFaults(world: World, phase: FaultFreePhase): boolean {
  // A fault that a step has scheduled, such as the kill after a stop, would never be ended.
  let isFaultPending = false;
  world.schedule.each(({ kind, payload }) => {
    // A single lie needs no end.
    isFaultPending ||= kind === EventKind.fault && (payload as FaultAction).kind !== 'lie';
  });
  if (isFaultPending) return false;
  for (const [i, fault] of phase.faults.entries()) {
    // The invariant's deadline counts from the last of these actions.
    const { director } = world;
    if (director instanceof UnderSearch) director.isOver = i === phase.faults.length - 1;
    performFault(world, fault);
  }
  return true;
}

function performFault(world: World, fault: FaultAction): void {
  if (world.violation === null) world.perform(world.scheduleFault(world.now, fault));
}

/** Whether the first commands of its check find the world in the stall of `violation`. */
export function seemsStalled(
  world: World,
  phase: FaultFreePhase,
  violation: Violation,
  commands: number,
): boolean {
  if (!endFaults(world, phase)) return false;
  sendCommands(world, commands);
  return world.violation === null && stallSoFar(world, violation.invariant) === violation.key;
}

/** Ends the faults and lets time pass, until the invariant is violated or has seen progress. */
export function passTime(world: World, phase: FaultFreePhase, id: string): Violation | null {
  if (!endFaults(world, phase)) return null;
  if (isMemberCheck(id)) {
    sendCommands(world);
    return world.violation;
  }
  const isOpen = () => world.unjudged.includes(id);
  const needsAll = world.config.invariants.some((one) => one.id === id && needsWholePhase(one));
  const mayStopEarly = !needsAll && isOpen() && !endingIn(world).includes(id);
  const lastEvent = world.counters.events + phase.maxEvents;
  let untilUs = quietUntil(world, phase);
  for (let probes = 0; world.counters.events < lastEvent;) {
    const { reason } = run(world, { untilUs, maxEvents: STRIDE });
    if (reason === 'violation' || (mayStopEarly && !isOpen())) break;
    if (reason === 'events') continue;
    if (probes === phase.probes) break;
    performFault(world, probe(++probes));
    untilUs += PROBE_US;
  }
  return world.violation;
}
