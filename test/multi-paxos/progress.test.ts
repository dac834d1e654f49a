/** When liveness applies, and that progress is then made in time. */
import { expect, test } from 'vitest';
import { Rng, drawCore } from '../../sim/search/index.ts';
import { runText } from '../helpers/scenario-run.ts';

const separateRoles = `
name: two proposers that do not accept
protocol: multi-paxos
options: { proposers: [n1, n2], acceptors: [n3, n4, n5] }
cluster_config: { nodes: 5 }
workload: { clients: 1 }
`;

test('no progress is required while all proposers are down', () => {
  const faults = 'faults: [{ at: 1s, crash: [n1, n2] }]';
  const world = runText(`${separateRoles}duration: 10s\n${faults}`, '1');
  expect(world.violation ?? world.finish()).toBeNull();
  expect(world.unjudged).toContain('multi-paxos/liveness');
});

test('the nodes of which a search demands progress include a proposer', () => {
  const world = runText(`${separateRoles}duration: 1ms`, '1');
  const cores = Array.from({ length: 50 }, (_, seed) => drawCore(world, new Rng(seed)));
  expect(cores.filter((core) => !core.includes(0) && !core.includes(1))).toEqual([]);
  expect(cores.some((core) => core.length === 3)).toBe(true);
});

test.each(['2', '3'])('back-off ends soon after a long partition, seed %s', (seed) => {
  const text = `
name: the only proposer campaigns alone
protocol: multi-paxos
options: { proposers: [n1] }
cluster_config: { nodes: 3 }
workload: { clients: 1 }
duration: 40s
faults: [{ at: 0s, isolate: n1, for: 30s }]
`;
  const world = runText(text, seed);
  expect(world.violation ?? world.finish()).toBeNull();
  expect(world.unjudged).not.toContain('multi-paxos/liveness');
});
