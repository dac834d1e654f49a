/** Correct PBFT under random faults, for many events. It must violate nothing. */
import type { World } from '../../sim/engine/index.ts';
import { Plan, type PlannedFault } from '../../sim/faults/index.ts';
import { pbftWorld } from '../helpers/worlds/pbft.ts';
import { survivable } from '../helpers/survivable-faults.ts';
import { judgedRun, type Soak } from './soak.ts';

/** Clusters with f = 1 and f = 2, some of them larger than necessary. */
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
      // A third of the runs use both optimisations of §5.1, and another third use one.
      tentative: index % 3 !== 0,
      readOnly: index % 3 === 2,
    },
    network: { latencyUs: 4_000, lossPpm: 10_000 },
    director: new Plan({ faults, healAtUs: 20_000_000 }),
    careful: false,
  });
}
