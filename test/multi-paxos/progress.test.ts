/** When liveness applies, and that progress is then made in time. */
import { expect, test } from 'vitest';
import { Rng } from '../../sim/search/index.ts';
import { demandProgress } from '../progress/demand.ts';
import { drawCore } from '../../sim/progress/core.ts';
import { runText } from '../helpers/scenario-run.ts';
import { slow } from '../helpers/slow.ts';
import { scripted, stateOf, violated } from './scripts.ts';

const fixedLatency = { network_assumptions: { latency_ms: 10, shape: 'fixed' } };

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

test('liveness waits for a lease that outlasts its 15 timeouts, but not for ever', () => {
  const options = { reads: 'lease', lease_ms: 5000 };
  const afterCrash = ['fire n1 election', 'run 1s', 'crash n1', 'run 20s'];
  const world = scripted(3, options, afterCrash);
  expect(violated(world)).toBeNull();
  expect(world.unjudged).not.toContain('multi-paxos/liveness');
  const leaderless = ['fire n1 election', 'request n1 change-membership add=n2 remove=n1'];
  const steps = [...leaderless, 'run 1s', 'request n1 put x 1', 'run 20s'];
  const mutants = ['paxos-change-leaves-no-proposer'];
  expect(violated(scripted(2, options, steps, { mutants }))).toBe('multi-paxos/liveness');
});

test('no progress is required while all nodes are down', () => {
  const text = `
protocol: multi-paxos
cluster_config: { nodes: 3 }
workload: { clients: 1 }
duration: 10s
faults: [{ at: 1s, crash: [n1, n2, n3] }]
`;
  expect(violated(runText(text, '1'))).toBeNull();
});

test('a short check of progress also waits for a long lease', () => {
  const world = scripted(1, { reads: 'lease', lease_ms: 9000 }, ['run 1s', 'crash n1']);
  expect(demandProgress(world, [0], { boundUs: 4_000_000, requests: 4 })).toBeNull();
});

/** All acceptors store 50 slots that no node knows to be chosen. Each takes a round trip. */
test('liveness waits for a recovery that outlasts its 15 timeouts', () => {
  const options = { proposers: ['n1'], window: 1, election_timeout_ms: [50, 60] };
  const puts = Array.from({ length: 50 }, (_, i) => `request n1 put x ${i}`);
  const powerCut = ['crash n1 n2 n3', 'restart n1 n2 n3', 'run 2s'];
  const steps = ['run 200ms', ...puts, 'run 2s', ...powerCut];
  const world = scripted(3, options, steps, fixedLatency);
  expect(violated(world)).toBeNull();
  expect(world.unjudged).not.toContain('multi-paxos/liveness');
  expect(stateOf(world, 'n1').decided).toBe(50);
});

test('a proposal is not overdue after ten heartbeats that are shorter than a round trip', () => {
  // The client's first request is in phase 2 at the deadline of 900 ms.
  const arrivals = { kind: 'closed', pause_min: '875ms', pause_max: '875ms' };
  const options = { heartbeat_ms: 1, election_timeout_ms: [50, 60] };
  const more = { ...fixedLatency, workload: { clients: 3, arrivals } };
  const world = scripted(3, options, ['run 1s'], more);
  expect(violated(world)).toBeNull();
  expect(world.unjudged).not.toContain('multi-paxos/liveness');
});

test('liveness waits for a lease that began on a slow clock', () => {
  const text = `
protocol: multi-paxos
options: { reads: lease, lease_ms: 5000, clock_drift_ppm: 800000 }
cluster_config: { nodes: 3 }
workload: { clients: 0 }
duration: 40s
faults:
  - { at: 1s, clock-drift: { nodes: [n1, n2, n3], ppm: -800000 }, for: 2s }
  - { at: 2s, crash: '{leader}' }
`;
  const world = runText(text, '1');
  expect(violated(world)).toBeNull();
  expect(world.unjudged).not.toContain('multi-paxos/liveness');
});

slow('a change of acceptors fills a very wide window in parts, and takes effect', () => {
  const change = ['expire n1 election', 'run 100ms', 'request n1 change-membership remove=n2'];
  const after = (time: string) =>
    stateOf(scripted(2, { window: 1500 }, [...change, `run ${time}`], fixedLatency), 'n1');
  expect(Object.keys(after('25ms').proposals)).toHaveLength(1000);
  expect(after('100ms').configurations).toEqual([{ from: 1501, acceptors: ['n1'] }]);
});
