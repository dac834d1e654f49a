/**
 * The one check of progress in a search, for protocols and classes. After any run, all faults end
 * for a quorum (the core), which must then make progress in timed order. This is the second phase
 * of TigerBeetle's VOPR. A deadline only approximates "eventually", so a violation is evidence and
 * not proof.
 *
 * The phase of the test's own monitors continues the run. The commands for a class and all further
 * requests go to a copy, so they disturb neither a history nor the user's rules.
 */
import {
  adoptOutcomes,
  aside,
  isEventual,
  isUnnamed,
  noteAbandoned,
  noteOutcome,
} from '../engine/index.ts';
import { NotSimulatedError, timed, unlessKnown } from '../engine/index.ts';
import type { CheckNote, Invariant, Violation, Watcher, World } from '../engine/index.ts';
import { hasLog } from './members/goal.ts';
import { IDLE_PROGRESS } from './members/idle.ts';
import { isMemberCheck } from './members/checks.ts';
import { doubtOf, type FreshCluster } from './members/confirm.ts';
import { PROGRESS } from './monitors/core-progress.ts';
import { tolerates, type ProgressScope } from './scope.ts';
import { adoptWarnings } from './bare-quorum.ts';
import { availableNodes } from './core.ts';
import { askFurther, askMembers, awaitIdleMembers, playPhase, watchWith } from './demands.ts';
import { endFaults, loseAsPlanned } from './end-faults.ts';
import { asksFurther, type Plan } from './plan.ts';

/** Sees a world before its next event. */
type Watch = (world: World) => void;

/** A run before its check, or after it. */
interface Played {
  readonly events: number;
  readonly violation: Violation | null;
  readonly world: World;
  readonly worldSeed: string;
}

export interface Check {
  readonly scope: ProgressScope;
  readonly plan: Plan;
  /** Whether a violation leaves the check of a class open, in place of failing it. */
  readonly isExcused?: (violation: Violation) => boolean;
  /** With it, a stall of a class is confirmed before it counts. */
  readonly fresh?: FreshCluster;
}

/** Continues a run that has passed. `watch` sees only what belongs to the story of the result. */
export function checkProgress(played: Played, check: Check, watch?: Watch): Played {
  const { plan } = check;
  const [recovered, isInTime] = plan.hasPhase ? withPhase(played, plan, watch) : [played, true];
  const hasMore = plan.asksMembers === true || asksFurther(plan);
  const { violation, usage } = recovered.world;
  const mayGoOn = isInTime && violation === null && usage.ignored === null && !usage.isStranded;
  return hasMore && mayGoOn ? withCommands(recovered, check, watch) : recovered;
}

/** The run after the phase, and whether no limit has cut that short. */
function withPhase(played: Played, plan: Plan, watch?: Watch): [Played, boolean] {
  const { world: ended, worldSeed } = played;
  const twin = plan.twinCore && twinOf(ended, { ...plan, core: plan.twinCore, fastNode: -1 });
  // A twin that fails takes the place of the run, so it is played again for `watch`.
  const taken = twin && unlessKnown(twin.world.violation) !== null ? twin.plan : plan;
  const world = ended.fork(timed);
  const eventsIn = (one: World): number => one.counters.events - ended.counters.events;
  watch?.(world);
  loseAsPlanned(world, taken);
  const isInTime = world.violation === null && playPhase(world, taken);
  const violation = world.violation ?? world.finish();
  if (twin) adoptWarnings(world, twin.world);
  if (twin && taken === plan) adoptOutcomes(world, twin.world);
  const events = played.events + eventsIn(world) + (twin ? eventsIn(twin.world) : 0);
  return [{ events, violation, world, worldSeed }, isInTime];
}

/**
 * The same phase with only a quorum running. It is made besides that with all nodes, so a protocol
 * that needs them all loses no evidence. If it cannot be simulated, `ended` notes that.
 */
function twinOf(ended: World, plan: Plan): { world: World; plan: Plan } | null {
  const world = ended.fork(timed);
  world.outcomes = undefined;
  try {
    loseAsPlanned(world, plan);
    playPhase(world, plan);
    if (world.violation === null) world.finish();
    return { world, plan };
  } catch (error) {
    if (!(error instanceof NotSimulatedError)) throw error;
    noteAbandoned(ended, 'bare-quorum', error);
    return null;
  }
}

/** A copy of a run after its commands. */
interface Asked {
  readonly world: World;
  /** The checks of a class that had an answer before any further request. */
  readonly outcomes: readonly CheckNote[];
  /** Whether the check had passed, and its further requests had begun. */
  readonly isFurther: boolean;
}

function withCommands(played: Played, check: Check, watch?: Watch): Played {
  const { world, worldSeed } = played;
  const { plan, scope } = check;
  const ask = (): Asked => askOnCopy(world, check);
  const mayFail = tolerates(scope, 'extra-requests') || plan.asksMembers === true;
  const asked = mayFail ? ask() : aside(ask);
  const events = played.events + (asked?.world ?? world).counters.events - world.counters.events;
  const violation = asked?.world.violation ?? null;
  const isExcused = violation !== null && check.isExcused?.(violation) === true;
  if (asked === null || violation === null || isExcused || !isFair(asked, violation)) {
    keepOutcomes(world, plan, isExcused ? null : asked);
    return { ...played, events };
  }
  const doubt = check.fresh && doubtOf(asked.world, check.fresh);
  if (doubt) {
    noteOutcome(world, { invariant: violation.invariant, outcome: 'stalled', cause: doubt });
    return { ...played, events };
  }
  // Only now is it known that the commands belong to the run's story.
  if (watch !== undefined) askOnCopy(world, check, watch);
  return { events, violation, world: asked.world, worldSeed };
}

