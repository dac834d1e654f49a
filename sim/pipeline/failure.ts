/** A violating run in the form that the shrinkers take. */
import { endingIn, EventKind, isEventual, run, timed, UnderSearch } from '../engine/index.ts';
import type { FaultAction, Violation, World } from '../engine/index.ts';
import { isMemberCheck, sendCommands, stallSoFar } from '../faults/index.ts';
import { needsWholePhase, permits, probe, PROBE_US, type Fault } from '../faults/index.ts';
import { changed, withFields, type Subject } from '../load/run/index.ts';
import { formatDuration } from '../support/values/index.ts';
import { nodeKindOf, searchedModelOf, setting } from '../scenario/index.ts';
import type { Found, RunTimeline } from '../search/index.ts';
import {
  variantOf,
  type MakeWorld,
  type ShrinkRequest,
  type Variant,
} from '../search/shrink/index.ts';
import type { Step } from '../trace/index.ts';
import { begin } from './save/event-labels.ts';
import { withUsualRun } from './ending/usual-run.ts';
import { tuned } from './find/tuning.ts';
import { startupOf, variantWorld } from './shrink/variants.ts';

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

/** Writes into the scenario which checks the run ends early, so that every shrunk run does too. */
export function withEndedChecks(subject: Subject, timeline?: RunTimeline): Subject {
  const ended = Object.entries(timeline?.checkedUntil ?? {});
  if (ended.length === 0) return subject;
  const { usual_run: usual } = subject.scenario;
  const ids = new Set([...(usual?.ended_early ?? []), ...ended.map(([id]) => id)]);
  const edits = [
    ...ended.map(([id, us]) => ({ path: ['checked_until', id], value: formatDuration(us) })),
    ...(usual === undefined ? [] : setting({ ended_early: [...ids] }, 'usual_run')),
  ];
  return withFields(subject, changed(subject, edits));
}

/** Converts a search result to a failure, prepending the events of the scenario's schedule. */
export function failureOf(searched: Subject, found: Found): Failure {
  const { worldSeed: seed, violation, atEnd, faultFreeFrom, timeline } = found;
  const ran = tuned(searched, seed);
  const subject = timeline ? withEndedChecks(withUsualRun(ran), timeline) : ran;
  const { steps } = begin(subject, seed, timed, timeline);
  const all = [...steps, ...found.steps];
  const faultFree =
    faultFreeFrom === undefined ? {} : { faultFreeFrom: steps.length + faultFreeFrom };
  return {
    subject,
    seed,
    steps: all,
    violation,
    atEnd,
    ...faultFree,
    ...(timeline && { timeline }),
  };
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

/** A check of a class that has no answer after this many commands has seldom one at its end. */
const SHORT_CHECKS = [5, 7];

/** Whether the first commands of its check find the world in the stall of `violation`. */
function seemsStalled(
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

/** Builds the shrink request for a failure. Callers add progress and interruption. */
export function shrinkRequestOf(failure: Failure): ShrinkRequest {
  const { subject, seed, steps, violation, atEnd, faultFree, isPunctual = false } = failure;
  const { world } = subject.prepare(seed);
  const model = searchedModelOf(subject.scenario);
  // The scenario's own faults need not be in its model.
  const own = new Set(steps.map(({ fault }) => JSON.stringify([fault?.kind, fault?.['nodes']])));
  const allows = (fault: FaultAction) =>
    permits(model ?? {}, fault as Fault) || own.has(JSON.stringify([fault.kind, fault['nodes']]));
  const isAsynchronous = model === null && !isPunctual;
  const mayDuplicate =
    isAsynchronous || model?.duplicate !== undefined || world.network.duplicatePpm > 0;
  const isPossible = ({ nodes, weather }: Variant) =>
    // The actions that end the faults name nodes, so no node can be removed.
    (faultFree === undefined || nodes === world.nodes) && (weather !== 'doubled' || mayDuplicate);
  const makeWorld: MakeWorld = (variant, observer) =>
    isPossible(variant)
      ? variantWorld(subject, variant, seed, violation, observer, isPunctual)
      : null;
  return {
    makeWorld,
    variant: failure.variant ?? variantOf(world),
    steps: steps.slice(startupOf(subject, seed).length),
    violation,
    shownBy: nodeKindOf(subject).shownBy,
    ...(model && { allows }),
    ...(atEnd ? { settle: (ended: World) => ended.finish() } : {}),
    ...(faultFree && {
      mustSettle: true,
      settle: (ended: World) => passTime(ended, faultFree, violation.invariant),
    }),
    ...(faultFree &&
      isMemberCheck(violation.invariant) && {
        shortWaits: SHORT_CHECKS.map(
          (commands) => (ended: World) => seemsStalled(ended, faultFree, violation, commands),
        ),
      }),
  };
}
