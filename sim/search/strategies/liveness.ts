/**
 * Liveness checks. After any prefix, all faults end for a quorum (the core), which must then make
 * progress in timed order within a bound. This is the second phase of TigerBeetle's VOPR. The bound
 * only approximates "eventually", so a violation is evidence and not proof.
 */
import { isEventual, leftOf, NotSimulatedError, unlessKnown } from '../../engine/index.ts';
import { endSearchFaults, run as runWorld, timed, violationFrom } from '../../engine/index.ts';
import type { FaultAction, Invariant, Observation, Violation, World } from '../../engine/index.ts';
import {
  decidersOf,
  hasLog,
  highestDecided,
  isMemberCheck,
  showsDecisions,
  noProgress,
  probe,
} from '../../faults/index.ts';
import { PROBE_US, PROBES, PROGRESS, wholePhaseUs } from '../../faults/index.ts';
import {
  faultFreeAfter,
  finishRun,
  type SearchStrategy,
  type Played,
  type SearchContext,
  type Watch,
} from '../search-strategy.ts';
import { Rng } from '../rng.ts';
import { driftBoundOf } from '../clocks.ts';
import {
  adoptWarnings,
  needsAllNodes,
  spareMonitorsOfAllNodes,
  unstatedIn,
} from './bare-quorum.ts';
import { RandomWalk } from './random-walk.ts';

/** A node that always times out first must not keep the others from electing a leader. */
const FAST_CLOCK_ONE_IN = 3;
/** Invariants that need all nodes share the checks with those that need a quorum. */
const ALL_NODES_ONE_IN = 2;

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

/** Far more events than a small cluster has within the bound. */
const MOST_EVENTS = 100_000;
/** A monitor starts its deadline again if it finds a new leader or a recent request. */
const DEADLINES = 3.5;
/** The number of events between two checks for progress. */
const STRIDE = 32;

/**
 * Convergence is checked only when a run stops, so such a check always uses all its time. One run
 * in this many gets the whole bound, and the others get that fraction of it.
 */
const SHORT_CHECKS = 5;

/** One fast clock tests that an election succeeds whichever node times out first. */
const FAST_PPM = 500_000;

export { PROGRESS };

/** Random walks, each followed by a liveness check. */
export function livenessStrategy(options: LivenessOptions = defaultLiveness): SearchStrategy {
  return {
    name: 'liveness',
    source: 'after the liveness mode of TigerBeetle VOPR',
    begin: (context) => ({
      run(number, watch) {
        const seed = context.seedOf(number);
        const prefix = context.copy(number, new RandomWalk(seed));
        watch?.(prefix);
        const { events } = context.play(prefix);
        return withProgressCheck(context, number, prefix, events, watch, options);
      },
    }),
  };
}

/** Continues run `number` with a liveness check. `prefix` is its world after `events` events. */
export function withProgressCheck(
  context: SearchContext,
  number: number,
  prefix: World,
  events: number,
  watch?: Watch,
  options = defaultLiveness,
): Played {
  const worldSeed = context.worldSeedOf(number);
  if (prefix.violation !== null) {
    return { events, violation: prefix.violation, world: prefix, worldSeed };
  }
  const { checksProgress = true } = context.scope;
  const { invariants } = prefix.config;
  if (!checksProgress && invariants.some(isEventual) && !invariants.some(isCheckedInPhase)) {
    return finishRun(context, number, prefix, events);
  }
  const world = prefix.fork(timed);
  const rng = new Rng(~context.seedOf(number));
  const quorum = drawCore(world, rng);
  const isQuorumAsked = asksForQuorum(world, checksProgress);
  const hasBoth = isQuorumAsked && world.config.invariants.some(needsAllNodes);
  const keepsAll = !isQuorumAsked || (hasBoth && rng.below(ALL_NODES_ONE_IN) === 0);
  const core = keepsAll ? availableNodes(world) : quorum;
  const isShort = !decidesByQuorum(world) && rng.below(SHORT_CHECKS) > 0;
  const boundUs = isShort ? options.boundUs / SHORT_CHECKS : options.boundUs;
  // A deadline that the search does not know may assume healthy clocks.
  const mayDrift = driftBoundOf(world) === null && wholePhaseUs(world.config) === 0;
  const isUneven = hasLog(world) && mayDrift && rng.below(FAST_CLOCK_ONE_IN) === 0;
  const fastNode = isUneven ? (core[rng.below(core.length)] as number) : -1;
  const phase = { ...options, boundUs, checksProgress };
  const hasTwin =
    !isQuorumAsked && quorum.length < core.length && unstatedIn(world.config).length > 0;
  const twin = hasTwin ? twinOf(prefix, quorum, phase) : null;
  const twinEvents = twin === null ? 0 : twin.counters.events - prefix.counters.events;
  watch?.(world);
  // A twin that fails takes the place of the run, so it is played again for `watch`.
  const violation = unlessKnown(twin?.violation ?? null)
    ? demandProgress(world, quorum, phase)
    : demandProgress(world, core, { ...phase, fastNode });
  if (twin !== null) adoptWarnings(world, twin);
  const allEvents = world.counters.events + twinEvents;
  return { events: allEvents, violation, world, worldSeed, ...faultFreeAfter(events) };
}

