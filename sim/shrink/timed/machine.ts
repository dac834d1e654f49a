/** Removes the harsh machine behaviours that a failure does not need, and lists the rest. */
import { EventKind, eventStem, type Observer, type Work, type World } from '../../engine/index.ts';
import type { TimedFault } from '../../faults/index.ts';
import { rareIn } from '../../report/index.ts';
import { changed, draftOf, withFields, type Subject } from '../../load/run/index.ts';
import {
  behaviourNames,
  fixedSettings,
  machineBehaviours,
  nodeKindOf,
  setting,
} from '../../scenario/index.ts';
import { restartBehaviours } from '../../scenario/index.ts';
import type { MachineBehaviour, MachineName, MachinePlan } from '../../scenario/index.ts';
import { shownLabel, type Trace, type TraceEvent } from '../../trace/index.ts';
import type { Failure } from '../../play/index.ts';
import { Patience } from '../loop/index.ts';
import { realign } from './realign.ts';
import type { Replayer } from './replayer.ts';
import type { Moment } from './simpler-timelines.ts';
import { isOnlyDelay, shrinkSites, withAllThreads } from './sites.ts';

/** One occurrence of a harsh behaviour. */
interface Occasion {
  readonly behaviour: MachineBehaviour;
  readonly host: string;
  readonly nth: number;
  readonly text: string;
  readonly forUs?: number;
}

interface Run {
  readonly failure: Failure;
  readonly plan: MachinePlan;
  readonly occasions: Occasion[];
  /** The run's messages and syncs. Timers are excluded because machine delays add some. */
  readonly moments: Moment[];
  /** It has something that Linux rarely shows. Undefined if it has not been run. */
  hasRare?: boolean;
}

const ONLY_DELAY = 'delays of up to 2 ms that stop all threads, and so only shift the timing';
/** A report lists at most this many occurrences of a behaviour. */
const NAMED = 3;
/** Moving faults costs one run per fault, so it is tried only up to this many faults. */
const MOST_MOVED = 4;
/** Each try with other occurrences starts the programs again, so few may be in vain. */
const MAX_FAILED_TRIES = 4;

/**
 * Returns the failure on a milder machine, or the same object if no milder one fails. It prefers
 * what Linux does, and removes whole behaviours and then, with `byOccasion`, single occurrences.
 */
