/** The lasting conditions with which an untimed run begins. They are recorded as faults. */
import { endingIn, type World } from '../engine/index.ts';
import { tolerates } from '../progress/index.ts';
import { driftClocks, setClocksBack } from './clocks.ts';
import type { Rng } from './rng.ts';
import type { Scope } from './scope.ts';

/** The other runs lose whole writes, which shows other bugs. */
const TEARS_ONE_IN = 2;
/** Of the runs whose writes take any time. */
const SLOW_DISKS_ONE_IN = 2;
/** A slow write takes this many latencies longer, so messages and timers overtake it. */
const SLOW_WRITES = [1, 2, 5];

export function setConditions(world: World, rng: Rng, scope: Scope): void {
  const isAtStart = world.eventIndex < 0;
  driftClocks(world, rng, scope.faults);
  if (scope.faults !== undefined) return;
  if (isAtStart && tolerates(scope, 'wrong-clocks')) setClocksBack(world, rng);
  if (scope.extraFaults?.includes('torn-write')) tearWrites(world, rng);
  slowDisks(world, rng, scope);
}

/** The next crash of each node tears its write, whichever strategy chooses that crash. */
function tearWrites(world: World, rng: Rng): void {
  if (world.config.disk.syncUs === 0 || rng.below(TEARS_ONE_IN) > 0) return;
  const fault = { kind: 'disk', nodes: world.nodeIds, problem: 'torn-write' } as const;
  world.perform(world.scheduleFault(world.now, fault));
}

/** Sometimes slows the disks of all nodes or of one, until a check of progress ends that. */
export function slowDisks(world: World, rng: Rng, scope: Scope): void {
  const { config, protocol, nodeIds, violation } = world;
  const hasFaults = scope.crashes + scope.drops + scope.duplicates + scope.partitions > 0;
  const mayBeSlow = hasFaults && config.disk.syncUs > 0 && protocol.assumesSynchrony !== true;
  // A check at the run's end may count on all of the duration, which slow writes would use up.
  if (endingIn(world).length > 0) return;
  if (!mayBeSlow || violation !== null || rng.below(SLOW_DISKS_ONE_IN) > 0) return;
  const nodes = rng.below(2) === 0 ? nodeIds : [rng.among(nodeIds)];
  const byUs = rng.among(SLOW_WRITES) * Math.max(1000, config.network.latencyUs);
  world.perform(world.scheduleFault(world.now, { kind: 'disk', nodes, problem: 'slow', byUs }));
}