/**
 * The same check with only a quorum running. It is made besides that with all nodes, so a protocol
 * that needs them all loses no evidence. Null if it cannot be simulated.
 */
function twinOf(prefix: World, quorum: readonly number[], phase: LivenessOptions): World | null {
  const twin = prefix.fork(timed);
  try {
    demandProgress(twin, quorum, phase);
    return twin;
  } catch (error) {
    if (error instanceof NotSimulatedError) return null;
    throw error;
  }
}

/** member-check.ts gives the progress of a class a phase of its own. */
export function isCheckedInPhase(invariant: Invariant): boolean {
  return isEventual(invariant) && !isMemberCheck(invariant.id);
}

function asksForQuorum(world: World, checksProgress: boolean): boolean {
  const eventual = world.config.invariants.filter(isCheckedInPhase);
  if (eventual.length === 0 || !eventual.every(needsAllNodes)) return true;
  return checksProgress && takesProbes(world);
}

/**
 * Ends all faults, leaves only the quorum `core` up, and lets time pass. The leader then gets
 * several requests, and a new position must be decided after one of them. The world's own liveness
 * monitors are checked first; bare-quorum.ts spares those that may need the other nodes.
 * The world must use timed order, and is modified.
 */
export function demandProgress(
  world: World,
  core: readonly number[],
  options: LivenessOptions = defaultLiveness,
): Violation | null {
  const { boundUs, requests, fastNode = -1, checksProgress = true, isCoreKnown = false } = options;
  endSearchFaults(world);
  const isBare = core.length < availableNodes(world).length;
  if (isBare) spareMonitorsOfAllNodes(world);
  const unstated = unstatedIn(world.config);
  const invariants = world.config.invariants.filter(
    (one) => !isBare || !needsAllNodes(one) || unstated.includes(one),
  );
  heal(world, core);
  if (world.usage.isStranded) return world.finish();
  const fast = world.nodeIds[fastNode];
  if (fast !== undefined && world.violation === null) {
    perform(world, { kind: 'clock-drift', nodes: [fast], ppm: FAST_PPM });
  }
  // Without a log, only the world's own monitors can define progress.
  const wholeUs = wholePhaseUs({ ...world.config, invariants });
  const isKnown = () => wholeUs === 0 && hasSeenProgress(world, invariants);
  pass(world, world.now + Math.max(boundUs, wholeUs), isKnown);
  // A short check may have probes too: while all nodes are down, none shows its log.
  const isWhole = boundUs >= defaultLiveness.boundUs || (checksProgress && takesProbes(world));
  if (isWhole) outlastDeadlines(world, invariants);
  if (!checksProgress || !takesProbes(world)) return world.finish();
  const since = world.now;
  let before = highestDecided(world);
  const isMade = () => highestDecided(world) > before;
  for (let i = 1; i <= requests && world.violation === null; i++) {
    before = highestDecided(world);
    perform(world, probe(i));
    pass(world, since + Math.round((boundUs * i) / requests), isMade);
    if (world.violation === null && isMade()) return world.finish();
  }
  // A pending membership change may have left the core without a quorum.
  if (!isCoreKnown && !decidersOf(world)(core)) return world.violation ?? world.finish();
  if (world.usage.ignored !== null) return null;
  return world.violation ?? violationFrom(world, PROGRESS, -1, noProgress(world, boundUs));
}

