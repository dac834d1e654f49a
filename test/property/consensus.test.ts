/**
 * fast-check tests Raft, Multi-Paxos and PBFT under generated schedules of messages, timers and
 * faults. If you break a protocol, the plugin prints the shrunk run and saves its trace in `out/`.
 */
import * as fc from 'fast-check';
import { plugin, schedules, subject } from 'schism/property';
import { test } from 'vitest';
import { amount } from '../helpers/amount.ts';

const settings = { seed: 1, numRuns: amount(30, 2000), plugins: [plugin()] };
const workload = { clients: 2 };

/** Figure 3 of the Raft paper. */
const raftInvariants = [
  'raft/election-safety',
  'raft/leader-append-only',
  'raft/log-matching',
  'raft/leader-completeness',
  'raft/state-machine-safety',
];

// A majority that is one too small may be right for every odd size.
test.each([3, 4, 5])('Raft keeps its five invariants on %i nodes', async (nodes) => {
  const raft = subject({ protocol: 'raft', cluster_config: { nodes }, workload });
  // Without an id, `holds` checks all other invariants too, such as linearizability.
  const isSafe = fc.asyncProperty(
    schedules(raft),
    async (run) => raftInvariants.every((id) => run.holds(id)) && run.holds(),
  );
  await fc.assert(isSafe, { ...settings, numRuns: amount(100, 2000) });
});

test.each([3, 5])('Multi-Paxos is safe on %i nodes', async (nodes) => {
  const paxos = subject({ protocol: 'multi-paxos', cluster_config: { nodes }, workload });
  const isSafe = fc.asyncProperty(schedules(paxos), async (run) => run.holds());
  await fc.assert(isSafe, settings);
});

test('PBFT is safe on four nodes, although its first primary is Byzantine', async () => {
  const pbft = subject({
    protocol: 'pbft',
    cluster_config: { nodes: 4 },
    network_assumptions: { byzantine: ['n1'] },
    workload,
  });
  const isSafe = fc.asyncProperty(schedules(pbft), async (run) => run.holds());
  await fc.assert(isSafe, settings);
});
