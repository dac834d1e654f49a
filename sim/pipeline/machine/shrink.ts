/** Removes the harsh behaviours of the machine that a failure does not need; names the others. */
import { ModuleError, NotSimulatedError, timed, World } from '../../engine/index.ts';
import type { Observer } from '../../engine/index.ts';
import { subjectOf, type Subject } from '../../run/index.ts';
import {
  behaviourNames,
  drawMachine,
  editScenario,
  machineBehaviours,
} from '../../scenario/index.ts';
import type { MachineBehaviour, MachinePlan } from '../../scenario/index.ts';
import { isSameKind } from '../../shrink/index.ts';
import { followSteps, runInSlices, type Trace } from '../../trace/index.ts';
import type { Failure } from '../failure.ts';
import { prepareWith } from '../notes.ts';
import type { TimelineShrink } from '../shrink-timeline.ts';

/** One time that a machine behaved harshly. */
interface Occasion {
  readonly behaviour: MachineBehaviour;
  readonly host: string;
  readonly nth: number;
  readonly text: string;
}

interface Run {
  readonly plan: MachinePlan;
  readonly subject: Subject;
  readonly occasions: readonly Occasion[];
}

type Work<Result> = Generator<void, Result, unknown>;

/** A report names this many occasions of a behaviour. */
const NAMED = 3;

/**
 * The failure on a milder machine, or the same object if there is none. Whole behaviours are
 * removed first, and with `byOccasion` single occasions of the others. Yields between runs.
 */
export function* shrinkMachine(
  failure: Failure,
  { budget, isOver }: TimelineShrink,
  byOccasion: boolean,
): Work<Failure> {
  const found = drawMachine(failure.subject.scenario, failure.seed);
  const active = behaviourNames.filter((name) => found[name] !== false);
  if (failure.subject.scenario.programs === undefined || active.length === 0) return failure;
  let events = 0;
  let best: Run | null = null;
  const current = () => best?.plan ?? found;
  const isSpent = () => events >= budget || isOver();

  /** Keeps the plan if the violation still happens with it. */
  function* accepts(plan: MachinePlan): Work<boolean> {
    if (isSpent()) return false;
    const subject = withMachine(failure.subject, plan);
    const occasions: Occasion[] = [];
    const world = yield* runAgain({ ...failure, subject }, occasions, isOver);
    events += world?.counters.events ?? 0;
    if (!world?.violation || !isSameKind(world.violation, failure.violation)) return false;
    best = { plan, subject, occasions };
    return true;
  }
  const without = (names: readonly MachineBehaviour[]): MachinePlan => ({
    ...current(),
    ...Object.fromEntries(names.map((name) => [name, false])),
  });
  const latest = (): Run | null => best;

  if (!(yield* accepts(without(active))) && active.length > 1) {
    for (const name of active) yield* accepts(without([name]));
  }
  const needed = byOccasion ? active.filter((name) => current()[name] !== false) : [];
  if (needed.length > 0 && latest() === null) yield* accepts(found);
  for (const name of needed) {
    let kept = distinct(latest()?.occasions ?? []).filter(({ behaviour }) => behaviour === name);
    const only = (some: readonly Occasion[]) => ({ ...current(), [name]: byHost(some) });
    if (kept.length === 0 || !(yield* accepts(only(kept)))) continue;
    for (let size = kept.length >> 1; size > 0; size >>= 1) {
      for (let from = 0; from < kept.length && size < kept.length && !isSpent();) {
        const rest = kept.toSpliced(from, size);
        if (yield* accepts(only(rest))) kept = rest;
        else from += size;
      }
    }
  }
  const subject = latest()?.subject;
  return subject === undefined ? failure : { ...failure, subject };
}

/** Lines for a report: what the machine did in a shrunk run, by behaviour. */
export function machineNeeds({ subject, seed }: Failure, { events }: Trace): string[] {
  const { scenario } = subject;
  if (scenario.programs === undefined) return [];
  const plan = drawMachine(scenario, seed);
  const all = events.flatMap(({ logs = [] }) => logs.flatMap(({ event }) => occasionsIn(event)));
  return behaviourNames.flatMap((name) => {
    // A shrink that has tested a behaviour writes it into the scenario.
    const isTested = typeof scenario.machine === 'object' && scenario.machine[name] !== undefined;
    if (plan[name] === false || !isTested) return [];
    const own = distinct(all).filter(({ behaviour }) => behaviour === name);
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

/** The world after the failure's timeline or steps; null: a rule or a program could not run. */
function* runAgain(
  { subject, seed, timeline, steps, atEnd }: Failure,
  occasions: Occasion[],
  interrupted: () => boolean,
): Work<World | null> {
  const observer: Observer = {
    afterEvent() {},
    onLog: (_node, event) => void occasions.push(...occasionsIn(event)),
  };
  const prepared = prepareWith(subject, seed, timeline);
  try {
    if (timeline === undefined) {
      const world = new World(prepared.world, timed, observer);
      followSteps(world, steps);
      if (atEnd && world.violation === null) world.finish();
      yield;
      return world;
    }
    const slices = runInSlices(prepared, { observers: [observer], interrupted }, 512);
    for (;;) {
      const { done, value } = slices.next();
      yield;
      if (done === true) return value.world;
    }
  } catch (error) {
    if (error instanceof ModuleError || error instanceof NotSimulatedError) return null;
    throw error;
  }
}

function occasionsIn({ event, context }: { event: string; context?: unknown }): Occasion[] {
  return event === 'machine' ? [context as Occasion] : [];
}

/** Each process of a host counts from 1, and a plan names a number for all of them. */
function distinct(occasions: readonly Occasion[]): Occasion[] {
  const named = occasions.map((one) => [`${one.behaviour} ${one.host} ${one.nth}`, one] as const);
  return [...new Map(named).values()];
}

function byHost(occasions: readonly Occasion[]): Record<string, number[]> {
  const hosts = new Map<string, number[]>();
  for (const { host, nth } of occasions) hosts.set(host, [...(hosts.get(host) ?? []), nth]);
  return Object.fromEntries(hosts);
}
