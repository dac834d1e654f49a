/** What the figures include, what they leave out, and their intervals. Runs have seed 1. */
import { expect, test } from 'vitest';
import { runScenario, type RunObserver } from '../../sim/trace/index.ts';
import {
  distributionOf,
  estimateText,
  LogWriter,
  Mean,
  Meter,
  Pool,
} from '../../sim/trace/metrics/index.ts';
import { slow } from '../helpers/slow.ts';
import { measured, prepared, RAFT, samples } from './measured.ts';

function atRate(per_second: number, clients: number, kind = 'fixed-rate'): object {
  return { ...RAFT, duration: '3s', workload: { clients, arrivals: { kind, per_second } } };
}

test.each(['fixed-rate', 'poisson'])('latency includes the queue of %s arrivals', (kind) => {
  const { p50Ms, backlogMs } = measured(atRate(100, 1, kind));
  expect(p50Ms).toBeGreaterThan(1000);
  expect(backlogMs).toBeGreaterThan(2000);
});

test('the queue of the first election is in neither the rate nor the latency', () => {
  const { p99Ms, opsPerSecond, backlogMs } = measured(atRate(40, 4));
  expect(p99Ms).toBeLessThan(62);
  expect(Math.abs((opsPerSecond ?? 0) - 40)).toBeLessThan(1);
  expect(backlogMs).toBeNull();
});

test('idle clients see no outage', () => {
  expect(measured(atRate(1, 1)).availability).toBe(1);
});

test('a figure is 0 only if that is known', () => {
  expect(measured(RAFT)).toMatchObject({ opsPerSecond: null, availability: null, p50Ms: null });
  const workload = { clients: 1 };
  const down = measured({ ...RAFT, workload, faults: [{ at: '0s', crash: ['n1', 'n2'] }] });
  expect(down).toMatchObject({ opsPerSecond: 0, availability: 0, p50Ms: null, open: 1 });
  const { elections, text } = measured({ ...RAFT, protocol: 'quorum-register', workload });
  expect(elections).toBeNull();
  expect(samples(text, 'replication_lag')).toEqual([]);
});

test('a leader without a successor is counted, unless it is back in time', () => {
  const after = (fault: object) => measured({ ...RAFT, faults: [{ at: '1950ms', ...fault }] });
  expect(after({ crash: '{leader}' })).toMatchObject({ newLeaderMs: [], leaderless: 1 });
  expect(after({ pause: '{leader}', for: '10ms' }).leaderless).toBe(0);
});

const LED_BY_N1 = {
  ...atRate(20, 2),
  cluster_config: { nodes: 5 },
  schedule: ['expire n1 election'],
};
const THREE = ['n3', 'n4', 'n5'];

// Each row has the failovers' lengths, in whole seconds.
slow.each([
  ['a follower that deposes the leader', {}, { isolate: 'n3', for: '1s' }, [0]],
  ['the same with PreVote', { options: { pre_vote: true } }, { isolate: 'n3', for: '1s' }, []],
  ['a crashed majority', {}, { crash: THREE, for: '1s' }, [1]],
  [
    'lost nodes that are no members',
    { options: { members: ['n1', 'n2'] } },
    { isolate: THREE },
    [],
  ],
  [
    'a primary that restarts and catches up',
    { protocol: 'pbft', schedule: undefined },
    { crash: ['n1', 'n2', 'n3'], for: '2s' },
    [2],
  ],
  [
    'a leader that keeps its smaller quorum',
    {
      protocol: 'multi-paxos',
      schedule: undefined,
      options: { prepare_quorum: 4, accept_quorum: 2, proposers: ['n1'] },
    },
    { crash: THREE },
    [],
  ],
])('failovers: %s', (_, keys, fault, seconds) => {
  const run = measured({ ...LED_BY_N1, ...keys, faults: [{ at: '500ms', ...fault }] });
  expect(run.newLeaderMs.map((ms) => Math.floor(ms / 1000))).toEqual(seconds);
  expect(run.leaderless).toBe(0);
});

test('a short wait is an outage if it spans a failover', () => {
  const after = (pause: string) =>
    measured({ ...LED_BY_N1, faults: [{ at: '500ms', pause, for: '100ms' }], duration: '1s' });
  expect(after('n1').availability).toBeLessThan(0.92);
  expect(after('n2').availability).toBe(1);
});

slow.each(['fixed-rate', 'poisson'])('shared %s arrivals wait beside no idle client', (kind) => {
  const queueingOf = (queue: string) => {
    const workload = { clients: 8, arrivals: { kind, per_second: 60, queue } };
    const { run } = measured({ ...LED_BY_N1, faults: [{ at: '500ms', crash: 'n1' }], workload });
    return run.world.clientsConfig?.workload.queueing?.();
  };
  expect(queueingOf('per-client')?.needlessWaits).toBeGreaterThan(10);
  const { needlessWaits, arrivals = 0 } = queueingOf('shared') ?? {};
  expect(needlessWaits).toBe(0);
  expect(Math.abs(arrivals / 180 - 1)).toBeLessThan(0.25);
});