function askOnCopy(ended: World, { plan, scope }: Check, watch?: Watch): Asked {
  const world = ended.fork(timed);
  world.outcomes = undefined;
  world.watchers = watchersOfCopy(world, plan);
  for (const check of plan.asksMembers ? memberChecksOf(world) : []) {
    watchWith(world, check.id, check.create(world));
  }
  watch?.(world);
  let isInTime = true;
  if (!plan.hasPhase) {
    loseAsPlanned(world, plan);
    endFaults(world, plan);
    if (plan.waitsIdle === true) isInTime = awaitIdleMembers(world);
  }
  if (isInTime && plan.asksMembers === true) isInTime = askMembers(world);
  const hasPassed = isInTime && world.violation === null && !world.unjudged.some(isMemberCheck);
  const hasOneDecision = memberOutcomesIn(world).some(({ cause }) => cause === 'single-decision');
  if (hasPassed && asksFurther(plan) && !hasOneDecision) {
    const outcomes = memberOutcomesIn(world);
    if (tolerates(scope, 'extra-requests')) askFurther(world, plan);
    else askWithoutSafety(world, plan);
    return { world, outcomes, isFurther: true };
  }
  // The others return to a settled leader, so no election hides a flaw in catching up.
  const all = availableNodes(world).filter((node) => !world.isByzantine(node));
  const isMissing = all.some((node) => world.nodes[node]?.status === 'down');
  if (hasPassed && plan.asksMembers === true && isMissing) {
    endFaults(world, { core: all, keepsClocks: true });
    askMembers(world);
  }
  return { world, outcomes: memberOutcomesIn(world), isFurther: false };
}

/** The rules of safety need not expect these requests, so only checks of progress go on. */
function askWithoutSafety(world: World, plan: Plan): void {
  const safety = world.config.invariants.filter((one) => !isEventual(one));
  world.watchers = world.watchers.filter(({ id }) => !safety.some((one) => one.id === id));
  if (plan.asksMembers === true) askFurther(world, plan);
  else if (aside(() => askFurther(world, plan)) === null) {
    noteAbandoned(world, 'further-requests', 'the code cannot be simulated under these requests');
  }
}

const TAKES_ANY_COMMAND = /^(?:raft|consensus|state-machine)\//;

/**
 * The monitors that go on in the copy. Those of the clients' history do not, because it lacks the
 * check's commands. Nor do those of the run's end, which each wait would set off. The commands for
 * a class also pause the other checks of progress, and the user's rules unless the test names the
 * check that sends them.
 */
function watchersOfCopy(world: World, { asksMembers = false }: Plan): Watcher[] {
  const eventual = new Set(world.config.invariants.filter(isEventual).map(({ id }) => id));
  const isUnasked = asksMembers && memberChecksOf(world).every(({ id }) => isUnnamed(world, id));
  return world.watchers.filter(({ id, monitor }) => {
    if (id === IDLE_PROGRESS) return true;
    if (monitor.atEnd !== undefined || isMemberCheck(id)) return false;
    if (eventual.has(id)) return !asksMembers;
    return monitor.afterClient === undefined && (!isUnasked || TAKES_ANY_COMMAND.test(id));
  });
}

function memberChecksOf({ config }: World): Invariant[] {
  return config.invariants.filter(({ id }) => isMemberCheck(id));
}

function memberOutcomesIn(world: World): CheckNote[] {
  const { watchers, unjudged } = world;
  return watchers
    .filter(({ id }) => isMemberCheck(id) && world.excused?.includes(id) !== true)
    .map(({ id: invariant, monitor }): CheckNote => {
      if (unjudged.includes(invariant)) return { invariant, outcome: 'open' };
      const isSingle = monitor.tallied?.(world).includes('single-decision') === true;
      return { invariant, outcome: 'decided', ...(isSingle && { cause: 'single-decision' }) };
    });
}

/** Without a log, further requests need not reach a node that may lead. */
function isFair({ world, isFurther }: Asked, { invariant }: Violation): boolean {
  return !isFurther || invariant !== PROGRESS || hasLog(world);
}

/** Carries what the copy has shown into the run's evidence. Without a copy, checks stay open. */
function keepOutcomes(world: World, plan: Plan, asked: Asked | null): void {
  if (asked === null) {
    for (const { id } of plan.asksMembers ? memberChecksOf(world) : []) {
      noteOutcome(world, { invariant: id, outcome: 'open' });
    }
    return;
  }
  const { world: copy, outcomes } = asked;
  // The copy may be the first to see progress, such as the execution of its own request.
  const seen = world.unjudged
    .filter((id) => !isMemberCheck(id) && id !== IDLE_PROGRESS && !copy.unjudged.includes(id))
    .filter((id) => copy.violation === null && copy.watchers.some((one) => one.id === id))
    .filter((id) => world.config.invariants.some((one) => one.id === id && isEventual(one)))
    .map((invariant): CheckNote => ({ invariant, outcome: 'decided' }));
  for (const outcome of [...outcomes, ...seen]) noteOutcome(world, outcome);
  adoptOutcomes(world, copy);
  // The copy has begun with the run's own facts.
  world.noted = copy.noted;
}

/** Whether the same check of a class passes in this world, with a new decision. */
export function passesCheck(world: World, check: Check, invariant: string): boolean {
  if (world.violation !== null) return false;
  const { world: copy, outcomes } = askOnCopy(world, check);
  const own = outcomes.find((one) => one.invariant === invariant);
  return copy.violation === null && own?.outcome === 'decided' && own.cause === undefined;
}
