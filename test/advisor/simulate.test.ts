/** Simulating advice: correct predictions pass, and wrong ones are detected. */
import * as fc from 'fast-check';
import { beforeAll, describe, expect, test } from 'vitest';
import { advise, contextSchema, retryOf } from '../../sim/advisor/index.ts';
import { remedyOf, verdictOf } from '../../sim/frontends/advice/index.ts';
import type { Advice } from '../../sim/advisor/index.ts';
import type { AdviceSimulation } from '../../sim/frontends/advice/index.ts';
import { scaleDown } from '../../sim/frontends/advice/simulation/scale-down.ts';
import { faultyScenario, steadyScenario } from '../../sim/frontends/advice/simulation/scenarios.ts';
import { defaultSetup } from '../../sim/advisor/setups.ts';
import { catalogue } from '../../sim/load/registry/catalogue.ts';
import { loadScenario } from '../../sim/scenario/index.ts';
import { contexts } from '../helpers/contexts.ts';
import { slow } from '../helpers/slow.ts';
import { simulateAdvice } from '../helpers/advice.ts';

function adviceOn(context: Parameters<typeof contextSchema.parse>[0]): Advice {
  return advise(contextSchema.parse(context));
}

function once(advice: Advice): AdviceSimulation {
  return simulateAdvice(advice, { seed: '7', runs: 1 });
}

describe('raft with 5 nodes', () => {
  const advice = adviceOn({
    problem_type: 'consensus',
    cluster_config: { nodes: 5, regions: ['eu', 'us', 'asia'] },
    consistency_requirement: 'linearizable',
    network_assumptions: { latency_ms: 10, partition_probability: 0.1 },
  });
  let simulation: AdviceSimulation;
  beforeAll(() => {
    simulation = once(advice);
  });

  slow('keeps every guarantee, including linearizability', () => {
    expect(verdictOf(simulation)).toBe('passed');
    expect(simulation.steady.consistency).toMatchObject({ promised: 'linearizable', held: true });
    expect(simulation.failures.map(({ promise }) => promise)).toEqual([
      'goes on',
      'goes on',
      'goes on',
      'stops',
      'goes on',
    ]);
  });

  slow('commits in about four one-way latencies: to the leader, to a majority, and back', () => {
    const p50 = simulation.steady.p50Ms?.value;
    expect(p50).toBeGreaterThan(30);
    expect(p50).toBeLessThan(60);
  });

  slow('elects a new leader no sooner than its timeout, and soon after', () => {
    const { timeout_ms: timeout } = advice.configuration;
    const crash = simulation.failures.find(({ scenario }) => scenario === 'the leader crashes');
    expect(crash?.failoverMs).toBeGreaterThan(timeout / 2);
    expect(crash?.failoverMs).toBeLessThan(6 * timeout);
  });

  slow('has lower availability when the quorum is lost', () => {
    const [crash] = simulation.failures;
    const lost = simulation.failures.find(({ promise }) => promise === 'stops');
    expect(lost?.availability?.value).toBeLessThan(0.8);
    expect(crash?.availability?.value).toBeGreaterThan(0.9);
  });

  slow('gives the same figures again', () => {
    expect(simulateAdvice(advice, { seed: '7', runs: 1 })).toEqual(simulation);
  });
});

test('normal operation has neither the first election nor forced refusals', () => {
  const steadyOf = (problem_type: string) => {
    const advice = adviceOn({ problem_type, network_assumptions: { latency_ms: 5 } });
    return once({ ...advice, failures: [] }).steady;
  };
  expect(steadyOf('consensus').p99Ms?.value).toBeLessThan(32);
  expect(steadyOf('transaction')).toMatchObject({ failed: 0, availability: { value: 1 } });
});

test('the simulated clients retry as advised', () => {
  const advice = adviceOn({ problem_type: 'consensus' });
  const advised = retryOf(advice.protocol, advice.participants, advice.configuration);
  expect(steadyScenario(advice, defaultSetup(advice)).retry).toEqual(advised);
});

