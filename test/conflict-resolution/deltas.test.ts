/** Gossip by deltas across restarts. */
import { expect, test } from 'vitest';
import { searchOf } from '../../sim/pipeline/index.ts';
import { subject } from '../../sim/run/index.ts';
import { exploreBatch } from '../../sim/search/index.ts';

test('an acknowledgement from before a restart makes a replica skip no delta', () => {
  const counters = subject({
    protocol: 'conflict-resolution',
    cluster_config: { nodes: 3 },
    options: { type: 'pn-counter', gossip: 'delta', deltas_kept: 4 },
    workload: { clients: 3, operations: 'counter', limit: 20 },
  });
  expect(exploreBatch(searchOf(counters, { seed: '1' }), 0, 100).found?.violation).toBeUndefined();
});