export function* shrinkMachine(
  failure: Failure,
  replayer: Replayer,
  byOccasion: boolean,
): Work<Failure> {
  const found = nodeKindOf(failure.subject).machine?.(failure.subject.scenario, failure.seed);
  if (found === undefined) return failure;
  let best: Run = { failure, plan: found, occasions: [], moments: [] };

  function runWith(plan: MachinePlan, faults?: readonly TimedFault[]): Run {
    const { subject, timeline } = best.failure;
    const moved = timeline && faults && { timeline: { ...timeline, faults } };
    const candidate = { ...best.failure, ...moved, subject: withMachine(subject, plan) };
    return { failure: candidate, plan, occasions: [], moments: [], hasRare: false };
  }
  /** Keeps the run if the violation still happens in it. */
  function* accepts(run: Run, isRequired = false): Work<boolean> {
    // A run that Linux shows comes before a shorter one.
    const isAnyLength = run.plan.linux === true && best.plan.linux !== true;
    const how = { observer: observerOf(run), isRequired, isAnyLength };
    const world = yield* replayer.fails(run.failure, how);
    if (world !== null) best = run;
    return world !== null;
  }
  function* acceptsWithMovedFaults(plan: MachinePlan): Work<boolean> {
    const faults = best.failure.timeline?.faults ?? [];
    if (faults.length === 0 || faults.length > MOST_MOVED || replayer.mustStop()) return false;
    const moved = yield* realign(faults, best.moments, function* (some) {
      const run = runWith(plan, some);
      yield* replayer.fails(run.failure, { observer: observerOf(run) });
      return run.moments;
    });
    const hasMoved = moved.some(({ atUs }, i) => atUs !== faults[i]?.atUs);
    return hasMoved && (yield* accepts(runWith(plan, moved)));
  }
  const without = (names: readonly MachineBehaviour[]): MachinePlan => ({
    ...best.plan,
    ...Object.fromEntries(names.map((name) => [name, false])),
  });
  function only(name: MachineBehaviour) {
    const planOf = (some: readonly Occasion[]): MachinePlan => ({
      ...best.plan,
      [name]: some.length > 0 && byHost(some),
    });
    return (some: readonly Occasion[]) => accepts(runWith(planOf(some)));
  }
  function* isObserved(): Work<boolean> {
    return best.hasRare !== undefined || (yield* accepts(runWith(best.plan)));
  }
  const remaining = () => behaviourNames.filter((name) => best.plan[name] !== false);
  /** Its result is a part of the verdict, so the first try does not depend on the budget. */
  function* preferLinux(): Work<void> {
    const { plan, hasRare, failure: before } = best;
    if (plan.linux === true || hasRare === false) return;
    if (yield* accepts(runWith(onLinux(plan)), plan.linux === undefined)) return;
    if (yield* acceptsWithMovedFaults(onLinux(plan))) return;
    if (replayer.interrupted()) return;
    const marked = { ...plan, linux: false };
    const subject = withMachine(before.subject, marked);
    best = { ...best, plan: marked, failure: { ...before, subject } };
  }

  const isMild = yield* accepts(runWith(without(behaviourNames)));
  yield* preferLinux();
  // Even the mild disk may lose what ext4 keeps, where the original run lost something else.
  if (isMild && best.plan.linux !== found.linux && best.hasRare)
    yield* accepts(runWith(onLinux(found)));
  // Switching a behaviour off misses the cache of steps, even if it never occurred.
  if (replayer.isCostly && remaining().length > 2 && (yield* isObserved())) {
    const seen = new Set(best.occasions.map(({ behaviour }) => behaviour));
    const unseen = remaining().filter((name) => !seen.has(name));
    if (unseen.length > 1) yield* accepts(runWith(without(unseen)));
  }
  const active = remaining();
  const acceptsWithout = (name: MachineBehaviour) => accepts(runWith(without([name])));
  for (const [name, attempt] of replayer.queued(active, acceptsWithout)) {
    // The run without any behaviour has been tried.
    if (remaining().length === 1 && (name === active[0] || replayer.isCostly)) break;
    yield* attempt();
  }
  if (best.plan.interruptions === true && (yield* isObserved())) {
    const sites = best.occasions.filter(({ behaviour }) => behaviour === 'interruptions');
    yield* shrinkSites(distinct(sites.toReversed()), only('interruptions'), replayer);
  }
  if (byOccasion && (yield* isObserved())) {
    const patience = new Patience(replayer, MAX_FAILED_TRIES);
    for (const name of remaining()) {
      if (replayer.givesUp(patience)) break;
      if (yield* acceptsWithMovedFaults(without([name]))) patience.renew();
    }
    for (const name of remaining()) {
      const all = distinct(best.occasions).filter(({ behaviour }) => behaviour === name);
      const acceptsOnly = only(name);
      if (all.length === 0 || replayer.givesUp(patience) || !(yield* acceptsOnly(all))) continue;
      const kept = yield* replayer.fewest(all, acceptsOnly, { maxFailedTries: MAX_FAILED_TRIES });
      if (kept.length <= NAMED) patience.renew();
    }
    yield* preferLinux();
    // A needless hint at a race misleads, so this is tried even without budget.
    const delayed = withAllThreads(best.plan);
    if (delayed !== null) yield* accepts(runWith(delayed), true);
  }
  const { subject, timeline } = best.failure;
  const stated = (one: Subject) => JSON.stringify(draftOf(one).at('machine'));
  return stated(subject) === stated(failure.subject) && timeline === failure.timeline
    ? failure
    : { ...best.failure, hasRare: best.plan.linux === false && best.hasRare !== false };
}

