/** An idle leader decides nothing, and loss may depose it just before the deadline. */
import { expect } from 'vitest';
import { subject } from '../../sim/api/property.ts';
import { runScenario } from '../../sim/trace/index.ts';
import { slow } from '../helpers/slow.ts';

/** Few runs lose their leader at the critical moment. */
const SEEDS = Array.from({ length: 30 }, (_, i) => String(i + 1));

slow.each(['raft', 'multi-paxos'])('a right, idle %s is not accused under loss', (protocol) => {
  const idle = subject({
    protocol,
    cluster_config: { nodes: 4 },
    network_assumptions: { loss: 0.25 },
    workload: { clients: 0 },
    faults: [{ at: '2s', crash: ['n4'] }],
    duration: '15s',
  });
  const accused = SEEDS.filter((seed) => runScenario(idle.prepare(seed)).world.violation !== null);
  expect(accused).toEqual([]);
});
