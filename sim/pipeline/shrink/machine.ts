/** Removes the harsh machine behaviours that a failure does not need, and lists the rest. */
import { ModuleError, NotSimulatedError, timed, World } from '../../engine/index.ts';
import { EventKind, eventStem, type Observer } from '../../engine/index.ts';
import type { TimedFault } from '../../faults/index.ts';
import { subjectOf, type Subject } from '../../run/index.ts';
import {
  behaviourNames,
  drawMachine,
  editScenario,
  machineBehaviours,
  nodeKindOf,
} from '../../scenario/index.ts';
import type { MachineBehaviour, MachinePlan } from '../../scenario/index.ts';
import { isSameKind } from '../../shrink/index.ts';
import { followSteps, runInSlices, type Trace } from '../../trace/index.ts';
import type { Failure } from '../failure.ts';
import { prepareWith } from '../notes.ts';
import type { TimelineShrink } from './timeline.ts';
import type { Moment } from './simpler-timelines.ts';
import { realign } from './realign.ts';

/** One occurrence of a harsh behaviour. */
interface Occasion {
  readonly behaviour: MachineBehaviour;
  readonly host: string;
  readonly nth: number;
  readonly text: string;
}

interface Run {
  readonly failure: Failure;
  readonly plan: MachinePlan;
  readonly occasions: readonly Occasion[];
  /** The run's messages and syncs. Timers are excluded because machine delays add some. */
  readonly moments: readonly Moment[];
  /** Null if a rule or a program could not run. */
  readonly world: World | null;
}

type Work<Result> = Generator<void, Result, unknown>;

/** A report lists at most this many occurrences of a behaviour. */
const NAMED = 3;
/** Moving faults costs one run per fault, so it is tried only up to this many faults. */
const MOST_MOVED = 4;

/**
 * Returns the failure on a milder machine, or the same object if no milder one fails. Removes whole
 * behaviours first and then, with `byOccasion`, single occurrences. Yields between runs.
 */
export function* shrinkMachine(
  failure: Failure,
  { budget, isOver }: TimelineShrink,
  byOccasion: boolean,
): Work<Failure> {
  const found = drawMachine(failure.subject.scenario, failure.seed);
  const active = behaviourNames.filter((name) => found[name] !== false);
  if (nodeKindOf(failure.subject).machine === undefined || active.length === 0) return failure;
  let events = 0;
  let best: Run = { failure, plan: found, occasions: [], moments: [], world: null };
  const isSpent = () => events >= budget || isOver();

  function* attempt(plan: MachinePlan, faults?: readonly TimedFault[]): Work<Run> {
    const { subject, timeline } = best.failure;
    const moved = timeline && faults && { timeline: { ...timeline, faults } };
    const run = yield* runAgain(
      { ...best.failure, ...moved, subject: withMachine(subject, plan) },
      isOver,
    );
    events += run.world?.counters.events ?? 0;
    return { ...run, plan };
  }
  /** Keeps the plan if the violation still happens with it. */
  function* accepts(plan: MachinePlan, faults?: readonly TimedFault[]): Work<boolean> {
    if (isSpent()) return false;
    const run = yield* attempt(plan, faults);
    const violation = run.world?.violation;
    if (!violation || !isSameKind(violation, failure.violation)) return false;
    best = run;
    return true;
  }
  function* acceptsWithMovedFaults(plan: MachinePlan): Work<boolean> {
    const faults = best.failure.timeline?.faults ?? [];
    if (faults.length === 0 || faults.length > MOST_MOVED || isSpent()) return false;
    const moved = yield* realign(faults, best.moments, function* (some) {
      return (yield* attempt(plan, some)).moments;
    });
    return moved.some(({ atUs }, i) => atUs !== faults[i]?.atUs) && (yield* accepts(plan, moved));
  }
  const without = (names: readonly MachineBehaviour[]): MachinePlan => ({
    ...best.plan,
    ...Object.fromEntries(names.map((name) => [name, false])),
  });
  const remaining = () => active.filter((name) => best.plan[name] !== false);

  if (!(yield* accepts(without(active))) && active.length > 1) {
    for (const name of active) yield* accepts(without([name]));
  }
  if (!byOccasion || remaining().length === 0) return best.failure;
  if (best.world === null && !(yield* accepts(found))) return failure;
  for (const name of remaining()) yield* acceptsWithMovedFaults(without([name]));
  for (const name of remaining()) {
    let kept = distinct(best.occasions).filter(({ behaviour }) => behaviour === name);
    const only = (some: readonly Occasion[]) => ({ ...best.plan, [name]: byHost(some) });
    if (kept.length === 0 || !(yield* accepts(only(kept)))) continue;
    for (let size = kept.length >> 1; size > 0; size >>= 1) {
      for (let from = 0; from < kept.length && size < kept.length && !isSpent();) {
        const rest = kept.toSpliced(from, size);
        if (yield* accepts(only(rest))) kept = rest;
        else from += size;
      }
    }
  }
  return best.failure;
}

