/** All that a check of progress draws. Equal plans give equal checks, so one can be repeated. */
import { isEventual, isUnnamed, leftOf, type Invariant, type World } from '../engine/index.ts';
import { hasLog } from './members/goal.ts';
import { IDLE_PROGRESS } from './members/idle.ts';
import { hasMemberCheck, isMemberCheck } from './members/checks.ts';
import { PROBE_US, PROBES, showsDecisions } from './monitors/core-progress.ts';
import { wholePhaseUs } from './monitors/fault-free-phase.ts';
import { driftBoundOf, FAR_STEP_US, isLeaderless, type Rng } from '../faults/index.ts';
import { isNeededForRecovery, observe, type BehaviourName } from '../faults/index.ts';
import { tolerates, type ProgressScope } from './scope.ts';
import { needsAllNodes, unstatedIn } from './bare-quorum.ts';
import { availableNodes, decidesByQuorum, drawSurvivors, latestSender } from './core.ts';

export interface LivenessOptions {
  /** The time to recover, and again to decide new requests, in virtual microseconds. */
  readonly boundUs: number;
  /** The number of requests that the leader receives within the bound. */
  readonly requests: number;
  /** The index of a node whose clock runs fast throughout. */
  readonly fastNode?: number;
  /** Whether the leader gets those requests, and `PROGRESS` is checked. Default: true. */
  readonly checksProgress?: boolean;
  /** All nodes took the core for a quorum before they restarted, whatever they believe now. */
  readonly isCoreKnown?: boolean;
}

export const defaultLiveness: LivenessOptions = Object.freeze({
  boundUs: PROBES * PROBE_US,
  requests: PROBES,
});

export interface Plan extends LivenessOptions {
  /** The nodes that run at first. */
  readonly core: readonly number[];
  /** A node that crashes while it sends, even if it then restarts as a part of the core. */
  readonly interrupted?: number | undefined;
  /** Which messages in flight are lost. They could repair a stall by arriving. Default: none. */
  readonly losses?: { readonly of: Lost; readonly seed: number } | undefined;
  /** Clocks stay as they are, in place of being set right. */
  readonly keepsClocks?: boolean;
  /** The clocks of these nodes jump when the other faults end, and are not set right. */
  readonly jump?: { readonly nodes: readonly number[]; readonly byUs: number } | undefined;
  /** What the Byzantine nodes do to every message, from the end of the other faults on. */
  readonly behaviours?: readonly BehaviourName[];
  /** Whether the test's own monitors get a phase without faults. */
  readonly hasPhase: boolean;
  /** A quorum that makes the same phase on a copy, for the monitors that may need all nodes. */
  readonly twinCore?: readonly number[] | undefined;
  /** Whether the members are compared with their leader before the first command. */
  readonly waitsIdle?: boolean;
  /** Whether a class gets the commands of `liveness/every-member-decides` and the like. */
  readonly asksMembers?: boolean;
  /** The rounds of requests after the check has passed. Each goes on until no member lags. */
  readonly furtherRounds?: number;
  /** After those, one more request is decided, and some members miss the first news of that. */
  readonly missedNews?: { readonly messages: number; readonly seed: number } | undefined;
}

type Lost = 'all' | 'half' | 'the dead';

/** What the caller decides about a check. */
export interface Wish extends Partial<Pick<Plan, 'boundUs' | 'requests' | 'asksMembers'>> {
  readonly hasPhase: boolean;
  /** A node that should stay dead. With `nobody`, all nodes run, and none crashes. */
  readonly victim?: number | 'nobody' | undefined;
}

