/** The causal context of siblings travels with the client. */
import { describe, expect, test } from 'vitest';
import { historyOf } from '../../sim/history/index.ts';
import { played } from '../partitioning/witness.ts';

const mutants = ['context-kept-by-replica'];
const invariants = [
  'conflict-resolution/concurrent-updates',
  'conflict-resolution/read-is-replaced',
];

describe.each(['mv-register', 'version-vectors'])('a write of %s', (type) => {
  const base = { protocol: 'conflict-resolution', options: { type }, invariants };

  test('keeps a sibling whose read was lost', () => {
    const scenario = {
      ...base,
      cluster_config: { nodes: 3 },
      workload: { clients: 1, operations: { kind: 'register', reads: 0.5 }, updates: 40 },
      retry: { attempt_timeout_ms: 50, max_attempts: 2 },
      duration: '4s',
      faults: [
        { at: '0ms', partition: [['n1'], ['n2', 'n3']] },
        { at: '0ms', 'one-way': { from: 'n1', to: 'c1' } },
        { at: '1ms', request: { node: 'n1', type: 'put', key: 'k1', value: 'unread' } },
      ],
    };
    const world = played(scenario);
    expect(world.violation).toBeNull();
    expect(world.protocol.summary?.(world.nodes[0]?.state as object)).toContain('unread');
    expect(played({ ...scenario, mutants }).violation?.message).toMatch(/c1, who had not seen it/);
  });

  test('replaces what its client has read at another replica', () => {
    const scenario = {
      ...base,
      cluster_config: { nodes: 3 },
      workload: {
        clients: 2,
        operations: { kind: 'register', reads: 0.5 },
        arrivals: { kind: 'closed', pause_min: '300ms', pause_max: '400ms' },
      },
      duration: '8s',
    };
    expect(played(scenario).violation).toBeNull();
    expect(played({ ...scenario, mutants }).violation?.message).toMatch(/who had read it/);
  });

  test('may replace a version that has not reached its replica yet', () => {
    const world = played({
      ...base,
      cluster_config: { nodes: 3 },
      workload: { clients: 3, operations: { kind: 'register', reads: 0.5 } },
      duration: '1s',
      faults: [{ at: '100ms', isolate: 'n1', for: '500ms' }],
    });
    expect(world.violation).toBeNull();
    expect(historyOf(world).length).toBeGreaterThan(30);
  });
});

test('a write of mv-register replaces what the values that it has read had replaced', () => {
  const scenario = {
    protocol: 'conflict-resolution',
    options: { type: 'mv-register' },
    cluster_config: { nodes: 3 },
    workload: { clients: 1, operations: { kind: 'register', reads: 0.5 } },
    invariants: [...invariants, 'conflict-resolution/unseen-stays'],
    // The client reaches all three.
    faults: [{ at: '2s', partition: [['n1'], ['n2'], ['n3']], for: '3s' }],
    duration: '5s',
  };
  expect(played(scenario).violation).toBeNull();
  const { violation } = played({ ...scenario, mutants: ['context-lacks-its-past'] });
  expect(violation?.message).toMatch(/who had read it or one that replaced it/);
});