/** Goes on while an invariant is open whose deadline may still come, or it could never fail. */
function outlastDeadlines(world: World, invariants: readonly Invariant[]): void {
  for (const { id, deadlineMs } of invariants) {
    const waitUs = Math.ceil(DEADLINES * 1000 * (deadlineMs?.(world, world) ?? 0));
    const untilUs = world.lastFaultAt + waitUs;
    if (untilUs <= world.now || untilUs === Infinity) continue;
    pass(world, untilUs, () => world.violation !== null || !world.unjudged.includes(id));
  }
}

/** Runs until `untilUs`, or until `isSo`, which is polled, returns true. */
function pass(world: World, untilUs: number, isSo: () => boolean): void {
  for (let events = 0; events < MOST_EVENTS && !isSo(); events += STRIDE) {
    if (runWorld(world, { untilUs, maxEvents: STRIDE }).reason !== 'events') return;
  }
}

/** Whether all liveness invariants have seen progress. False if there are none. */
function hasSeenProgress({ unjudged }: World, invariants: readonly Invariant[]): boolean {
  const promised = invariants.filter((one) => isCheckedInPhase(one) && one.id !== PROGRESS);
  return promised.length > 0 && !promised.some(({ id }) => unjudged.includes(id));
}

/** A random quorum, of correct nodes if possible. Without a log or quorums, all nodes. */
export function drawCore(world: World, rng: Rng): number[] {
  return decidesByQuorum(world) ? drawQuorum(world, rng) : availableNodes(world);
}

export function drawQuorum(world: World, rng: Rng): number[] {
  const decides = decidersOf(world);
  const all = availableNodes(world);
  const core: number[] = [];
  const correct = all.filter((node) => !world.isByzantine(node));
  const left = decides(correct) ? correct : all;
  while (!decides(core) && left.length > 0) {
    core.push(...left.splice(rng.below(left.length), 1));
  }
  return core.sort((a, b) => a - b);
}

/** The nodes that run, and as many of the others as the bounds allow to restart. */
export function availableNodes(world: World): number[] {
  const isFinal = world.config.replacesNoMachine === true;
  const gone = world.nodes.filter(({ isDestroyed }) => isDestroyed && isFinal);
  const down = world.nodes.filter((node) => node.status === 'down' && !gone.includes(node));
  const lost = [...gone, ...down.slice(leftOf(world, 'restarts'))];
  return world.nodes.filter((node) => !lost.includes(node)).map(({ index }) => index);
}

/** Ends all faults, and leaves only the nodes of `core` running. */
export function heal(world: World, core: readonly number[], { keepsClocks = false } = {}): void {
  const named = (nodes: readonly number[]) => nodes.map((node) => world.nodeIds[node] as string);
  const others = world.nodes.map(({ index }) => index).filter((node) => !core.includes(node));
  // Correcting a clock is a jump, which a protocol that depends on clocks need not survive.
  const clocks = !keepsClocks && driftBoundOf(world) === null ? ['clocks'] : [];
  const faults: readonly FaultAction[] = [
    ...(['partitions', 'messages', ...clocks, 'disks'] as const).map((what) => {
      return { kind: 'heal', what };
    }),
    { kind: 'resume', nodes: named(core) },
    { kind: 'crash', nodes: named(others) },
    { kind: 'restart', nodes: named(core) },
  ];
  for (const fault of faults) {
    const isNothing = 'nodes' in fault && (fault.nodes as readonly string[]).length === 0;
    if (world.violation === null && !isNothing) perform(world, fault);
  }
}

function perform(world: World, fault: FaultAction): void {
  world.perform(world.scheduleFault(world.now, fault));
}

function decidesByQuorum(world: World): boolean {
  return hasLog(world) || statesQuorum(world);
}

function statesQuorum(world: World): boolean {
  return world.nodes.some(({ index }) => observationOf(world, index)?.quorum !== undefined);
}

function takesProbes(world: World): boolean {
  return hasLog(world) && world.protocol.takesPuts !== false && showsDecisions(world);
}

export function observationOf(world: World, node: number): Observation | null {
  const state = world.nodes[node]?.state ?? null;
  return state === null ? null : world.protocol.observe(state);
}

export const liveness: SearchStrategy = livenessStrategy();