const LOSSES: readonly (Lost | null)[] = ['all', 'all', 'all', 'half', 'the dead', null, null];
/** Most checks end at the first new decision. Six are enough to fill a small window. */
const FURTHER_ROUNDS = [0, 0, 0, 0, 0, 1, 1, 6];
/** A node that replaces another may lack what only a full window needs. */
const ROUNDS_OF_RELIEF = [0, 0, 1, 6];
/** The news of a decision may follow a message that was already on its way. */
const MOST_MISSED = 3;
/** A node that always times out first must not keep the others from electing a leader. */
const FAST_CLOCK_ONE_IN = 3;
const JUMP_ONE_IN = 4;
/** A jump forwards ends waits, so it seldom causes a stall. */
const FORWARDS_ONE_IN = 4;
/** In one of this many checks all nodes run. A class shows a lagging member best that way. */
const ALL_NODES_ONE_IN = { protocol: 8, class: 2, ifSomeNeedAll: 2 };
/**
 * A check of commands must also see them arrive while the cluster recovers. Unasked, members
 * may rightly learn late, and the idle wait then takes its whole time.
 */
const IDLE_ONE_IN = { checked: 2, unasked: 4 };
/**
 * Convergence is checked only when a run stops, so such a check always uses all its time. One run
 * in this many gets the whole bound, and the others get that fraction of it.
 */
const SHORT_CHECKS = 5;

export function drawPlan(world: World, scope: ProgressScope, rng: Rng, wish: Wish): Plan {
  const { hasPhase, asksMembers = false, victim, ...options } = wish;
  const { boundUs, requests } = { ...defaultLiveness, ...options };
  const { checksProgress = true } = scope;
  const oneIn = (count: number): boolean => rng.below(count) === 0;
  const hasQuorums = hasPhase ? decidesByQuorum(world) : promisesQuorum(world);
  const all = availableNodes(world);
  const quorum = hasQuorums && victim !== 'nobody' ? drawSurvivors(world, scope, rng, victim) : all;
  const isQuorumAsked = !hasPhase || asksForQuorum(world, checksProgress);
  const keepsAll = !isQuorumAsked || (victim === undefined && oneIn(allNodesOneIn(world, wish)));
  const core = keepsAll ? all : quorum;
  const hasTwin = !isQuorumAsked && quorum.length < all.length;
  const isShort = !decidesByQuorum(world) && !oneIn(SHORT_CHECKS);
  // A deadline that the search does not know may assume healthy clocks.
  const mayDrift = hasPhase && driftBoundOf(world) === null && wholePhaseUs(world.config) === 0;
  const isUneven = mayDrift && hasLog(world) && oneIn(FAST_CLOCK_ONE_IN);
  const waitsIdle = hasIdleCheck(world)
    ? !hasMemberCheck(world) || oneIn(IDLE_ONE_IN.checked)
    : scope.warnsOfIdleLag === true &&
      (asksMembers || decidesByQuorum(world)) &&
      oneIn(IDLE_ONE_IN.unasked);
  const takesPuts = asksMembers || (world.protocol.takesPuts ?? !isLeaderless(world));
  const mayAskFurther = scope.asksFurther === true && takesPuts;
  return {
    core,
    hasPhase,
    asksMembers,
    checksProgress,
    requests,
    boundUs: isShort ? boundUs / SHORT_CHECKS : boundUs,
    ...(isUneven && { fastNode: core[rng.below(core.length)] as number }),
    ...drawLosses(world, scope, rng, wish),
    twinCore: hasTwin && unstatedIn(world.config).length > 0 ? quorum : undefined,
    keepsClocks: !hasPhase || (tolerates(scope, 'any-quorum') && oneIn(2)),
    jump: hasPhase ? drawJump(world, scope, rng, core) : undefined,
    waitsIdle,
    furtherRounds: mayAskFurther ? drawFurtherRounds(world, scope, rng, wish) : 0,
    missedNews: mayAskFurther && waitsIdle ? drawMissedNews(scope, rng) : undefined,
  };
}

/** A class that neither shows its quorums nor names its check may rightly need all of its nodes. */
export function promisesQuorum(world: World): boolean {
  const { nodes, config } = world;
  return (
    decidesByQuorum(world) ||
    nodes.some(({ index }) => observe(world, index)?.electorates !== undefined) ||
    config.invariants.some(({ id }) => isMemberCheck(id) && !isUnnamed(world, id))
  );
}

