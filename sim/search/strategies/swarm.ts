/**
 * Timed simulation with swarm fault plans: each run enables a random subset of the kinds of faults.
 * Groce et al., "Swarm testing" (ISSTA 2012), as in FoundationDB's and TigerBeetle's simulators. It
 * finds timing bugs, and is slow to find ordering bugs.
 */
import { endingIn, faultsToCome, run, timed, type UnderSearch } from '../../engine/index.ts';
import {
  modelNamesOf,
  ordinaryFaults,
  Plan,
  planParts,
  processParts,
  randomLies,
  randomPartitions,
} from '../../faults/index.ts';
import type { PlanConfig, PlannedFault } from '../../faults/index.ts';
import { withPlan, type SearchStrategy } from '../search-strategy.ts';
import { awaitOpenChecks } from '../../progress/index.ts';
import { Rng } from '../rng.ts';

/** Each kind of fault is in half of the runs, so all sets of kinds are equally likely. */
const PART_ONE_IN = 2;
/** More partitions would leave no time for progress between them. */
const MAX_PARTITION_TENTHS = 5;

/** When all faults of a run are over. */
const HEAL_AT_US = 4_000_000;
/** Leaves time to check bounded liveness after the last fault. End-of-run checks may extend it. */
export const SWARM_US = 9_000_000;
const MOST_EVENTS = 20_000;
/** The longest mean interval between faults of one kind, in seconds. */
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
      const usual = faults.filter((one) => isAmong(protocol.usualFaults, one));
      const allowed = world.keepsOrder ? usual.filter(makesNoCopies) : usual;
      const plan = new Plan({ faults: allowed, ...ends });
      plan.begin(world);
      // The plan knows when its faults are over; the search has none of its own.
      world.director = withPlan((world.director as UnderSearch).inner, plan);
      watch?.(world);
      const lastsUs = endingIn(world).length === 0 ? 0 : (world.config.lastsUs ?? 0);
      const untilUs = Math.max(SWARM_US, lastsUs);
      const before = world.counters.events;
      const { reason } = run(world, { untilUs, maxEvents: MOST_EVENTS });
      // A stall that floods the network must not end its own check.
      if (reason === 'events' && faultsToCome(world) === 0) awaitOpenChecks(world, untilUs);
      return {
        events: world.counters.events - before,
        violation: world.violation,
        world,
        worldSeed,
      };
    },
  }),
};

function isAmong(kinds: readonly string[] | undefined, { fault }: PlannedFault): boolean {
  return kinds === undefined || modelNamesOf(fault).some((name) => kinds.includes(name));
}

/** A FIFO link duplicates only what the scenario asks for. `reorder` merely delays there. */
function makesNoCopies({ fault }: PlannedFault): boolean {
  return fault.kind !== 'duplicate' && fault.kind !== 'replay-old';
}

/** Chooses the kinds of faults of a run, and their rates. */
export function swarmPlan(
  nodes: number,
  seed: number,
  isByzantine = false,
  isProcess = false,
): PlanConfig {
  const rng = new Rng(seed);
  const parts = planParts.filter(() => rng.below(PART_ONE_IN) === 0);
  // Programs need no surviving majority, so even a single server may crash.
  const limit = isProcess ? nodes : undefined;
  const faults = ordinaryFaults(nodes, parts, 1 + rng.below(SLOWEST), limit);
  const cuts =
    rng.below(PART_ONE_IN) === 0
      ? []
      : [randomPartitions((1 + rng.below(MAX_PARTITION_TENTHS)) / 10)];
  const lies = isByzantine ? randomLies(1 + rng.below(SLOWEST)) : [];
  const more = isProcess ? processParts.filter(() => rng.below(PART_ONE_IN) === 0) : [];
  const ends = ordinaryFaults(nodes, more, 1 + rng.below(SLOWEST), limit);
  return { faults: [...faults, ...cuts, ...lies, ...ends], healAtUs: HEAL_AT_US };
}
