/** Textbook behaviour of quorums and elections. */
import { expect, test } from 'vitest';
import { calculateQuorum, validateCluster } from '../../sim/advisor/index.ts';
import { runText } from '../helpers/scenario-run.ts';

test('a quorum is more than half', () => {
  expect(calculateQuorum(3)).toBe(2);
  expect(calculateQuorum(5)).toBe(3);
  expect(calculateQuorum(7)).toBe(4);
});

test('5 nodes can tolerate 2 failures, not 3', () => {
  expect(validateCluster({ nodes: 5, failureTolerance: 2 })).toEqual({ valid: true });
  const result = validateCluster({ nodes: 5, failureTolerance: 3 });
  expect(result.valid).toBe(false);
  expect(result.error).toContain('2f+1');
});

test('Byzantine faults need 3f+1 nodes', () => {
  const byzantine = true;
  expect(validateCluster({ nodes: 4, failureTolerance: 1, byzantine }).valid).toBe(true);
  expect(validateCluster({ nodes: 4, failureTolerance: 2, byzantine })).toEqual({
    valid: false,
    error:
      'Cannot tolerate f failures with fewer than 2f+1 nodes; ' +
      'Byzantine tolerance requires 3f+1 nodes',
  });
  expect(validateCluster({ nodes: 5, failureTolerance: 2, byzantine })).toEqual({
    valid: false,
    error: 'Byzantine tolerance requires 3f+1 nodes',
  });
});

test('a server stands for election after 150 to 300 ms without a leader (seeds 1 to 40)', () => {
  const text = `name: three servers wait for a leader
protocol: raft
cluster_config: { nodes: 3 }
network_assumptions: { latency_ms: 1 }
duration: 300ms
`;
  const firstMs = Array.from({ length: 40 }, (_, i) => {
    let at: number | null = null;
    runText(text, String(i + 1), ({ now, protocol, nodes }) => {
      const isOver = nodes.some(({ state }) => state !== null && protocol.observe(state).epoch > 0);
      if (isOver) at ??= now / 1000;
    });
    return at ?? Infinity;
  });
  expect(Math.min(...firstMs)).toBeGreaterThanOrEqual(150);
  expect(Math.max(...firstMs)).toBeLessThanOrEqual(300);
  expect(new Set(firstMs).size).toBeGreaterThan(30);
});
