/**
 * Checks the progress of a class after some runs of any strategy. The check continues a copy of the
 * run, so its commands disturb neither a history nor a test that has not asked for it.
 */
import { aside, isEventual, runFact, STALLED, timed, unlessKnown } from '../../engine/index.ts';
import { endSearchFaults, UnderSearch } from '../../engine/index.ts';
import type { Invariant, Monitor, RunFact, Violation, Watcher, World } from '../../engine/index.ts';
import { everyMemberDecides, LOG_STAYS_BEHIND, MEMBER_PROGRESS } from '../../faults/index.ts';
import { isMemberCheck, namesMemberProgress, sendCommands } from '../../faults/index.ts';
import { phasesLiveness, phasesWithSeries } from '../phases/index.ts';
import { loseMessages } from '../phases/losses.ts';
import { reigns } from '../reigns/index.ts';
import { Rng } from '../rng.ts';
import type { Played, Runs, SearchContext, SearchStrategy, Watch } from '../search-strategy.ts';
import { mayHaveBackedOff } from './end-run.ts';
import { availableNodes, drawCore, drawQuorum, heal, liveness } from './liveness.ts';

/** One run in this many is checked. A check costs most of a run. */
const ONE_IN = { asked: 3, unasked: 5 };

/** How a check begins. */
interface Plan {
  /** The nodes that run at first. */
  readonly core: readonly number[];
  readonly losesMessages: boolean;
  /** Whether a violation leaves the check open, in place of failing it. */
  readonly isExcused?: (violation: Violation) => boolean;
}

/** Starts a block of the strategy's runs, with the checks that the scope asks for. */
export function beginRuns(strategy: SearchStrategy, context: SearchContext): Runs {
  const runs = strategy.begin(context);
  const { memberCheck } = context.scope;
  // A correct node may need longer than the check allows: to catch up with a series, or because
  // reigns have made it back off.
  if (memberCheck === undefined || strategy === phasesWithSeries || strategy === reigns)
    return runs;
  const isOfLiveness = strategy === liveness || strategy === phasesLiveness;
  const oneIn = memberCheck === 'warns' ? ONE_IN.unasked : isOfLiveness ? 1 : ONE_IN.asked;
  const checked = (played: Played, number: number, watch?: Watch): Played => {
    const rng = new Rng(context.seedOf(number) + 2);
    const { correctNodes, nodes } = played.world;
    if (rng.below(oneIn) > 0 || correctNodes.length < nodes.length) return played;
    if (!canContinue(played)) return played;
    if (mayHaveBackedOff(context, played.world)) {
      if (namesMemberProgress(played.world)) keepOutcome(played.world, null);
      return played;
    }
    return withCheck(context, played, planOf(context, played.world, rng), watch);
  };
  const inSlices = runs.inSlices?.bind(runs);
  return {
    run: (number, watch) => checked(runs.run(number, watch), number, watch),
    ...(inSlices && {
      *inSlices(number: number, watch?: Watch) {
        const played = yield* inSlices(number, watch);
        const checkNow = (): Played => checked(played, number, watch);
        // A check that is given up would show its first events twice.
        return watch === undefined ? context.supervised(checkNow) : checkNow();
      },
    }),
    ...(runs.scout && { scout: runs.scout.bind(runs) }),
  };
}

/**
 * Stops the Byzantine nodes, after which the others must decide. A stall counts only if the same
 * check passes `withoutLies`, because a stall that needs no lie is for the test without lies.
 */
export function withCheckAfterLies(
  context: SearchContext,
  number: number,
  played: Played,
  withoutLies: () => World,
  watch?: Watch,
): Played {
  const { world } = played;
  if (!canContinue(played) || mayHaveBackedOff(context, world)) return played;
  const losesMessages = context.scope.drops > 0 && new Rng(context.seedOf(number) + 2).below(4) > 0;
  const plan = { core: correctNodesIn(world), losesMessages };
  const isExcused = ({ invariant }: Violation): boolean => {
    if (!isMemberCheck(invariant)) return false;
    const truthful = withoutLies();
    if (truthful.violation !== null) return true;
    const control = check(truthful, plan);
    if (control.violation !== null || control.unjudged.includes(invariant)) return true;
    // Such a check has passed without a new decision.
    return control.watchers.some(({ monitor }) =>
      monitor.tallied?.(control).includes('single-decision'),
    );
  };
  return withCheck(context, played, { ...plan, isExcused }, watch);
}

function correctNodesIn(world: World): number[] {
  return availableNodes(world).filter((node) => !world.isByzantine(node));
}

function canContinue(played: Played): boolean {
  const { world, violation, tape, repeat, timeline } = played;
  // A strategy that learns keeps its worlds for later runs.
  if (tape !== undefined || (repeat !== undefined && timeline === undefined)) return false;
  if (violation !== null || world.violation !== null || world.usage.ignored !== null) return false;
  const { director } = world;
  const ofSearch = director instanceof UnderSearch && !director.isOver ? 1 : 0;
  return (director?.pending ?? 0) <= ofSearch && !world.usage.isStranded;
}

/** Half of the named checks lose the messages in flight, which could repair a stall by arriving. */
function planOf(context: SearchContext, world: World, rng: Rng): Plan {
  const { faults, drops } = context.scope;
  const mayLose = namesMemberProgress(world) && faults === undefined && drops > 0;
  return { core: coreOf(context, world, rng), losesMessages: mayLose && rng.below(2) === 0 };
}

