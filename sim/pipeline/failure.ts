/** A violating run in the form in which it is shrunk. */
import { endingIn, isEventual, run, timed } from '../engine/index.ts';
import type { FaultAction, Violation, World } from '../engine/index.ts';
import { permits, type Fault } from '../faults/index.ts';
import type { Subject } from '../run/index.ts';
import { faultModelOf } from '../scenario/index.ts';
import { UnderSearch, type Found, type RunTimeline } from '../search/index.ts';
import { variantOf, type ShrinkRequest, type Variant } from '../shrink/index.ts';
import type { Step } from '../trace/index.ts';
import { begin } from './notes.ts';
import { tuned } from './tuning.ts';
import { variantWorld } from './variants.ts';

export interface Failure {
  readonly subject: Subject;
  /** The seed of its world. */
  readonly seed: string;
  /** All of its events, those of the scenario's schedule included. */
  readonly steps: readonly Step[];
  readonly violation: Violation;
  /** Seen only when monitors were asked at the end of the run. */
  readonly atEnd: boolean;
  /** Time is meant: events that do not happen in time are what is wrong. */
  readonly inTime: boolean;
  /** How all faults end behind the steps; then time goes on by itself, as the scenario says. */
  readonly faultFree?: FaultFreePhase;
  /** The step from which on faults end, and then time alone goes on; absent: no such step. */
  readonly peaceFrom?: number;
  /** Set when the subject, the seed and this timeline alone give the run. */
  readonly timeline?: RunTimeline;
  /** What is simpler about its world than the subject says; left out: nothing. */
  readonly variant?: Variant;
}

/** How the faults of a run end, and how long it may then take until something is wrong. */
interface FaultFreePhase {
  readonly faults: readonly FaultAction[];
  readonly forUs: number;
}

/** What a search has found, with the events of the schedule in front. */
export function failureOf(searched: Subject, found: Found): Failure {
  const { worldSeed: seed, violation, atEnd, peaceFrom, timeline } = found;
  const subject = tuned(searched, seed);
  const { steps } = begin(subject, seed, timed, timeline);
  const all = [...steps, ...found.steps];
  const faultFree = peaceFrom === undefined ? {} : { peaceFrom: steps.length + peaceFrom };
  return {
    subject,
    seed,
    steps: all,
    violation,
    atEnd,
    inTime: false,
    ...faultFree,
    ...(timeline && { timeline }),
  };
}

/** Whether the violation is one only because time has passed. */
export function needsTime({ subject, seed, violation: { invariant } }: Failure): boolean {
  const { world } = begin(subject, seed);
  const known = world.config.invariants.find(({ id }) => id === invariant);
  return isEventual(known ?? { id: invariant }) || endingIn(world).includes(invariant);
}

const MOST_EVENTS = 20_000;

/** Ends all faults and lets time pass. */
function goOn(world: World, { faults, forUs }: FaultFreePhase): Violation | null {
  if (world.director instanceof UnderSearch) world.director.isOver = true;
  for (const fault of faults) {
    if (world.violation === null) world.perform(world.scheduleFault(world.now, fault));
  }
  run(world, { untilUs: world.now + forUs, maxEvents: MOST_EVENTS });
  return world.violation;
}

/** The request to shrink it; callers add progress and interruption. */
export function shrinkRequestOf(failure: Failure): ShrinkRequest {
  const { subject, seed, steps, violation, atEnd, inTime, faultFree } = failure;
  const { world } = subject.prepare(seed);
  const model = faultModelOf(subject.scenario);
  // The scenario's own faults need not be in its model.
  const own = new Set(steps.map(({ fault }) => JSON.stringify([fault?.kind, fault?.['nodes']])));
  const allows = (fault: FaultAction) =>
    permits(model ?? {}, fault as Fault) || own.has(JSON.stringify([fault.kind, fault['nodes']]));
  return {
    // The end of all faults names nodes: they stay.
    makeWorld: (variant, observer) =>
      faultFree !== undefined && variant.nodes !== world.nodes
        ? null
        : variantWorld(subject, variant, seed, { violation, inTime }, observer),
    variant: failure.variant ?? variantOf(world),
    steps,
    violation,
    ...(model && { allows }),
    ...(atEnd ? { settle: (ended: World) => ended.finish() } : {}),
    ...(faultFree ? { settle: (ended: World) => goOn(ended, faultFree) } : {}),
  };
}