export function onLinux(plan: MachinePlan): MachinePlan {
  return { ...plan, proxied_ports: false, linux: true };
}

/**
 * Lines for a report: what the machine did in a shrunk run, by behaviour. After a shrink that
 * stopped early, those with no occurrence or with many share one line.
 */
export function machineNeeds(
  { subject, seed }: Failure,
  { events }: Trace,
  isFinished: boolean,
): string[] {
  const { scenario } = subject;
  const plan = nodeKindOf(subject).machine?.(scenario, seed);
  if (plan === undefined) return [];
  const all = events.flatMap(({ logs = [] }) => logs.flatMap(({ event }) => occasionsIn(event)));
  const unlisted: string[] = [];
  const lines = behaviourNames.flatMap((name) => {
    // A shrink that has tested a behaviour writes it into the scenario.
    const isTested = typeof scenario.machine === 'object' && scenario.machine[name] !== undefined;
    if (plan[name] === false || !isTested) return [];
    const hasSites = name === 'interruptions';
    if (hasSites && isOnlyDelay(plan)) return [ONLY_DELAY];
    const own = (hasSites ? distinct(all) : all).filter(({ behaviour }) => behaviour === name);
    if (own.length === 0 && restartBehaviours.includes(name)) return [];
    if (!isFinished && (own.length === 0 || own.length > NAMED)) {
      unlisted.push(hasSites ? `${name} (which may only shift the timing)` : name);
      return [];
    }
    const texts = own.slice(0, NAMED).map(({ host, text, nth }) => {
      const line = hasSites && nodeKindOf(subject).sourceLineOf?.(host, nth);
      const input = hasSites ? lastInputDuring(events, host, nth) : undefined;
      const label = input && shownLabel(input).replace(/^\S+ /, '');
      const meanwhile = label ? `, and ${host} receives ${label}` : '';
      return `${host}: ${text}${line ? ` (${line})` : ''}${meanwhile}`;
    });
    if (own.length > NAMED) texts.push(`and ${own.length - NAMED} more`);
    if (own.length === 0) texts.push(machineBehaviours[name].description);
    return texts.map((text) => `${name}: ${text}`);
  });
  return unlisted.length === 0
    ? lines
    : [...lines, `harsh behaviours of the machine: ${unlisted.join(', ')}`];
}

/** The last message that a host received while one of its threads was interrupted at a site. */
function lastInputDuring(
  events: Trace['events'],
  host: string,
  site: number,
): TraceEvent | undefined {
  let [actor, until] = [-1, 0];
  let last: TraceEvent | undefined;
  for (const event of events) {
    const isInput = event.kind === 'message' || event.kind === 'request';
    if (isInput && event.actor === actor && event.at < until) last = event;
    for (const one of (event.logs ?? []).flatMap((log) => occasionsIn(log.event)))
      if (one.host === host && one.nth === site && one.forUs !== undefined)
        [actor, until] = [event.actor, event.at + one.forUs];
  }
  return last;
}

export function withMachine(subject: Subject, plan: MachinePlan | MachineName): Subject {
  const isMild =
    typeof plan === 'object' &&
    plan.linux === undefined &&
    plan.spares_servers !== true &&
    fixedSettings.every((name) => plan[name] !== true) &&
    behaviourNames.every((name) => plan[name] === false);
  return withFields(subject, changed(subject, setting({ machine: isMild ? 'mild' : plan })));
}

function observerOf(run: Run): Observer {
  return {
    afterEvent(world, { at, event }) {
      if (event.kind !== EventKind.message && event.kind !== EventKind.disk) return;
      const { isStarting, readyAt } = world as World;
      if (isStarting) return;
      run.moments.push({ atUs: at - readyAt, what: eventStem(world as World, event) });
    },
    onLog(_node, event) {
      run.occasions.push(...occasionsIn(event));
      run.hasRare ||= rareIn(event) !== null;
    },
  };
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
