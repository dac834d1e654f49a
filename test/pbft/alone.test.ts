/** The smallest cluster: with f = 0 one replica is enough, and no message ever wakes it. */
import { expect, test } from 'vitest';
import { run, timed, World } from '../../sim/engine/index.ts';
import { subjectOf } from '../../sim/load/run/subject.ts';
import { catalogue } from '../../sim/load/registry/catalogue.ts';

const text = `
name: one replica alone crashes and comes back
protocol: pbft
cluster_config: { nodes: 1, failure_tolerance: 0 }
network_assumptions: { latency_ms: 10 }
workload: { clients: 2, operations: register }
duration: 3s
faults: [{ at: 1s, crash: n1, for: 500ms }]
expect: holds
`;

test('a replica that is alone answers at once, before a crash and after it (seed 1)', () => {
  const { world: config, limits } = subjectOf(text, 'alone.yaml', catalogue).prepare('1');
  const world = new World(config, timed);
  const answered = () => world.clients.reduce((sum, { sequence }) => sum + sequence, 0);
  run(world, { ...limits, untilUs: 1_000_000 });
  const before = answered();
  expect(before).toBeGreaterThan(40);
  run(world, { ...limits, untilUs: 1_500_000 });
  const between = answered();
  expect(run(world, limits).violation).toBeNull();
  expect(answered() - between).toBeGreaterThan(40);
});
