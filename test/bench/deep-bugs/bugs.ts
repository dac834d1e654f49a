/** Real bugs of the built-in protocols that were found by reading, and that searches had missed. */
import type { SubjectInput } from '../../../sim/load/run/index.ts';

const registers = { clients: 2, operations: 'register' } as const;
const lists = { clients: 2, operations: 'list-append' } as const;
const raft = { protocol: 'raft', cluster_config: { nodes: 3 } };
const paxos = { protocol: 'multi-paxos', cluster_config: { nodes: 3 } };
const pbft = { protocol: 'pbft', cluster_config: { nodes: 4 } };
const threeNodes = { cluster_config: { nodes: 3 } };

/** By mutant: what its scenario needs besides the options that the mutant sets. */
export const STUDIED: Readonly<Record<string, SubjectInput>> = {
  'paxos-lease-empty-disk': { ...paxos, workload: registers },
  'paxos-lease-late-heartbeat': { ...paxos, workload: registers },
  'paxos-lease-outlives-acceptors': { ...paxos, workload: registers },
  'paxos-lease-handed-on': { ...paxos, workload: registers },
  'paxos-acceptors-forgotten': { ...paxos, invariants: ['multi-paxos/current-acceptors-suffice'] },
  'read-counts-old-heartbeat': { ...raft, workload: registers },
  'lease-outlives-empty-disk': { ...raft, workload: registers, disk: { sync_ms: 1 } },
  'pbft-unprepared-batch-discarded': pbft,
  'txn-own-commit-undone': { ...threeNodes, protocol: 'commit-over-raft', workload: lists },
  'percolator-asks-wrong-primary': { ...threeNodes, protocol: 'percolator', workload: lists },
  '3pc-peer-forgotten': {
    ...threeNodes,
    protocol: 'three-phase-commit',
    options: { resend_ms: 20 },
    network_assumptions: { latency_ms: 10 },
    workload: lists,
  },
  'late-routes-discard-range': {
    ...threeNodes,
    protocol: 'range-partitioning',
    options: { search_requests: 'all' },
  },
};

/**
 * Bugs of later readings that need only the faults and requests of a default search. No strategy
 * has been developed on them, so only the first attempt counts.
 */
export const UNSEEN: Readonly<Record<string, SubjectInput>> = {
  'learner-outruns-voters': {
    ...raft,
    cluster_config: { nodes: 4 },
    options: { members: ['n1', 'n2', 'n3'] },
  },
  'async-ack-before-term': {
    ...raft,
    cluster_config: { nodes: 5 },
    options: { async_storage: true, max_entries: 1 },
    disk: { sync_ms: 1 },
  },
  'pbft-readonly-recurring-value': {
    ...pbft,
    ...threeNodes,
    workload: { clients: 3, operations: { kind: 'map', keys: 1, deletes: 0.5 } },
  },
  'pbft-readonly-undone-reply': { ...pbft, ...threeNodes, workload: { ...registers, clients: 3 } },
  'pbft-idle-replica-misses-view': pbft,
  '3pc-restart-ends-wait': { ...threeNodes, protocol: 'three-phase-commit', workload: lists },
  'txn-late-vote-applied-again': {
    protocol: 'commit-over-raft',
    cluster_config: { nodes: 2 },
    options: { groups: { g1: ['n1'] } },
    workload: { clients: 2, operations: { kind: 'register', values: 2, cas: 0 } },
  },
  'split-keeps-old-copy': {
    ...threeNodes,
    protocol: 'range-partitioning',
    options: { search_requests: 'all' },
  },
};
