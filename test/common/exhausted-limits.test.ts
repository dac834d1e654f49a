/** Each limit of Raft, Multi-Paxos and PBFT recovers from its exhausted state. All use seed 1. */
import { expect } from 'vitest';
import type { MultiPaxosState } from '../../protocols/multi-paxos/state.ts';
import type { PbftState } from '../../protocols/pbft/state.ts';
import { isFull } from '../../protocols/raft/flow.ts';
import { paperRules } from '../../protocols/raft/rules.ts';
import type { RaftState } from '../../protocols/raft/state.ts';
import { runText } from '../helpers/scenario-run.ts';
import { slow } from '../helpers/slow.ts';

const puts = (count: number, atMs: number) =>
  Array.from({ length: count }, (_, value) => ({
    at: `${atMs}ms`,
    request: { node: 'n1', type: 'put', key: 'x', value },
  }));

/** For this time, the other nodes hear nothing from n1. */
const cut = (atMs: number, forMs: number, to = ['n2', 'n3']) => ({
  at: `${atMs}ms`,
  'one-way': { from: 'n1', to },
  for: `${forMs}ms`,
});

/** The followers refuse a burst because they have missed an entry, and then miss the resends. */
const lostResends = (to?: string[]) => [
  cut(120, 1, to),
  ...puts(1, 120.5),
  ...puts(100, 127),
  cut(136, 7, to),
];
const lostBurst = [cut(120, 20), ...puts(20, 121)];

interface Limit {
  readonly keys: { readonly protocol: string } & Record<string, unknown>;
  /** Asked of the state of n1. */
  readonly isExhausted: (state: never) => boolean;
}

const hasNoResends = ({ progress }: RaftState): boolean =>
  progress['n3']?.probes === 8 && progress['n3'].appends === 64;
const hasFullWindow = ({ progress }: RaftState): boolean =>
  progress['n3']?.flow?.mode === 'replicate' && progress['n3'].flow.isPaused;

const limits: Readonly<Record<string, Limit>> = {
  "Raft's resends": {
    keys: { protocol: 'raft', faults: lostResends() },
    isExhausted: hasNoResends,
  },
  "Raft's resends to one follower": {
    keys: { protocol: 'raft', faults: lostResends(['n3']) },
    isExhausted: hasNoResends,
  },
  "Raft's resends, if every message is then duplicated": {
    keys: { protocol: 'raft', faults: [...lostResends(), { at: '144ms', duplicate: 1 }] },
    isExhausted: hasNoResends,
  },
  "Raft's resends, if a snapshot is then needed": {
    keys: { protocol: 'raft', options: { snapshot_threshold: 50 }, faults: lostResends(['n3']) },
    isExhausted: hasNoResends,
  },
  max_inflight: {
    keys: { protocol: 'raft', options: { max_inflight: 2 }, faults: lostBurst },
    isExhausted: hasFullWindow,
  },
  max_inflight_bytes: {
    keys: {
      protocol: 'raft',
      options: { max_inflight: 64, max_inflight_bytes: 50 },
      faults: lostBurst,
    },
    isExhausted: hasFullWindow,
  },
  max_uncommitted_bytes: {
    keys: { protocol: 'raft', options: { max_uncommitted_bytes: 100 }, faults: lostBurst },
    isExhausted: (state: RaftState) => isFull(paperRules, state),
  },
  'the window of Multi-Paxos': {
    keys: { protocol: 'multi-paxos', options: { window: 2 }, faults: lostBurst },
    isExhausted: ({ nextSlot, decided }: MultiPaxosState) => nextSlot > decided + 2,
  },
  "PBFT's batches in progress": {
    keys: { protocol: 'pbft', options: { max_in_progress: 1 }, faults: lostBurst },
    isExhausted: ({ lastAssigned, lastExecuted }: PbftState) => lastAssigned > lastExecuted,
  },
  "PBFT's watermarks": {
    keys: {
      protocol: 'pbft',
      options: { checkpoint_interval: 1, window: 1 },
      // The cut takes the primary's vote for the checkpoint.
      faults: [...puts(1, 100), cut(115, 20), ...puts(1, 120)],
    },
    isExhausted: ({ lastAssigned, stable }: PbftState) => lastAssigned > stable.sequence,
  },
};

function played({ keys, isExhausted }: Limit, more: object = {}) {
  const isPbft = keys.protocol === 'pbft';
  const scenario = {
    ...keys,
    cluster_config: { nodes: isPbft ? 4 : 3 },
    network_assumptions: { latency_ms: 5, shape: 'fixed' },
    workload: { clients: 0 },
    schedule: isPbft ? [] : ['expire n1 election'],
    faults: [...(keys['faults'] as object[]), ...puts(1, 1000)],
    duration: '4500ms',
    ...more,
  };
  let wasExhausted = false;
  let decidedBefore = 0;
  const world = runText(JSON.stringify(scenario), '1', ({ nodes: [first], now, protocol }) => {
    wasExhausted ||= isExhausted(first?.state as never);
    if (now < 1_000_000) decidedBefore = protocol.observe(first?.state as object).decided;
  });
  const seen = world.nodes.map(({ state }) => world.protocol.observe(state as object));
  return { world, seen, wasExhausted, decidedBefore };
}

slow.each(Object.entries(limits))('%s: all nodes go on under the same leader', (_, limit) => {
  const { world, seen, wasExhausted, decidedBefore } = played(limit);
  expect(wasExhausted).toBe(true);
  expect(world.violation).toBeNull();
  expect(seen.map(({ decided }) => decided)).toEqual(seen.map(() => decidedBefore + 1));
  expect(seen[0]?.leads).toBe(true);
});

slow('a follower that the limit on resends has left behind fails the run', () => {
  const limit = limits["Raft's resends to one follower"] as Limit;
  const { world } = played(limit, { mutants: ['pacing-starves-repair'] });
  expect(world.violation?.invariant).toBe('raft/followers-catch-up');
});
