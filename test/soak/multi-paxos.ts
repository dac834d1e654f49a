/** Correct Multi-Paxos under random faults, for millions of events. It must violate nothing. */
import { historyInvariants } from '../../invariants/history/monitor.ts';
import { multiPaxosInvariants } from '../../protocols/multi-paxos/invariants/index.ts';
import type { MultiPaxosOptions } from '../../protocols/multi-paxos/options.ts';
import type { World } from '../../sim/engine/index.ts';
import { Plan, type PlannedFault } from '../../sim/faults/index.ts';
import { Recorder } from '../../sim/history/recorder.ts';
import { paxosWorld } from '../helpers/worlds/paxos.ts';
import { survivable } from '../helpers/survivable-faults.ts';
import { judgedRun, type Soak } from './soak.ts';

const nodeNames = ['n1', 'n2', 'n3', 'n4', 'n5', 'n6'];

/** Administrative requests to the leader, each about once in five seconds. */
const adminRequests = nodeNames.flatMap((node): PlannedFault[] => {
  const type = 'change-membership';
  return [{ type, add: node } as const, { type, remove: node } as const].map((command) => ({
    fault: { kind: 'request', node: '{leader}', command },
    perSecondPpm: 200_000,
    leastUs: 1,
    mostUs: 1,
  }));
});

/** Clusters of different kinds, one after the other; each with its number of nodes. */
const kinds: readonly { readonly nodes: number; readonly options: Partial<MultiPaxosOptions> }[] = [
  { nodes: 3, options: {} },
  { nodes: 4, options: { reads: 'lease' } },
  { nodes: 5, options: { prepareQuorum: 4, acceptQuorum: 2, window: 3 } },
  { nodes: 6, options: { acceptors: ['n1', 'n2', 'n3'], window: 4, reads: 'lease' } },
  {
    nodes: 5,
    options: {
      proposers: ['n1', 'n2'],
      acceptors: ['n3', 'n4', 'n5'],
      learners: ['n1', 'n2', 'n5'],
    },
  },
];

const linearizable = historyInvariants.filter(({ id }) => id === 'history/linearizable');

export const multiPaxos: Soak = {
  what: 'events of clean Multi-Paxos under random faults, all invariants on',
  amount: 50_000_000,
  parts: () => Infinity,
  run: (index) => judgedRun(worldOf(index), 28_000_000),
};

function worldOf(index: number): World {
  const faults = survivable.map((fault): PlannedFault => ({
    fault,
    perSecondPpm: 60_000,
    leastUs: 100_000,
    mostUs: 2_000_000,
  }));
  const seed = `silent-${index}`;
  const { nodes, options } = kinds[index % kinds.length] as (typeof kinds)[number];
  const isChanging = nodes === 6;
  return paxosWorld({
    seed,
    nodes,
    clients: 3,
    options: {
      snapshotThreshold: index % 2 === 0 ? 50 : 7,
      trailingSlots: index % 3,
      ...options,
    },
    network: { latencyUs: 4_000, lossPpm: 10_000 },
    director: new Plan({
      faults: isChanging ? [...faults, ...adminRequests] : faults,
      healAtUs: 20_000_000,
    }),
    invariants: [...multiPaxosInvariants, ...linearizable],
    history: new Recorder(),
    careful: false,
  });
}
