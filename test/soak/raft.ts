/** Correct Raft with all features, under random faults, for millions of events. */
import { historyInvariants } from '../../invariants/history/monitor.ts';
import { raftInvariants } from '../../protocols/raft/invariants/index.ts';
import type { RaftOptions, ReadMode } from '../../protocols/raft/options.ts';
import type { Observer, World } from '../../sim/engine/index.ts';
import { Plan, type PlannedFault, type RequestFault } from '../../sim/faults/index.ts';
import { Recorder } from '../../sim/history/recorder.ts';
import { raftWorld } from '../helpers/worlds/raft.ts';
import { survivable, withinClockBound } from '../helpers/survivable-faults.ts';
import { judgedRun, type Soak } from './soak.ts';
import {
  defaultAppend,
  defaultCounter,
  defaultListAppend,
  defaultMap,
} from '../helpers/workloads.ts';

const nodes = ['n1', 'n2', 'n3', 'n4', 'n5', 'n6'];

const type = 'change-membership';

/**
 * Administrative requests to the leader: each about once in ten seconds, `leave-joint` more often.
 */
const adminRequests: readonly PlannedFault[] = [
  asked({ type: 'leave-joint' }, 1_000_000),
  ...nodes.flatMap((node, i) => {
    const others = [nodes[(i + 1) % 6], nodes[(i + 2) % 6]].join(',');
    return [
      asked({ type, add: node }),
      asked({ type, remove: node }),
      asked({ type, learn: node }),
      asked({ type, add: others, remove: node, joint: 'auto' }),
      asked({ type, add: node, joint: 'explicit' }),
      asked({ type: 'transfer-leadership', to: node }),
    ];
  }),
];

function asked(command: RequestFault['command'], perSecondPpm = 100_000): PlannedFault {
  const fault = { kind: 'request', node: '{leader}', command } as const;
  return { fault, perSecondPpm, leastUs: 1, mostUs: 1 };
}

/** All of Raft's features at once. Only the read mode varies. */
const everything: Partial<RaftOptions> = {
  members: ['n1', 'n2', 'n3'],
  priorities: { n1: 1 },
  preVote: true,
  checkQuorum: true,
  maxEntriesPerAppend: 4,
  maxInflight: 3,
  maxInflightBytes: 400,
  maxUncommittedBytes: 1000,
  batchMs: 2,
  asyncStorage: true,
  applyMs: 10,
  snapshotThreshold: 40,
  trailingEntries: 5,
  snapshotChunkSize: 300,
  clockBoundMs: withinClockBound.clockBoundMs,
};

const reads: readonly ReadMode[] = ['lease', 'read-index', 'follower', 'log'];
const kinds = [defaultMap, defaultAppend, defaultCounter, defaultListAppend];
const promised = ['history/linearizable', 'history/exactly-once'];

const names = Object.keys(everything) as (keyof RaftOptions)[];
const invariants = raftInvariants.concat(
  historyInvariants.filter(({ id }) => promised.includes(id)),
);

/**
 * The cluster of one run. Every second run has all features on. The others cycle through
 * combinations in which some options keep their defaults.
 */
export function soakedRaft(index: number, observer: Observer | null = null): World {
  const round = index >> 1;
  const isOn = (place: number) => index % 2 === 0 || ((round * 0x9e37) >> place) % 2 === 1;
  const options = names.filter((_, place) => isOn(place)).map((name) => [name, everything[name]]);
  const mode = reads[round % reads.length] as ReadMode;
  const faults = mode === 'lease' ? withinClockBound.faults : survivable;
  const planned = faults.map((fault): PlannedFault => ({
    fault,
    perSecondPpm: 60_000,
    leastUs: 100_000,
    mostUs: 2_000_000,
  }));
  return raftWorld({
    seed: `silent-${index}`,
    nodes: nodes.length,
    clients: 4,
    operations: kinds[(round >> 2) % kinds.length],
    history: new Recorder(),
    options: { ...Object.fromEntries(options), reads: mode },
    network: { latencyUs: 4_000, lossPpm: 10_000 },
    director: new Plan({ faults: [...planned, ...adminRequests], healAtUs: 20_000_000 }),
    invariants,
    careful: false,
    observer,
  });
}

export const raft: Soak = {
  what: 'events of clean Raft with everything on, under random faults',
  amount: 50_000_000,
  parts: () => Infinity,
  run: (index) => judgedRun(soakedRaft(index), 25_000_000),
};
