/** A subject under search: its worlds, and how a violating run of it is shrunk. */
import {
  isEventual,
  nodeName,
  run,
  type FaultAction,
  type Violation,
  type World,
} from '../engine/index.ts';
import { editScenario, mayLie, writeEntry } from '../scenario/index.ts';
import { formatDuration } from '../values/index.ts';
import {
  defaultPortfolio,
  defaultProbes,
  defaultScope,
  driftBoundOf,
  HEAL_AT_US,
  portfolioFor,
  scopeFor,
  UnderSearch,
  type Probe,
} from '../search/index.ts';
import type { Found, MakeWorld, Portfolio, Scope, Search } from '../search/index.ts';
import { variantOf, type ShrinkRequest } from '../shrink/index.ts';
import type { Step } from '../trace/index.ts';
import { historyOf } from '../history/index.ts';
import { begin } from './notes.ts';
import { trySubject, type Subject } from '../run/index.ts';
import { tuned } from './tuning.ts';
import { variantWorld } from './variants.ts';

export interface HuntOptions {
  readonly seed: string;
  readonly portfolio?: Portfolio;
  readonly scope?: Partial<Scope>;
}

/** The search of a subject: its schedule happens first, then whatever the strategies choose. */
export function searchOf(subject: Subject, options: HuntOptions): Search {
  const { seed, portfolio = defaultPortfolio, scope = {} } = options;
  const { world } = subject.prepare(seed);
  const about = {
    mayLie: mayLie(subject.scenario.network_assumptions),
    leansOnClocks: driftBoundOf(world) !== null,
    assumesSynchrony: world.protocol.assumesSynchrony === true,
    runsPrograms: world.protocol.onKill !== undefined,
    hasClients: world.clients !== null,
    writesTakeTime: world.disk.syncUs > 0,
    // Bounded liveness is checked, and no fault of a timeline comes when all is healed.
    promisesProgress: !hasTimeline(subject) && world.invariants.some(isEventual),
  };
  const suited = {
    ...(about.leansOnClocks ? patience(subject) : {}),
    ...(about.assumesSynchrony ? synchrony : {}),
  };
  return {
    makeWorld: worldsOf(subject),
    scope: scopeOf(subject, { ...suited, ...scope }),
    portfolio: portfolioFor(portfolio, about),
    probes: about.hasClients ? [...defaultProbes, confirmed] : defaultProbes,
    seed,
  };
}

/** A history without a success is linearizable, whatever the nodes do. */
const confirmed: Probe = {
  id: 'confirmed',
  title: 'an operation of a client succeeds',
  holds: (world) => historyOf(world).some(({ outcome }) => outcome === 'ok'),
};

/** What may go wrong with messages where silence means a crash: nothing. */
const synchrony: Partial<Scope> = { drops: 0, duplicates: 0, partitions: 0 };

function hasTimeline({ scenario }: Subject): boolean {
  return scenario.faults.length > 0 || scenario.random_faults !== undefined;
}

/** A lease that is over shows only to whoever asks again and again while it is. */
function patience({ scenario }: Subject): Partial<Scope> {
  const clients = scenario.workload?.clients ?? 0;
  return clients > 2 ? { operations: defaultScope.operations * clients } : {};
}

/** How far a search of the subject goes; an administrator's requests belong to its protocol. */
export function scopeOf({ scenario, catalogue }: Subject, scope: Partial<Scope>): Scope {
  const { protocol, options, mutants, cluster_config: cluster, workload } = scenario;
  const nodes = Array.from({ length: cluster.nodes }, (_, i) => nodeName(i));
  const entry = catalogue.protocols.get(protocol);
  const requests = entry?.searchRequests?.(options, nodes, mutants) ?? [];
  const hasClients = workload !== undefined && workload.clients > 0;
  return { ...scopeFor(cluster.nodes, hasClients), requests, ...scope };
}

/** Makes worlds in which the schedule of the scenario has been performed. */
export function worldsOf(subject: Subject): MakeWorld {
  return (seed, strategy) => begin(tuned(subject, seed), seed, strategy).world;
}

/** The step of its schedule that cannot be performed, as a sentence; null: all of them can. */
export function scheduleProblem(subject: Subject, seed: string): string | null {
  const { failure } = begin(subject, seed);
  if (failure === null) return null;
  return `step ${failure.step + 1} of the schedule cannot be performed: ${failure.reason}`;
}

/** A violating run in the form in which it is shrunk. */
export interface Catch {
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
}

/** How the faults of a run end, and how long it may then take until something is wrong. */
interface FaultFreePhase {
  readonly faults: readonly FaultAction[];
  readonly forUs: number;
}

/** What a search has found, with the events of the schedule in front. */
export function catchOf(searched: Subject, found: Found): Catch {
  const { worldSeed: seed, violation, atEnd, peaceFrom } = found;
  const subject = tuned(searched, seed);
  const { steps } = begin(subject, seed);
  const all = [...steps, ...found.steps];
  const faultFree = peaceFrom === undefined ? {} : { peaceFrom: steps.length + peaceFrom };
  return { subject, seed, steps: all, violation, atEnd, inTime: false, ...faultFree };
}

/**
 * The same for a violation that is one only because time has passed (bounded liveness, found in the
 * order of virtual time). The scenario's timeline says when faults are over; one that has none gets
 * the end of the plan with which the search made the run, or what the search did to end all faults.
 */
export function caughtInTime(caught: Catch): Catch | null {
  const { subject, violation, steps, peaceFrom } = caught;
  const hasTimeline = subject.scenario.faults.length > 0;
  const end =
    peaceFrom === undefined
      ? [{ at: formatDuration(HEAL_AT_US), heal: 'all' }]
      : steps
          .slice(peaceFrom)
          .flatMap(({ fault, at = 0 }) => (fault && writeEntry(fault, at)) ?? []);
  const text = editScenario(subject.text, [
    ...(hasTimeline ? [] : [{ path: ['faults'], value: end }]),
    { path: ['invariants'], value: [violation.invariant] },
  ]);
  const timed = trySubject(text, subject.file, subject.catalogue);
  return typeof timed === 'string' ? null : { ...caught, subject: timed, inTime: true };
}

/** Bounded liveness has spoken long before. */
const FAULT_FREE = '30s';
const MOST_EVENTS = 20_000;

/**
 * A standstill in time, told by what led to it: the events before all faults ended. How they end
 * is not shrunk, for nobody owes progress under faults; then time goes on by itself, and nothing is
 * late that was only left out. Null for other violations, and where a timeline has a say.
 */
export function caughtFaultFree(caught: Catch): Catch | null {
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
export function shrinkRequestOf(caught: Catch): ShrinkRequest {
  const { subject, seed, steps, violation, atEnd, inTime, faultFree } = caught;
  const { world } = subject.prepare(seed);
  return {
    // The end of all faults names nodes: they stay.
    makeWorld: (variant, observer) =>
      faultFree !== undefined && variant.nodes !== world.nodes
        ? null
        : variantWorld(subject, variant, seed, { violation, inTime }, observer),
    variant: variantOf(world),
    steps,
    violation,
    ...(atEnd ? { settle: (ended: World) => ended.finish() } : {}),
    ...(faultFree ? { settle: (ended: World) => goOn(ended, faultFree) } : {}),
  };
}