test('an outage that was not predicted fails the simulation', () => {
  const advice = adviceOn({ problem_type: 'consensus', cluster_config: { nodes: 3 } });
  const faults = [{ crash: '{majority}' }];
  const failures = advice.failures.map((failure) =>
    failure.trial?.promise === 'goes on'
      ? { ...failure, trial: { ...failure.trial, faults } }
      : failure,
  );
  const simulation = once({ ...advice, failures });
  expect(simulation.failures[0]).toMatchObject({ recovered: false, failoverMs: null });
  expect(simulation.failures[0]?.problem).toContain('no operation succeeded in the last third');
  expect(verdictOf(simulation)).toBe('failed');
});

test('service during a predicted outage fails the simulation', () => {
  const advice = adviceOn({ problem_type: 'consensus', cluster_config: { nodes: 3 } });
  const faults = [{ crash: '{followers}' }];
  const trial = { faults: [{ crash: 'n1' }], promise: 'stops' as const };
  const told = { scenario: 'one of three crashes', behavior: '', recovery: '' };
  const simulation = once({ ...advice, failures: [{ ...told, trial }] });
  expect(simulation.failures[0]?.problem).toContain(
    'while the service should have been unavailable',
  );
  const kept = once({
    ...advice,
    failures: [{ ...told, trial: { faults, promise: 'stops' } }],
  });
  expect(kept.failures[0]?.recovered).toBe(true);
});

slow.each([
  ['replication', 'the primary crashes'],
  ['conflict_resolution', 'a replica crashes'],
] as const)('the prediction for %s on two nodes holds when %s', (problem, scenario) => {
  const advice = adviceOn({ problem_type: problem, cluster_config: { nodes: 2 } });
  const failures = advice.failures.filter((failure) => failure.scenario === scenario);
  const simulation = simulateAdvice({ ...advice, failures }, { seed: '1', runs: 3 });
  expect(simulation.failures).toMatchObject([{ scenario, recovered: true }]);
});

slow.each(['s23', 's198'])('clients leave the crashed coordinator of a saga (seed %s)', (seed) => {
  const advice = adviceOn({ problem_type: 'transaction', cluster_config: { nodes: 3 } });
  const { failures } = simulateAdvice(advice, { seed, runs: 1 });
  expect(failures).toMatchObject([
    { recovered: true },
    { promise: 'goes on', recovered: true },
    { promise: 'comes back', recovered: true },
  ]);
});

slow('a fault lasts long enough for transactions to be served in it, among nine nodes, too', () => {
  const advice = adviceOn({
    problem_type: 'transaction',
    cluster_config: { nodes: 9 },
    consistency_requirement: 'linearizable',
    network_assumptions: { latency_ms: 20 },
  });
  const failures = advice.failures.slice(0, 1);
  const simulation = simulateAdvice({ ...advice, failures }, { seed: '11x120', runs: 1 });
  expect(simulation.failures).toMatchObject([{ promise: 'goes on', recovered: true }]);
});

test.each([
  ['transaction', 'linearizable', 6, 'commit-over-raft'],
  ['transaction', 'causal', 2, 'percolator'],
  ['transaction', 'eventual', 6, 'saga'],
  ['partitioning', 'sequential', 6, 'replicated-ranges'],
  ['partitioning', 'sequential', 2, 'range-partitioning'],
  ['partitioning', 'eventual', 6, 'consistent-hashing'],
  ['replication', 'linearizable', 2, 'replication'],
  ['replication', 'linearizable', 3, 'quorum-register'],
  ['conflict_resolution', 'causal', 3, 'conflict-resolution'],
] as const)(
  '%s that has to be %s, on %i nodes, is simulated with %s',
  (problem, level, nodes, name) => {
    const advice = adviceOn({
      problem_type: problem,
      consistency_requirement: level,
      cluster_config: { nodes },
    });
    expect(defaultSetup(advice).protocol).toBe(name);
  },
);