function allNodesOneIn(world: World, { hasPhase }: Wish): number {
  if (!hasPhase) return ALL_NODES_ONE_IN.class;
  const someNeedAll = world.config.invariants.some(needsAllNodes);
  return someNeedAll ? ALL_NODES_ONE_IN.ifSomeNeedAll : ALL_NODES_ONE_IN.protocol;
}

function drawLosses(
  world: World,
  scope: ProgressScope,
  rng: Rng,
  { victim }: Wish,
): Pick<Plan, 'losses' | 'interrupted'> {
  if (scope.faults !== undefined || scope.drops === 0) return {};
  const seed = rng.bits();
  // Where links lose little or nothing, only the crash of a sender can cut its broadcast short.
  const mayInterrupt = scope.hasFewLosses === true && scope.crashes > 0 && victim !== 'nobody';
  if (mayInterrupt && leftOf(world, 'crashes') > 0 && rng.below(2) === 0) {
    const sender = latestSender(world);
    const isNeeded = sender !== undefined && isNeededForRecovery(world, sender);
    return { interrupted: isNeeded ? undefined : sender, losses: { of: 'half', seed } };
  }
  const of = LOSSES[rng.below(LOSSES.length)] ?? null;
  return of === null ? {} : { losses: { of, seed } };
}

/** A node may wait for a time that it has stored before, and that is now far away. */
function drawJump(
  world: World,
  scope: ProgressScope,
  rng: Rng,
  core: readonly number[],
): Plan['jump'] {
  if (!mayJump(world, scope) || rng.below(JUMP_ONE_IN) > 0) return;
  const nodes = rng.below(2) === 0 ? core : [core[rng.below(core.length)] as number];
  return { nodes, byUs: rng.below(FORWARDS_ONE_IN) === 0 ? FAR_STEP_US : -FAR_STEP_US };
}

function mayJump(world: World, scope: ProgressScope): boolean {
  const { extraFaults: asked = [], faults } = scope;
  const isAsked = asked.includes('clock-bump') || asked.includes('clock');
  // A jump can break a lease, but only a client could see that.
  const isHarmless = driftBoundOf(world) === null || world.clients.length === 0;
  return tolerates(scope, 'wrong-clocks') && isAsked && isHarmless && faults === undefined;
}

function drawMissedNews(scope: ProgressScope, rng: Rng): Plan['missedNews'] {
  if (scope.faults !== undefined || scope.drops === 0) return;
  return { messages: 1 + rng.below(MOST_MISSED), seed: rng.bits() };
}

function drawFurtherRounds(world: World, scope: ProgressScope, rng: Rng, { victim }: Wish): number {
  const rounds =
    victim !== undefined && tolerates(scope, 'extra-requests') ? ROUNDS_OF_RELIEF : FURTHER_ROUNDS;
  const drawn = rounds[rng.below(rounds.length)] ?? 0;
  // Without a request, a protocol that has no log may have nothing to show its progress by.
  const getsNoRequest = !takesProbes(world) && !hasMemberCheck(world);
  const isIdle = getsNoRequest && world.clients.length === 0 && tolerates(scope, 'extra-requests');
  return isIdle ? Math.max(1, drawn) : drawn;
}

/** Whether the plan has requests after the check has passed. */
export function asksFurther({ furtherRounds = 0, missedNews }: Plan): boolean {
  return furtherRounds > 0 || missedNews !== undefined;
}

export function hasIdleCheck({ config }: World): boolean {
  return config.invariants.some(({ id }) => id === IDLE_PROGRESS);
}

/** Whether the invariant waits in the phase without faults. The others have steps of their own. */
export function isCheckedInPhase(invariant: Invariant): boolean {
  return isEventual(invariant) && !isMemberCheck(invariant.id) && invariant.id !== IDLE_PROGRESS;
}

function asksForQuorum(world: World, checksProgress: boolean): boolean {
  const eventual = world.config.invariants.filter(isCheckedInPhase);
  if (eventual.length === 0 || !eventual.every(needsAllNodes)) return true;
  return checksProgress && takesProbes(world);
}

export function takesProbes(world: World): boolean {
  return hasLog(world) && world.protocol.takesPuts !== false && showsDecisions(world);
}