/** The nodes that run at first: all in half of the checks, and otherwise a quorum. */
function coreOf({ scope: { faults, crashes } }: SearchContext, world: World, rng: Rng): number[] {
  const all = availableNodes(world);
  if (rng.below(2) === 0 || crashes === 0) return all;
  // Unasked, a class that shows neither a log nor a quorum may rightly need all of its nodes.
  const quorum = namesMemberProgress(world) ? drawQuorum(world, rng) : drawCore(world, rng);
  const mayStayDown = (node: number): boolean =>
    faults === undefined || faults.destroy?.includes(world.nodeIds[node] as string) === true;
  return all.filter((node) => quorum.includes(node) || !mayStayDown(node));
}

function withCheck(context: SearchContext, played: Played, plan: Plan, watch?: Watch): Played {
  const { world, worldSeed, repeat } = played;
  const copy = namesMemberProgress(world) ? check(world, plan) : aside(() => check(world, plan));
  const events = played.events + (copy ?? world).counters.events - world.counters.events;
  const violation = copy?.violation ?? null;
  const isExcused = violation !== null && plan.isExcused?.(violation) === true;
  if (copy === null || violation === null || isExcused || !endsRun(context, world, violation)) {
    keepOutcome(world, isExcused ? null : copy);
    return { ...played, events };
  }
  // Only now is it known that the check belongs to the run's story.
  if (watch !== undefined) check(world, plan, watch);
  const failed: Played = { events, violation, world: copy, worldSeed };
  if (repeat === undefined) return failed;
  return { ...failed, repeat: (again) => withCheck(context, repeat(again), plan, again) };
}

function check(ended: World, { core, losesMessages }: Plan, watch?: Watch): World {
  const world = ended.fork(timed);
  const checks = checksOf(world).map((one) => watcherOf(one.id, one.create(world)));
  world.watchers = [...safetyWatchersOf(world), ...checks];
  watch?.(world);
  if (losesMessages) loseMessages(world);
  endSearchFaults(world);
  heal(world, core, { keepsClocks: true });
  sendCommands(world);
  // The others return to a settled leader, so no election hides a flaw in catching up.
  const all = correctNodesIn(world);
  const isMissing = all.some((node) => world.nodes[node]?.status === 'down');
  if (isMissing && world.violation === null && !world.unjudged.some(isMemberCheck)) {
    heal(world, all, { keepsClocks: true });
    sendCommands(world);
  }
  return world;
}

/**
 * The monitors that go on during a named check. Those of the clients' history do not, because it
 * lacks the check's commands. Nor do those of the run's end, which each wait would set off.
 */
function safetyWatchersOf(world: World): Watcher[] {
  if (!namesMemberProgress(world)) return [];
  const eventual = new Set(world.config.invariants.filter(isEventual).map(({ id }) => id));
  return world.watchers.filter(
    ({ id, monitor }) => !eventual.has(id) && !monitor.afterClient && !monitor.atEnd,
  );
}

function checksOf({ config }: World): Invariant[] {
  const named = config.invariants.filter(({ id }) => isMemberCheck(id));
  return named.length > 0 ? named : [everyMemberDecides];
}

function watcherOf(id: string, monitor: Monitor): Watcher {
  return { id, monitor, correctOnly: false };
}

function endsRun({ scope }: SearchContext, world: World, { invariant, key }: Violation): boolean {
  if (namesMemberProgress(world)) return true;
  if (invariant !== MEMBER_PROGRESS) return false;
  if (world.config.stopsAtWarning === STALLED) return true;
  // A run that is repeated with fewer invariants keeps its scope.
  const isRaftLive = world.config.invariants.some(({ id }) => id === 'raft/liveness');
  return scope.memberCheck === 'fails-on-logs' && isRaftLive && key === LOG_STAYS_BEHIND;
}

/** Carries the result of the check into the run's evidence. Without `copy`, it stays open. */
function keepOutcome(world: World, copy: World | null): void {
  const others = world.watchers.filter(({ id }) => !isMemberCheck(id));
  const isNamed = namesMemberProgress(world);
  const outcomes = checksOf(world).map(({ id }) => watcherOf(id, outcomeOf(id, copy, isNamed)));
  world.watchers = [...others, ...outcomes];
}

function outcomeOf(id: string, copy: World | null, isNamed: boolean): Monitor {
  const violation = unlessKnown(copy?.violation ?? null);
  const stalls = violation?.invariant === id ? [violation] : [];
  const isAnswered = copy !== null && !copy.unjudged.includes(id);
  const facts: RunFact[] = [runFact(isAnswered ? 'could-fail' : 'left-open', id)];
  if (stalls.length > 0) facts.push(runFact('stalled', id));
  if (isNamed && copy !== null) {
    const watcher = copy.watchers.find((one) => one.id === id);
    facts.push(...((watcher?.monitor.tallied?.(copy) ?? []) as RunFact[]));
  }
  const monitor = {
    judged: isAnswered || !isNamed,
    afterEvent: () => null,
    tallied: () => facts,
    warningsSoFar: () => stalls.map((stall) => ({ ...stall, id: STALLED })),
    fork: (): Monitor => monitor,
  };
  return monitor;
}