slow('a range survives one crash, and recovers after two of its three nodes crash', () => {
  const advice = adviceOn({
    problem_type: 'partitioning',
    consistency_requirement: 'causal',
    cluster_config: { nodes: 7, failure_tolerance: 1 },
  });
  const failures = advice.failures.filter(({ scenario }) => scenario.includes('a range loses'));
  const simulation = once({ ...advice, failures });
  expect(simulation.failures).toMatchObject([
    { scenario: 'a range loses 1 of its 3 nodes', promise: 'goes on', recovered: true },
    { scenario: 'a range loses 2 of its 3 nodes', promise: 'comes back', recovered: true },
  ]);
  expect(simulation.remarks).toEqual([]);
});

test('a thousand nodes are scaled down, with a remark', () => {
  const advice = adviceOn({ problem_type: 'partitioning', cluster_config: { nodes: 1000 } });
  const { nodes, remarks } = once({ ...advice, failures: [] });
  expect(nodes).toBe(9);
  expect(remarks).toEqual(['scaled down to 9 nodes, because simulating 1000 would take too long']);
});

test('a scaled-down configuration is inconclusive at best', () => {
  const slow = adviceOn({ problem_type: 'consensus', network_assumptions: { latency_ms: 4000 } });
  const slowly = once({ ...slow, failures: [] });
  expect(slowly.remarks).toEqual([
    'scaled down to 1500 ms of latency, because simulating 4000 would take too long',
    'scaled down to 30010 ms of timeout, because simulating 80010 would take too long',
  ]);
  expect(verdictOf(slowly)).toBe('inconclusive');
  expect(remedyOf(slowly)).toMatch(/set latency_ms: 1500$/);
  const large = adviceOn({
    problem_type: 'consensus',
    cluster_config: { nodes: 50, failure_tolerance: 12 },
    network_assumptions: { byzantine: true },
  });
  const { advice, isExact, remarks } = scaleDown(large);
  expect(isExact).toBe(false);
  expect(remarks).toEqual([
    'scaled down to 13 nodes, because simulating 37 would take too long',
    'scaled down to 9 nodes per quorum, because simulating 25 would take too long',
  ]);
  expect(advice.configuration.timeout_ms).toBe(large.configuration.timeout_ms);
});

slow('the values that the remedy names are simulated as they are advised (seed 5)', () => {
  fc.assert(
    fc.property(contexts, (context) => {
      const { situation } = adviceOn(context);
      const { isExact, limits } = scaleDown(adviceOn(context));
      if (isExact) return;
      const named = Object.fromEntries(limits.map(({ key, value }) => [key, value]));
      const { nodes = situation.nodes, failure_tolerance = situation.failures } = named;
      const { latency_ms = situation.latencyMs } = named;
      const smaller = adviceOn({
        ...context,
        cluster_config: { ...context.cluster_config, nodes, failure_tolerance },
        network_assumptions: { ...context.network_assumptions, latency_ms },
      });
      expect(scaleDown(smaller).isExact).toBe(true);
    }),
    { seed: 5, numRuns: 100 },
  );
});

slow('every generated scenario is valid, however slow the network (seed 5)', () => {
  fc.assert(
    fc.property(contexts, (context) => {
      const { advice } = scaleDown(adviceOn(context));
      const own = defaultSetup(advice);
      const faulty = advice.failures.map(({ trial }) => faultyScenario(advice, own, trial).input);
      for (const input of [steadyScenario(advice, own), ...faulty]) {
        const loaded = loadScenario(JSON.stringify(input), { file: 'simulation', catalogue });
        expect(loaded.ok ? [] : loaded.problems).toEqual([]);
      }
    }),
    { seed: 5, numRuns: 100 },
  );
});
