/** A file that states only a problem gets the faults that it says it tolerates. */
import { expect, test } from 'vitest';
import { timed } from '../../sim/engine/index.ts';
import { resolve } from '../../sim/faults/nodes.ts';
import { inconclusiveReasons, warningsOf } from '../../sim/evidence/index.ts';
import { subject } from '../../sim/load/run/index.ts';
import { runVerdict, searchFor } from '../../sim/pipeline/index.ts';
import { runScenario } from '../../sim/trace/index.ts';
import { cli } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

function problem(cluster: object, more: object = {}): string {
  return JSON.stringify({
    problem_type: 'consensus',
    consistency_requirement: 'linearizable',
    cluster_config: { nodes: 5, failure_tolerance: 2, ...cluster },
    network_assumptions: { latency_ms: 50 },
    seed: 1,
    ...more,
  });
}

const crashesOf = (text: string) => subject(text).scenario.faults.flatMap(({ crash }) => crash);

function verdictOf(text: string) {
  const prepared = subject(text).prepare('1');
  return runVerdict(runScenario(prepared), prepared, { trace: null, needs: [] });
}

const run = (input: string, ...flags: string[]) =>
  cli(['run', '-', '--no-trace', ...flags], { input });

slow('two nodes with the leader crash, then a region, and clients are served', async () => {
  const { code, out } = await run(problem({ regions: ['east', 'west', 'south'] }), '--strict');
  expect(code).toBe(0);
  expect(out).toMatch(/n\d and n\d crash \(n\d led term 1\)[^]*n1 and n4 crash/);
  // The first rate includes the election.
  const rates = [...out.matchAll(/([\d.]+) +\d+ ms {2}n\d n\d down/g)].map(([, rate]) => rate);
  expect(rates).toEqual(['9.1', '13']);
  expect(out).toContain('the region east is lost');
  expect(out).not.toContain('warning');
});

slow.each([
  ['replication', 'linearizable'],
  ['partitioning', 'linearizable'],
  ['partitioning', 'eventual'],
  ['conflict_resolution', 'eventual'],
])('%s, %s keeps half its rate in the outage', (type, level) => {
  const more = { problem_type: type, consistency_requirement: level };
  const { warnings = [], ...verdict } = verdictOf(problem({ nodes: 7 }, more));
  expect(verdict).toEqual({ outcome: 'passed', failures: [], reasons: [] });
  // No range moves, so the invariants of moves have nothing to check.
  const hasRanges = type === 'partitioning' && level === 'linearizable';
  expect(warnings.map(({ code }) => code)).toEqual(hasRanges ? ['holds-vacuously'] : []);
});

slow.each([
  ['unavailable-in-outage', { problem_type: 'replication', retry: { avoid_ms: 1 } }],
  ['unavailable-by-design', { problem_type: 'transaction', consistency_requirement: 'eventual' }],
])('a run warns of %s, and passes even with strict', (code, more) => {
  const verdict = verdictOf(problem({}, { ...more, strict: true }));
  expect(verdict).toMatchObject({ outcome: 'passed', warnings: [{ code }] });
});

const rareCalls = { clients: 1, arrivals: { kind: 'closed', pause_max: '6s' } };

slow('a client that rarely calls gets a warning only if it has to wait', () => {
  const more = { workload: rareCalls, network_assumptions: {} };
  expect(verdictOf(problem({}, more))).not.toHaveProperty('warnings');
  const faults = [{ at: '3s', crash: '{nodes:4}', for: '20s' }];
  const outages = { uncovered_regions: [] };
  const verdict = verdictOf(problem({}, { ...more, faults, outages, duration: '40s' }));
  expect(verdict).toMatchObject({ warnings: [{ code: 'unavailable-in-outage' }] });
});

test.each([
  [{ options: { boundaries: ['k5'] } }, 'range-partitioning', ['unavailable-by-design']],
  [{ faults: [] }, 'range-partitioning', ['unavailable-by-design']],
  [{ faults: [], options: { groups: { g1: ['n1', 'n2', 'n3'] } } }, 'replicated-ranges', []],
  [{ mutants: ['stale-owner-serves-reads'] }, 'replicated-ranges', []],
])('ranges with %j run %s, and warn of %j', (more, protocol, codes) => {
  const { scenario } = subject(problem({ nodes: 7 }, { problem_type: 'partitioning', ...more }));
  const warnings = warningsOf(scenario, { runs: 1, 'fault crash': 1, 'entry 0': 1 });
  expect(scenario.protocol).toBe(protocol);
  expect(warnings.map(({ code }) => code)).toEqual(codes);
});

test.each([{ protocol: 'raft' }, { faults: [] }])('a file with %j keeps its clients', (more) => {
  expect(subject(problem({}, more)).scenario.retry.avoid_ms).toBeUndefined();
});

slow('the story counts the lies, and tells when they begin and end', async () => {
  const network_assumptions = { latency_ms: 50, byzantine: true };
  const cluster = { nodes: 4, failure_tolerance: 1 };
  const { out } = await run(problem(cluster, { network_assumptions, duration: '5s' }));
  const total = /Byzantine node n\d misbehaves (\d+) times/.exec(out)?.[1];
  expect(out).not.toContain(' lies to ');
  expect(out).toContain(` ${total} lies,`);
  expect(out).not.toContain('digest is');
  expect(out.match(/turns Byzantine/g)).toHaveLength(1);
  expect(out).toContain('no node lies any more');
});

