/** The defaults fit together on a network with a latency of 2 s. All runs use seed 1. */
import { describe, expect, test } from 'vitest';
import { subject } from '../../sim/load/run/index.ts';
import { plannedFaults } from '../../sim/scenario/prepare/timeline.ts';
import { runText } from '../helpers/scenario-run.ts';

describe.each(['raft', 'multi-paxos'])('%s without a quorum for all retries', (protocol) => {
  const violationWith = (retry: object) => {
    const scenario = {
      protocol,
      cluster_config: { nodes: 3 },
      network_assumptions: { latency_ms: 2000 },
      workload: { clients: 3, operations: { kind: 'append', keys: 1, puts: 0 } },
      faults: [{ at: '100s', crash: '{followers}', for: '450s' }],
      duration: '800s',
      retry,
    };
    return runText(JSON.stringify(scenario), '1').violation;
  };

  test('applies no request twice', () => {
    expect(violationWith({})).toBeNull();
  });

  test('names a stated window that is too short', () => {
    const violation = violationWith({ idempotency: { dedup_window_seconds: 100 } });
    expect(violation?.facts[0]?.text).toMatch(/dedup_window_seconds, which is 100$/);
  });
});

test.each([10, 100, 2000])('at %i ms, a random partition may outlast two elections', (latency) => {
  const network_assumptions = { latency_ms: latency, partition_probability: 0.1 };
  const { scenario } = subject({
    protocol: 'raft',
    cluster_config: { nodes: 3 },
    network_assumptions,
  });
  const longestTimeoutUs = 1000 * Math.max(300, 20 * latency);
  expect(plannedFaults(scenario)[0]?.mostUs).toBeGreaterThan(2 * longestTimeoutUs);
});
