/**
 * Timed simulation under swarm fault plans: each run turns a random subset of the kinds of faults
 * on, then events happen in the order of virtual time. Groce et al., "Swarm testing" (ISSTA 2012);
 * the way of FoundationDB's and TigerBeetle's simulators. It sees what only time can show, and is
 * slow to find what lies in the order of events.
 */
import { endingIn, run, timed } from '../../engine/index.ts';
import {
  ordinaryFaults,
  Plan,
  planParts,
  processParts,
  randomLies,
  randomPartitions,
} from '../../faults/index.ts';
import type { PlanConfig, PlannedFault } from '../../faults/index.ts';
import type { SearchStrategy, UnderSearch } from '../search-strategy.ts';
import { Rng } from '../rng.ts';
import { driftBoundOf } from '../clocks.ts';

/** When all faults of a run are over. */
export const HEAL_AT_US = 4_000_000;
/** Long enough after the last fault for bounded liveness to be judged; else the run's own time. */
export const SWARM_US = 9_000_000;
const MOST_EVENTS = 20_000;
/** One fault of each kind in at most so many seconds. */
const SLOWEST = 4;

export const swarm: SearchStrategy = {
  name: 'swarm',
  source: 'Groce et al., Swarm testing, ISSTA 2012',
  begin: (context) => ({
    run(number, watch) {
      const worldSeed = context.timedSeedOf(number);
      const world = context.make(worldSeed, timed);
      const isByzantine = world.adversary !== null;
      const { protocol, nodes } = world;
      const isProcess = protocol.onKill !== undefined;
      const seed = context.seedOf(number);
      const { faults, ...ends } = swarmPlan(nodes.length, seed, isByzantine, isProcess);
      const allowed = world.keepsOrder ? faults.filter(makesNoCopies) : faults;
      const plan = new Plan({ faults: withinDriftBound(allowed, driftBoundOf(world)), ...ends });
      plan.begin(world);
      // The plan knows when its faults are over; the search has none of its own.
      world.director = (world.director as UnderSearch).replacedBy(plan);
      watch?.(world);
      const lastsUs = endingIn(world).length === 0 ? 0 : (world.config.lastsUs ?? 0);
      const untilUs = Math.max(SWARM_US, lastsUs);
      const { events, violation } = run(world, { untilUs, maxEvents: MOST_EVENTS });
      return { events, violation, world, worldSeed };
    },
  }),
};

/** A FIFO link duplicates only what the scenario asks for. `reorder` merely delays there. */
function makesNoCopies({ fault }: PlannedFault): boolean {
  return fault.kind !== 'duplicate' && fault.kind !== 'replay-old';
}

/** Leaves out what clocks may not do. */
function withinDriftBound(
  faults: readonly PlannedFault[],
  bound: number | null,
): readonly PlannedFault[] {
  if (bound === null) return faults;
  return faults.flatMap((planned) => {
    const { fault } = planned;
    if (fault.kind === 'clock-step') return [];
    if (fault.kind !== 'clock-drift') return [planned];
    return [{ ...planned, fault: { ...fault, ppm: Math.sign(fault.ppm) * bound } }];
  });
}

/** Files that were not synced may be left in part by a crash. */
const tornWrites: PlannedFault = {
  fault: { kind: 'disk', nodes: ['{any}'], problem: 'torn-write' },
  perSecondPpm: 1_000_000,
  leastUs: 1_000_000,
  mostUs: HEAL_AT_US,
};

/** Which kinds of faults, and how often. */
export function swarmPlan(
  nodes: number,
  seed: number,
  isByzantine = false,
  isProcess = false,
): PlanConfig {
  const rng = new Rng(seed);
  const parts = planParts.filter(() => rng.below(2) === 0);
  // Processes have no majority that would have to be spared: a single server crashes, too.
  const limit = isProcess ? nodes : undefined;
  const faults = ordinaryFaults(nodes, parts, 1 + rng.below(SLOWEST), limit);
  const cuts = rng.below(2) === 0 ? [] : [randomPartitions((1 + rng.below(5)) / 10)];
  const lies = isByzantine ? randomLies(1 + rng.below(SLOWEST)) : [];
  const more = isProcess ? processParts.filter(() => rng.below(2) === 0) : [];
  const ends = ordinaryFaults(nodes, more, 1 + rng.below(SLOWEST), limit);
  const tears = isProcess && parts.includes('disks') ? [tornWrites] : [];
  return { faults: [...faults, ...cuts, ...lies, ...ends, ...tears], healAtUs: HEAL_AT_US };
}
