/**
 * For protocols that treat silence as a crash. All messages arrive on time, and nodes crash at any
 * event, or between a write and the messages that announce it. A fault-free phase follows, in which
 * bounded liveness must hold.
 */
import {
  leftOf,
  run as runWorld,
  timed,
  type FaultAction,
  type World,
  endSearchFaults,
} from '../../engine/index.ts';
import { excuseIn, shuffled } from '../../faults/index.ts';
import {
  awaitAnswers,
  tolerates,
  spareMonitorsOfAllNodes,
  wholePhaseUs,
} from '../../progress/index.ts';
import { type SearchStrategy } from '../search-strategy.ts';
import { Rng } from '../rng.ts';
import { crashOf } from '../crash.ts';
import type { Scope } from '../scope.ts';

/** With a slow disk most crashes hit a write, because only then is something lost. */
const UNAIMED_ONE_IN = 3;
/** A node that stays down tests the failover, and one that returns tests the recovery. */
const LAST_RESTARTS_ONE_IN = 2;
/** If all nodes crash, only their disks remain. */
const ALL_CRASH_ONE_IN = 2;

/** The most events between two faults. */
const MOST_EVENTS = 40;
/** In one of this many runs, the nodes that crash stay down. */
const CASCADES = 3;

export const crashes: SearchStrategy = {
  name: 'crashes',
  source: 'Skeen, Nonblocking commit protocols, SIGMOD 1981, §2: the failure model',
  begin: (context) => ({
    run(number, watch) {
      const { horizon, crashes: count } = context.scope;
      const rng = new Rng(context.seedOf(number));
      const worldSeed = context.timedSeedOf(number);
      const world = context.make(worldSeed, timed);
      watch?.(world);
      const cascades = rng.below(CASCADES) === 0;
      if (cascades) cascade(world, rng, context.scope);
      const singles = cascades ? 0 : count;
      for (let i = 0; i < singles && world.violation === null; i++) {
        if (world.config.disk.syncUs > 0 && rng.below(UNAIMED_ONE_IN) > 0) {
          killWriter(world, rng, horizon);
          continue;
        }
        const node = rng.below(world.nodes.length);
        pass(world, rng.below(MOST_EVENTS));
        perform(world, crashOf(world, node, context.scope));
        pass(world, rng.below(MOST_EVENTS));
        const isBack = i + 1 < count || rng.below(LAST_RESTARTS_ONE_IN) === 0;
        if (isBack) perform(world, { kind: 'restart', nodes: world.nodeIds.slice(node, node + 1) });
      }
      endWithoutFaults(world, context.scope);
      if (world.violation === null) world.finish();
      const { violation, counters } = world;
      return { events: counters.events, violation, world, worldSeed };
    },
  }),
};

/** The phase without faults. Nodes that are down stay down. */
export function endWithoutFaults(world: World, scope: Scope): void {
  const { horizon } = scope;
  if (keepsNodeDown(world)) spareMonitorsOfAllNodes(world);
  endSearchFaults(world);
  pass(world, horizon);
  const { clients, lastsUs: untilUs = 0, maxEvents = horizon } = world.config;
  if (clients?.workload.finalReads && world.now < untilUs) runWorld(world, { untilUs, maxEvents });
  // A monitor that states its deadline has not asked this strategy to outlast it.
  const isOutlasted = wholePhaseUs(world.config) > 0 || tolerates(scope, 'any-quorum');
  if (isOutlasted && excuseIn(world) === null)
    awaitAnswers(world, world.config.invariants, 0, true);
}

/** Whether a node is down although the bounds would let it restart. */
function keepsNodeDown(world: World): boolean {
  return leftOf(world, 'restarts') > 0 && world.nodes.some(({ status }) => status === 'down');
}

/**
 * Nodes crash one by one, from a write on. Either the last survives, and its helpers fail while it
 * recovers. Or all fail, and the first returns alone, having missed the most.
 */
function cascade(world: World, rng: Rng, scope: Scope): void {
  const { crashes: count, horizon } = scope;
  const { nodeIds } = world;
  const isTotal = count >= nodeIds.length && rng.below(ALL_CRASH_ONE_IN) === 0;
  const victims = shuffled(nodeIds.length, (bound) => rng.below(bound))
    .slice(0, isTotal ? count : Math.min(count, nodeIds.length - 1))
    .map((node) => nodeIds[node] as string);
  awaitWriters(world, rng);
  for (const node of victims) {
    perform(world, crashOf(world, nodeIds.indexOf(node), scope));
    pass(world, rng.below(isTotal ? horizon : MOST_EVENTS));
  }
  if (isTotal) perform(world, { kind: 'restart', nodes: victims.slice(0, 1) });
}

function awaitWriters(world: World, rng: Rng): World['nodes'] {
  const writers = () => world.nodes.filter(({ disk }) => disk.writes.length > 0);
  pass(world, rng.below(MOST_EVENTS));
  for (let i = 0; i < MOST_EVENTS && writers().length === 0; i++) pass(world, 1);
  return writers();
}

/**
 * A kill keeps the write and sends nothing that waits for it, so only the victim knows what it has
 * decided. It stays down long enough for the others to decide without it.
 */
function killWriter(world: World, rng: Rng, horizon: number): void {
  const found = awaitWriters(world, rng);
  const node = found[rng.below(found.length)];
  if (node === undefined) return;
  perform(world, { kind: 'kill', nodes: [node.id] });
  pass(world, rng.below(horizon));
  perform(world, { kind: 'restart', nodes: [node.id] });
}

function pass(world: World, maxEvents: number): void {
  // There is no time limit, so that time does not advance when no event is left.
  if (world.violation === null) runWorld(world, { untilUs: Infinity, maxEvents });
}

function perform(world: World, fault: FaultAction): void {
  if (world.violation === null) world.perform(world.scheduleFault(world.now, fault));
}