test('each group has its own elections', () => {
  const terms: unknown[] = [];
  const counter: RunObserver = {
    afterEvent() {},
    onLog(_node, { event, term }) {
      if (event === 'leader_elected') terms.push(term);
    },
  };
  const ranges = { ...RAFT, protocol: 'replicated-ranges', cluster_config: { nodes: 9 } };
  const [won] = samples(measured(ranges, '1', counter).text, 'leader_elections_total');
  expect(won).toBe(terms.length);
  expect(won).toBeGreaterThan(new Set(terms).size);
});

test('one heal of two partitions counts twice, and the peak lag outlasts it', () => {
  const faults = [
    { at: '500ms', isolate: ['n4'] },
    { at: '500ms', isolate: ['n5'] },
    { at: '2s', heal: 'all' },
  ];
  const { text } = measured({ ...atRate(20, 2), cluster_config: { nodes: 5 }, faults });
  expect(samples(text, 'partition_events_total')).toEqual([2, 2]);
  expect(Math.max(...samples(text, 'replication_lag_seconds'))).toBeLessThan(0.2);
  expect(Math.max(...samples(text, 'replication_lag_peak_seconds'))).toBeGreaterThan(1);
});

test('a protocol that logs nothing gets the same figures and events from its observations', () => {
  const scenario = { ...atRate(10, 1), faults: [{ at: '1s', crash: '{leader}' }] };
  const logged: string[] = [];
  const derived: string[] = [];
  const deaf = { onLog() {} };
  const meter = Object.assign(new Meter(), deaf);
  const writer = Object.assign(new LogWriter((line) => derived.push(line)), deaf);
  runScenario(prepared(scenario), { observers: [meter, writer] });
  const own = measured(scenario, '1', new LogWriter((line) => logged.push(line)));
  expect(own).toMatchObject(meter.figures());
  expect(own.newLeaderMs).toHaveLength(1);
  const isSingle = (line: string): boolean => !line.includes('commit_applied');
  expect(derived.filter(isSingle)).toEqual(logged.filter(isSingle));
  expect(logged).toEqual(expect.arrayContaining(derived));
});

test.each([
  [3, 4.303],
  [11, 2.228],
  [31, 2.042],
])("the mean of %i runs has Student's factor %f", (runs, factor) => {
  const mean = new Mean();
  mean.add(null);
  for (let i = 1; i <= runs; i++) mean.add(i);
  const half = factor * Math.sqrt((runs + 1) / 12);
  expect(mean.estimate()?.high).toBeCloseTo((runs + 1) / 2 + half, 2);
});

test("a percentile's interval is that of the runs, however many operations each has", () => {
  const pool = new Pool();
  for (let run = 1; run <= 40; run++) pool.add(distributionOf(new Array<number>(100).fill(run)));
  // The order statistics give 14 to 27 for the median of 40 values.
  expect(pool.estimate(0.5)?.value).toBe(20);
  expect(Math.abs((pool.estimate(0.5)?.high ?? 0) - 26.5)).toBeLessThan(1.5);
});

function meanOf(values: readonly number[]): Mean {
  const mean = new Mean();
  for (const value of values) mean.add(value);
  return mean;
}

test("a mean's interval is wider on the side of its tail", () => {
  // The standard error is 1, and so is the skewness of the mean.
  expect(meanOf([10, 10, 10, 10, 15]).margins()).toEqual([
    expect.closeTo(2.776),
    expect.closeTo(4.223),
  ]);
});

test('runs that cannot show how a figure varies give a rough interval', () => {
  const pool = new Pool();
  for (const run of [1, 2, 3]) pool.add(distributionOf([run, 10 * run]));
  expect(pool.estimate(0.5)).toEqual({ value: 3, low: 1, high: expect.any(Number), runs: 3 });
  expect(pool.estimate(0.99)).toMatchObject({ high: 30, rough: true });
  expect(pool.estimate(1)?.high).toBeNull();
  expect(meanOf([1, 1, 1]).estimate()).toMatchObject({ low: 1, high: 1, rough: true });
  expect(meanOf([1, 2, 3]).estimate({ hasLongTail: true })?.rough).toBe(true);
  expect(estimateText({ value: 2, low: 1, high: 3, runs: 3, rough: true })).toBe('2');
});

test.each([
  [52.4, 48.1, 310, '52 (48–310)'],
  [199, 0, 2729, '200 (0–2700)'],
  [0.5, 0, 6.853, '0.5 (0.0–6.9)'],
  [700, 40, 1650, '700 (40–1650)'],
])('%f from %f to %f is printed as %s', (value, low, high, text) => {
  expect(estimateText({ value, low, high, runs: 3 })).toBe(text);
});

test.each([
  [89.123, 2.2, '89 ±2'],
  [89.123, 1.44, '89.1 ±1.4'],
  [1234, 310, '1200 ±300'],
  [100, 0, '100 ±0'],
])('%f within %f is printed as %s', (value, half, text) => {
  expect(estimateText({ value, low: value - half, high: value + half, runs: 3 })).toBe(text);
});
