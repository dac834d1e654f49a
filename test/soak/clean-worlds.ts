/** The worlds in which a clean protocol is soaked: its options varied, and its mutants' worlds. */
import { subject } from '../../sim/load/run/subject.ts';
import { catalogue, mutantScenario } from '../../sim/load/registry/index.ts';
import type { Subject } from '../../sim/load/run/index.ts';
import type { ProtocolEntry } from '../../sim/scenario/index.ts';
import { cleanProtocol, type Words } from '../helpers/clean-protocols.ts';

const faults: Words = {
  random_faults: { kinds: ['crashes', 'partitions', 'pauses', 'messages'], every: '1s' },
};
const withByzantine: Words = { network_assumptions: { byzantine: true } };
const busy = { clients: 3 };
const registers = { ...busy, operations: 'register' } as const;
/** For types that grow with every update, and slow down with it. */
const few = { clients: 2, updates: 20 };

/**
 * Options under which a protocol keeps its guarantees. This excludes acknowledgement by the primary
 * alone, stale reads and local clocks, which lose writes, as documented.
 */
const variations: Readonly<Record<string, readonly Words[]>> = {
  raft: [
    { options: { pre_vote: true, check_quorum: true } },
    { options: { reads: 'read-index' } },
    { options: { reads: 'lease' } },
    { options: { reads: 'follower', snapshot_threshold: 2, snapshot_chunk: 60 } },
    { options: { async_storage: true, apply_ms: 5 } },
    { workload: registers, options: { async_storage: true, max_inflight: 4, reads: 'lease' } },
    { options: { max_inflight: 1, max_inflight_bytes: 60, max_uncommitted_bytes: 100 } },
    { options: { priorities: { n1: 2, n2: 1 }, batch_ms: 5, max_entries: 1 } },
    { nodes: 5, options: { members: ['n1', 'n2', 'n3'], snapshot_threshold: 2 } },
  ],
  'multi-paxos': [
    { nodes: 5, options: { prepare_quorum: 4, accept_quorum: 2 } },
    { options: { reads: 'lease' } },
    { options: { snapshot_threshold: 2, window: 1 } },
    { nodes: 5, options: { proposers: ['n1', 'n2'], acceptors: ['n1', 'n2', 'n3'] } },
    { nodes: 5, options: { proposers: ['n1', 'n2'], acceptors: ['n3', 'n4', 'n5'] } },
    { workload: registers, options: { reads: 'lease' } },
    { nodes: 4, options: { acceptors: ['n1', 'n2'], window: 1, reads: 'lease' } },
  ],
  pbft: [
    { options: { tentative: true, read_only: true } },
    { options: { authenticators: true, checkpoint_interval: 2, max_batch: 1 } },
    { options: { tentative: true, checkpoint_interval: 1, window: 2 } },
    withByzantine,
    { ...withByzantine, options: { tentative: true, read_only: true, checkpoint_interval: 2 } },
  ],
  replication: [
    { options: { acknowledgement: 'synchronous' } },
    { options: { wait_for: 2 } },
    { options: { apply_ms: 20, max_entries: 1 } },
  ],
  'chain-replication': [{ options: { max_entries: 1 } }],
  'quorum-register': [
    { nodes: 5, options: { read_quorum: 2, write_quorum: 4 } },
    { options: { anti_entropy_ms: 50 } },
    {
      options: { anti_entropy_ms: 50 },
      workload: { clients: 2, limit: 5 },
      invariants: ['quorum-register/liveness'],
    },
  ],
  'conflict-resolution': [
    { options: { clock: 'logical' } },
    { options: { clock: 'hybrid' } },
    ...['mv-register', 'version-vectors', 'g-counter', 'pn-counter', 'or-set', 'sequence'].map(
      (type) => ({ workload: few, options: { type, gossip: 'delta', deltas_kept: 2 } }),
    ),
  ],
  'two-phase-commit': ['timeout', 'detection', 'wait-die', 'wound-wait', 'ordering'].map(
    (deadlocks) => ({ options: { deadlocks, termination: 'cooperative', patience: 1 } }),
  ),
  'three-phase-commit': [{ nodes: 4, options: { patience: 2 } }],
  'commit-over-raft': [
    { options: { patience: 0 } },
    { nodes: 5, options: { groups: { g1: ['n1', 'n2', 'n3'], g2: ['n3', 'n4', 'n5'] } } },
  ],
  percolator: [
    { options: { isolation: 'serializable' } },
    { nodes: 5, options: { oracle: 'n2', lock_ttl_ms: 20 } },
  ],
  saga: [{ options: { capacity: 1 } }],
  'range-partitioning': [
    { options: { balance: true, balance_ms: 50, split_operations: 1, split_keys: 1 } },
    { nodes: 5, options: { boundaries: ['k4', 'k7'], directory: ['n1'] } },
  ],
  'replicated-ranges': [
    { options: { balance: true, balance_ms: 50, split_operations: 1, split_keys: 1 } },
    { nodes: 5, options: { boundaries: ['k4', 'k7'], raft: { snapshot_threshold: 3 } } },
  ],
  'consistent-hashing': [{ nodes: 5, options: { members: ['n1', 'n2'], copies: 2 } }],
  broadcast: ['none', 'fifo', 'causal', 'total'].flatMap((order) =>
    ['direct', 'flood', 'tree'].map((spread) => ({ nodes: 4, options: { order, spread } })),
  ),
  'consistent-cut': [{ nodes: 4, options: { pay_ms: 5, snapshot_ms: 20 } }],
  overload: [{ nodes: 1, options: { service_ms: 10, patience_ms: 100 } }],
};

/** The variations for every protocol. */
const common = (protocol: string): readonly Words[] => [
  {},
  // These clients usually start an operation while the previous one is still in flight.
  { retry: { max_attempts: 1 } },
  ...(protocol === 'two-generals' ? [] : [{ nodes: 5, workload: busy }]),
  ...(protocol === 'three-phase-commit' ? [] : [faults]),
];

export function cleanWorlds(protocol: string): Subject[] {
  const varied = [...common(protocol), ...(variations[protocol] ?? [])];
  return [...varied.map((words) => cleanProtocol(protocol, words)), ...withoutMutants(protocol)];
}

/** A mutant is caught only if the clean protocol passes in the same world. */
function withoutMutants(protocol: string): Subject[] {
  const entry = catalogue.protocols.get(protocol) as ProtocolEntry;
  const scenarios = entry.mutants.map((mutant) => {
    const { name: _name, mutants: _ids, expect: _expect, ...rest } = mutantScenario(mutant, entry);
    return [JSON.stringify(rest), rest] as const;
  });
  // Explicitly named invariants may hold only with the options that the mutant sets.
  return [...new Map(scenarios).values()]
    .filter(({ invariants }) => invariants === undefined)
    .map((scenario) => subject(scenario));
}