/** Lines for a report: what the machine did in a shrunk run, by behaviour. */
export function machineNeeds({ subject, seed }: Failure, { events }: Trace): string[] {
  const { scenario } = subject;
  if (nodeKindOf(subject).machine === undefined) return [];
  const plan = drawMachine(scenario, seed);
  const all = events.flatMap(({ logs = [] }) => logs.flatMap(({ event }) => occasionsIn(event)));
  return behaviourNames.flatMap((name) => {
    // A shrink that has tested a behaviour writes it into the scenario.
    const isTested = typeof scenario.machine === 'object' && scenario.machine[name] !== undefined;
    if (plan[name] === false || !isTested) return [];
    const own = all.filter(({ behaviour }) => behaviour === name);
    const texts = own.slice(0, NAMED).map(({ host, text }) => `${host}: ${text}`);
    if (own.length > NAMED) texts.push(`and ${own.length - NAMED} more`);
    if (own.length === 0) texts.push(machineBehaviours[name].description);
    return texts.map((text) => `${name}: ${text}`);
  });
}

function withMachine(subject: Subject, plan: MachinePlan): Subject {
  const value = behaviourNames.every((name) => plan[name] === false) ? 'mild' : plan;
  const text = editScenario(subject.text, [{ path: ['machine'], value }]);
  return { ...subject, ...subjectOf(text, subject.file, subject.catalogue) };
}

/** Runs the failure's timeline, or replays its steps. */
function* runAgain(failure: Failure, interrupted: () => boolean): Work<Omit<Run, 'plan'>> {
  const { subject, seed, timeline, steps, atEnd } = failure;
  const seen = { failure, occasions: [] as Occasion[], moments: [] as Moment[] };
  const observer: Observer = {
    afterEvent(world, { at, event }) {
      if (event.kind !== EventKind.message && event.kind !== EventKind.disk) return;
      const { isStarting, readyAt } = world as World;
      if (!isStarting)
        seen.moments.push({ atUs: at - readyAt, what: eventStem(world as World, event) });
    },
    onLog: (_node, event) => void seen.occasions.push(...occasionsIn(event)),
  };
  const prepared = prepareWith(subject, seed, timeline);
  try {
    if (timeline === undefined) {
      const world = new World(prepared.world, timed, observer);
      followSteps(world, steps);
      if (atEnd && world.violation === null) world.finish();
      yield;
      return { ...seen, world };
    }
    const slices = runInSlices(prepared, { observers: [observer], interrupted }, 512);
    for (;;) {
      const { done, value } = slices.next();
      yield;
      if (done === true) return { ...seen, world: value.world };
    }
  } catch (error) {
    if (!(error instanceof ModuleError || error instanceof NotSimulatedError)) throw error;
    return { ...seen, world: null };
  }
}

function occasionsIn({ event, context }: { event: string; context?: unknown }): Occasion[] {
  return event === 'machine' ? [context as Occasion] : [];
}

/** Each process of a host counts from 1, and a number in a plan applies to all of them. */
function distinct(occasions: readonly Occasion[]): Occasion[] {
  const named = occasions.map((one) => [`${one.behaviour} ${one.host} ${one.nth}`, one] as const);
  return [...new Map(named).values()];
}

function byHost(occasions: readonly Occasion[]): Record<string, number[]> {
  const hosts = new Map<string, number[]>();
  for (const { host, nth } of occasions) hosts.set(host, [...(hosts.get(host) ?? []), nth]);
  return Object.fromEntries(hosts);
}
