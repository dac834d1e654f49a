/** Which protocol and configuration are recommended, and that each has a reason. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { advise, contextSchema, outputOf, type AdviceOutput } from '../../sim/advisor/index.ts';
import { contexts } from '../helpers/contexts.ts';
import { slow } from '../helpers/slow.ts';

type Asked = Parameters<typeof contextSchema.parse>[0];

function ask(context: Asked): AdviceOutput {
  return outputOf(advise(contextSchema.parse(context)));
}

const levels = ['linearizable', 'sequential', 'causal', 'eventual'] as const;

test.each([
  ['consensus', ['raft', 'raft', 'raft', 'raft']],
  [
    'replication',
    [
      'quorum-register',
      'semi-synchronous-replication',
      'semi-synchronous-replication',
      'asynchronous-replication',
    ],
  ],
  [
    'partitioning',
    ['replicated-directory', 'replicated-directory', 'replicated-directory', 'consistent-hashing'],
  ],
  ['transaction', ['two-phase-commit', 'two-phase-commit', 'two-phase-commit', 'saga']],
  ['conflict_resolution', ['raft', 'raft', 'version-vectors', 'crdt']],
])('%s: the protocol depends on the consistency level', (problem_type, names) => {
  const found = levels.map(
    (consistency_requirement) => ask({ problem_type, consistency_requirement }).protocol.name,
  );
  expect(found).toEqual(names);
});

test.each([
  [7, 2, 'quorum-register', 4],
  [4, 1, 'quorum-register', 3],
  [4, 0, 'synchronous-replication', 4],
])('with %i linearizable replicas and f = %i, %s waits for %i', (nodes, f, name, quorum) => {
  const { protocol, configuration } = ask({
    problem_type: 'replication',
    cluster_config: { nodes, failure_tolerance: f },
    consistency_requirement: 'linearizable',
  });
  expect(protocol.name).toBe(name);
  expect(configuration.quorum_size).toBe(quorum);
});

test.each([
  ['partitioning', 'eventual', 500, 2],
  ['partitioning', 'linearizable', 300, 2],
  ['transaction', 'sequential', 70, 2],
  ['consensus', 'linearizable', 11, 6],
  ['consensus', 'linearizable', 300, 5],
] as const)(
  'with the default f, %s (%s) on %i nodes has a quorum of %i',
  (problem_type, consistency_requirement, nodes, quorum) => {
    const asked = { problem_type, consistency_requirement, cluster_config: { nodes } };
    expect(ask(asked).configuration.quorum_size).toBe(quorum);
  },
);

test.each([
  ['transaction', 5, 'raft'],
  ['transaction', 6, 'two-phase-commit'],
  ['partitioning', 3, 'raft'],
  ['partitioning', 4, 'replicated-directory'],
] as const)(
  '%s on %i nodes with f = 1 uses %s, depending on the number of groups',
  (problem_type, nodes, name) => {
    const { protocol } = ask({
      problem_type,
      cluster_config: { nodes, failure_tolerance: 1 },
      consistency_requirement: 'linearizable',
    });
    expect(protocol.name).toBe(name);
  },
);

test('with Byzantine nodes the quorum is 2f+1, and only 3f+1 nodes take part', () => {
  const { protocol, configuration, rationale } = ask({
    problem_type: 'transaction',
    cluster_config: { nodes: 9, failure_tolerance: 1 },
    network_assumptions: { byzantine: true },
  });
  expect(protocol.name).toBe('pbft');
  expect(configuration.quorum_size).toBe(3);
  const spare = rationale.find(({ rule }) => rule === 'no-more-than-3f+1');
  expect(spare?.because).toContain('on 4 of the 9 nodes, or raise failure_tolerance to 2');
});

test('f defaults to the maximum that the cluster allows', () => {
  const told = (nodes: number, byzantine: boolean) =>
    advise(
      contextSchema.parse({
        problem_type: 'consensus',
        cluster_config: { nodes },
        network_assumptions: { byzantine },
      }),
    ).situation.failures;
  expect([1, 2, 3, 4, 5].map((nodes) => told(nodes, false))).toEqual([0, 0, 1, 1, 2]);
  expect([4, 6, 7].map((nodes) => told(nodes, true))).toEqual([1, 1, 2]);
});

test.each([
  [1, undefined],
  [2, 0],
  [3, undefined],
])('%i Byzantine nodes with f = %j get advice for four nodes, with a reason', (nodes, f) => {
  const cluster = f === undefined ? { nodes } : { nodes, failure_tolerance: f };
  const { configuration, rationale } = ask({
    problem_type: 'replication',
    cluster_config: cluster,
    network_assumptions: { byzantine: true },
  });
  expect(configuration.quorum_size).toBe(3);
  const told = rationale.find(({ rule }) => rule === 'a-liar-takes-four');
  expect(told?.because).toContain('The minimum is 4 nodes');
});

test.each([
  [{ latency_ms: 2 }, 3, [], 150, 50],
  [{ latency_ms: 25 }, 3, [], 510, 170],
  [{ latency_ms: 100 }, 3, ['eu', 'us'], 2010, 670],
  [{ latency_ms: 25 }, 600, [], 510, 170],
])('timeouts follow from %j, %i nodes and regions %j', (network, nodes, regions, timeout, beat) => {
  const { configuration } = ask({
    problem_type: 'consensus',
    cluster_config: { nodes, regions },
    network_assumptions: network,
  });
  expect(configuration).toMatchObject({ timeout_ms: timeout, heartbeat_ms: beat });
});

test('the timeout grows beyond ten round trips only with many voters', () => {
  const timeout = (failure_tolerance: number) =>
    ask({ problem_type: 'consensus', cluster_config: { nodes: 500, failure_tolerance } })
      .configuration.timeout_ms;
  expect([1, 19, 99].map(timeout)).toEqual([210, 210, 1045]);
});

test('losing a region stops the service only if no majority remains', () => {
  const region = (regions: string[]) =>
    ask({
      problem_type: 'consensus',
      cluster_config: { nodes: 5, regions },
    }).failure_scenarios.find(({ scenario }) => scenario.includes('region'));
  expect(region(['eu'])).toBeUndefined();
  expect(region(['eu', 'us'])?.behavior).toContain('2 nodes but 3 are needed');
  expect(region(['eu', 'us', 'asia'])?.behavior).toContain(
    '3 nodes and 3 are needed, so the service continues',
  );
});

slow('every context gets a protocol, a reason for each value, and a failure scenario', () => {
  fc.assert(
    fc.property(contexts, (context) => {
      const { protocol, configuration, failure_scenarios: failures, rationale } = ask(context);
      expect(Object.keys(configuration)).toEqual(['quorum_size', 'timeout_ms', 'heartbeat_ms']);
      for (const value of Object.values(configuration)) expect(Number.isInteger(value)).toBe(true);
      // With Byzantine nodes, the advice is for at least four nodes.
      const least = context.network_assumptions?.byzantine === true ? 4 : 1;
      const nodes = Math.max(least, context.cluster_config?.nodes ?? 1000);
      expect(configuration.quorum_size).toBeGreaterThan(0);
      expect(configuration.quorum_size).toBeLessThanOrEqual(nodes);
      expect(configuration.heartbeat_ms * 2).toBeLessThan(configuration.timeout_ms);
      expect(failures.length).toBeGreaterThan(0);
      const words = [
        ...Object.values(protocol),
        ...failures.flatMap((failure) => Object.values(failure)),
        ...rationale.flatMap((reason) => Object.values(reason)),
      ];
      for (const word of words) expect(word).not.toBe('');
      const decided = rationale.map(({ decides }) => decides);
      for (const what of ['protocol', 'quorum_size', 'timeout_ms', 'heartbeat_ms'] as const) {
        expect(decided).toContain(what);
      }
    }),
    { seed: 11, numRuns: 300 },
  );
});
