/** Clean PBFT under random faults, for many events: it must be silent. */
import type { World } from '../../sim/engine/index.ts';
import { Plan, type PlannedFault } from '../../sim/faults/index.ts';
import { pbftWorld } from '../helpers/worlds/pbft.ts';
import { survivable } from '../helpers/survivable-faults.ts';
import { judgedRun, type Soak } from './soak.ts';

/** Clusters of one fault and of two, and one that is larger than it needs to be. */
const sizes = [4, 7, 5, 4, 6];

export const pbft: Soak = {
  what: 'events of clean PBFT under random faults, all invariants on',
  amount: 50_000_000,
  parts: () => Infinity,
  run: (index) => judgedRun(worldOf(index), 25_000_000),
};

function worldOf(index: number): World {
  const faults = survivable.map((fault): PlannedFault => ({
    fault,
    perSecondPpm: 60_000,
    leastUs: 100_000,
    mostUs: 2_000_000,
  }));
  const seed = `silent-${index}`;
  return pbftWorld({
    seed,
    nodes: sizes[index % sizes.length] as number,
    clients: 3,
    options: {
      checkpointInterval: index % 2 === 0 ? 4 : 16,
      windowSize: 32,
      maxBatch: 2,
      // Every third run has both of §5.1, another third one of them.
      tentative: index % 3 !== 0,
      readOnly: index % 3 === 2,
    },
    network: { latencyUs: 4_000, lossPpm: 10_000 },
    director: new Plan({ faults, healAtUs: 20_000_000 }),
    careful: false,
  });
}
