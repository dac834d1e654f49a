/** PBFT with Byzantine nodes: f of them break nothing, but f + 1 do. */
import { describe, expect, test } from 'vitest';
import { run, timed, World } from '../../sim/engine/index.ts';
import { subjectOf } from '../../sim/load/run/subject.ts';
import { catalogue } from '../../sim/load/registry/catalogue.ts';
import { slow } from '../helpers/slow.ts';

/** Randomly chosen Byzantine nodes misbehave randomly until `until`. */
function worldOf(nodes: number, byzantine: number, seed: number): [World, untilUs: number] {
  const text = `
name: replicas of PBFT that lie
protocol: pbft
options: { checkpoint_interval: 4 }
cluster_config: { nodes: ${nodes}, failure_tolerance: ${byzantine} }
network_assumptions: { latency_ms: 5, byzantine: true }
workload: { clients: 3, operations: register }
retry: { attempt_timeout_ms: 200, max_attempts: 1000 }
duration: 5s
seed: ${seed}
random_faults: { until: 3s, kinds: [byzantine] }
expect: holds
beyond_tolerance: true
`;
  const { world, limits } = subjectOf(text, 'byzantine.yaml', catalogue).prepare(String(seed));
  return [new World(world, timed), limits.untilUs];
}

describe('with f Byzantine nodes', () => {
  slow.each([
    [4, 1, 1],
    [4, 1, 2],
    [4, 1, 3],
    [4, 1, 4],
    [7, 2, 5],
  ])(
    'of %i replicas every invariant holds, and all clients continue afterwards (f = %i, seed %i)',
    (nodes, byzantine, seed) => {
      const [world, untilUs] = worldOf(nodes, byzantine, seed);
      run(world, { untilUs: untilUs - 1_000_000, maxEvents: 1_000_000 });
      const before = world.clients.map(({ sequence }) => sequence);
      expect(run(world, { untilUs, maxEvents: 1_000_000 }).violation).toBeNull();
      expect(world.correctNodes.length).toBe(nodes - byzantine);
      world.clients.forEach(({ sequence }, client) => {
        expect(sequence).toBeGreaterThan((before[client] as number) + 3);
      });
    },
  );
});

test('with f + 1 Byzantine nodes, some run violates a guarantee (seeds 1 to 10)', () => {
  const broken = Array.from({ length: 10 }, (_, i) => i + 1).find((seed) => {
    const [world, untilUs] = worldOf(4, 2, seed);
    return run(world, { untilUs, maxEvents: 1_000_000 }).violation !== null;
  });
  expect(broken).toBeDefined();
});

// Its vote in a STATE has the type `Checkpoin1`, and a replica that keeps a proof forwards it.
slow("a Byzantine node's vote of an unknown type is not part of a proof (seed 54)", () => {
  const text = `
name: a Byzantine node corrupts the proof of a checkpoint
protocol: pbft
options:
  { tentative: true, read_only: true, checkpoint_interval: 3, max_batch: 1, view_change_ms: 20 }
cluster_config: { nodes: 6 }
disk: { sync_ms: 0.5 }
network_assumptions: { latency_ms: 5, duplicate: 0.1, byzantine: true }
workload: { clients: 3, operations: bank }
retry: { attempt_timeout_ms: 100, max_attempts: 2 }
duration: 2s
random_faults: { kinds: [partitions, messages], every: 400ms }
faults: [{ at: 600ms, byzantine: n1, behaviours: [corrupt], for: 600ms }]
`;
  const { world, limits } = subjectOf(text, 'proof.yaml', catalogue).prepare('54');
  expect(run(new World(world, timed), limits).violation).toBeNull();
});
