/** `message_cost_ms` makes a node a queue with one server. Runs have seed 1. */
import { expect, test } from 'vitest';
import { loadContext } from '../../sim/advisor/context.ts';
import { replayPrepared } from '../../sim/trace/index.ts';
import { slow } from '../helpers/slow.ts';
import { measured, prepared, RAFT, sum, traceOf } from './measured.ts';

const LAN = { network_assumptions: { latency_ms: 0.05, shape: 'fixed' }, disk: { sync_ms: 0 } };
const operations = { kind: 'map', keys: 1000, hot_keys: 0 };

slow.each([
  [0.3, 'per-client'],
  [0.6, 'per-client'],
  [0.6, 'shared'],
])('at a utilization of %f, %s arrivals wait as in an M/D/1 queue', (load, queue) => {
  const arrivals = { kind: 'poisson', per_second: 1000 * load, queue };
  const { latencies } = measured({
    ...RAFT,
    ...LAN,
    cluster_config: { nodes: 1, message_cost_ms: 1 },
    workload: { clients: 100, operations, arrivals },
    invariants: ['raft/election-safety'],
    duration: '30s',
  });
  const meanMs = sum(latencies.map(([ms, n]) => ms * n)) / sum(latencies.map(([, n]) => n));
  const waitMs = meanMs - 1 - 2 * 0.05;
  // The Pollaczek-Khinchine formula.
  expect(Math.abs(waitMs / (load / (2 * (1 - load))) - 1)).toBeLessThan(0.1);
});

slow.each([3, 5])(
  'a leader of %i nodes serves as many operations as its messages allow',
  (nodes) => {
    const { opsPerSecond } = measured({
      ...LAN,
      protocol: 'multi-paxos',
      cluster_config: { nodes, message_cost_ms: 1 },
      workload: { clients: 10, operations },
      duration: '3s',
    });
    // An operation is one request and a reply from each other node. Heartbeats take the rest.
    expect(opsPerSecond).toBeLessThan(1010 / nodes);
    expect(opsPerSecond).toBeGreaterThan(900 / nodes);
  },
);

slow.each(['pause', 'crash'])(
  'a busy node keeps its pace and order in a %s, and replays',
  (kind) => {
    const scenario = {
      ...RAFT,
      cluster_config: { nodes: 3, message_cost_ms: 2 },
      network_assumptions: { latency_ms: 0.5, fifo: true },
      workload: { clients: 10, operations },
      faults: [{ at: '1s', [kind]: '{leader}', for: '5ms' }],
    };
    const trace = traceOf(scenario);
    const received = [...trace.events].filter((one) => ['message', 'request'].includes(one.kind));
    const lastAt: number[] = [];
    const lastCause = new Map<string, number>();
    for (const { actor, from, at, cause = -1 } of received.filter(({ lost }) => !lost)) {
      expect(at - (lastAt[actor] ?? 0)).toBeGreaterThanOrEqual(2000);
      expect(cause).toBeGreaterThanOrEqual(lastCause.get(`${from} ${actor}`) ?? -1);
      lastAt[actor] = at;
      lastCause.set(`${from} ${actor}`, cause);
    }
    const losesQueue = received.filter(({ lost, at }) => lost && at === 1_000_000).length > 1;
    expect(losesQueue).toBe(kind === 'crash');
    expect(replayPrepared(trace, prepared(scenario)).divergence).toBeNull();
  },
);

test('a cost of 0 changes no run', () => {
  const free = { ...RAFT, cluster_config: { nodes: 3, message_cost_ms: 0 } };
  expect(measured(free).run.hash).toBe(measured(RAFT).run.hash);
});

test("a scenario's latency may be a fraction, but not that of the advisor's input", () => {
  expect(measured({ ...RAFT, ...LAN, workload: { clients: 1 } }).p50Ms).toBe(0.2);
  const context = '{ problem_type: consensus, network_assumptions: { latency_ms: 1.5 } }';
  expect(loadContext(context, 'context').ok).toBe(false);
});