slow('the story says when no client was served', async () => {
  const faults = [{ at: '3s', crash: '{nodes:3}', for: '2s' }];
  const { out } = await run(problem({}, { faults, duration: '6s' }));
  expect(out).toMatch(/3000–5000 ms +0 +0 +2000 ms .* down/);
});

slow('the outage finds a bug that a run without faults misses', () => {
  // Among many keys, a restarted replica stays behind until clients return to it.
  const workload = { clients: 10, operations: { kind: 'map', keys: 100, hot: 0 } };
  const right = { problem_type: 'replication', workload };
  const wrong = { ...right, mutants: ['abd-first-answer'] };
  expect(verdictOf(problem({}, right)).outcome).toBe('passed');
  expect(verdictOf(problem({}, { ...wrong, faults: [] })).outcome).toBe('passed');
  expect(verdictOf(problem({}, wrong)).outcome).toBe('failed');
});

slow.each([
  ['transaction', 'linearizable', /"role":"leader"/],
  ['partitioning', 'linearizable', /"role":"leader"/],
  ['partitioning', 'eventual', /"items":\{"/],
])('with %s and %s, {nodes:1} is a node that matters', (type, level, expected) => {
  const more = { problem_type: type, consistency_requirement: level, duration: '4s' };
  const { world } = runScenario(
    subject(problem({ nodes: 30, failure_tolerance: 1 }, more)).prepare('1'),
  );
  const [node = -1] = resolve(world, ['{nodes:1}']);
  expect(JSON.stringify(world.nodes[node]?.state)).toMatch(expected);
});

test.each([
  ['consensus', 5, 2, ['a', 'b'], ['{nodes:2}', '{region:b}'], ['a']],
  ['consensus', 5, 2, ['a'], ['{nodes:2}'], ['a']],
  ['consensus', 5, 0, ['a', 'b'], [], ['a', 'b']],
  ['consensus', 3, undefined, ['a', 'b', 'c'], ['{region:a}'], []],
  ['transaction', 12, 1, ['a', 'b', 'c'], ['{nodes:1}', '{region:a}'], []],
  ['transaction', 12, 1, ['a', 'b'], ['{nodes:1}'], ['a', 'b']],
])('%s on %i nodes with f = %s in %j', (type, nodes, failures, regions, crashes, uncovered) => {
  const text = problem({ nodes, failure_tolerance: failures, regions }, { problem_type: type });
  expect(crashesOf(text)).toEqual(crashes);
  expect(subject(text).scenario.outages?.uncovered_regions).toEqual(uncovered);
});

slow('the result names the region that cannot be lost, and passes even with strict', () => {
  expect(verdictOf(problem({ regions: ['east', 'we\nst'] }, { strict: true }))).toMatchObject({
    outcome: 'passed',
    warnings: [{ code: 'region-not-tolerated', data: { regions: ['east'] } }],
  });
});

test.each([
  { protocol: 'raft' },
  { faults: [] },
  { faults: ['pause'] },
  { allowed_faults: ['pause'] },
  { random_faults: { kinds: ['pauses'] } },
  { workload: { limit: 5 } },
  { duration: '5s' },
])('a file with %j gets no outage', (more) => {
  expect(crashesOf(problem({}, more))).toEqual([]);
});

test('random faults keep their time, and end before the outages', () => {
  const network_assumptions = { partition_probability: 0.5 };
  const { scenario, text } = subject(problem({}, { network_assumptions }));
  expect(scenario.random_faults?.until).toBe(7_500_000);
  expect(scenario.faults[0]?.at).toBe(10_000_000);
  expect(subject(text).text).toBe(text);
});

test.each(['{nodes:0}', '{nodes:6}', '{nodes:two}'])('%s is a mistake', (crash) => {
  const text = problem({}, { faults: [{ at: '1s', crash }] });
  expect(() => subject(text)).toThrow('expected {nodes:1} to {nodes:5}');
});

slow('--faults replaces the outages', async () => {
  const { code, out } = await run(problem({}), '--faults', 'pause');
  expect(code).toBe(0);
  expect(out).toMatch(/faults: \d+ pauses;/);
});

test('a search keeps its strategies, and has the outages in a quarter of its worlds', () => {
  const searchOf = (more: object) => searchFor({ subject: subject(problem({}, more)), seed: '1' });
  const namesOf = (more: object) =>
    searchOf(more).portfolio.shares.map(({ strategy }) => strategy.name);
  expect(namesOf({})).toEqual(namesOf({ faults: [] }));
  const { makeWorld } = searchOf({});
  const pending = ['4', '5', '6', '7'].map((seed) => makeWorld(seed, timed).faultsPending);
  expect(pending).toEqual([1, 0, 0, 0]);
});

slow.each(['consensus', 'transaction'])('a search of %s reaches the outages', async (type) => {
  const cluster = { nodes: 6, failure_tolerance: 1, regions: ['a', 'b', 'c', 'd', 'e', 'f'] };
  const input = problem(cluster, { problem_type: type });
  const flags = ['--runs', '24', '--jobs', '1', '--seed', '1', '--json'];
  const { out } = await cli(['search', '-', ...flags], { input });
  expect(JSON.parse(out)).toHaveProperty('verdict', {
    outcome: 'passed',
    failures: [],
    reasons: [],
  });
});

test('runs that reach no outage give a warning, and no reason', () => {
  const { scenario } = subject(problem({}));
  const tally = { runs: 2, 'operation ok': 1, 'fault crash': 1 };
  expect(inconclusiveReasons(scenario, tally)).toEqual([]);
  expect(warningsOf(scenario, tally).map(({ code }) => code)).toEqual(['outages-unused']);
});
