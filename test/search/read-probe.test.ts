/** After a run that has passed, a replaced leader that would answer a read gets a real one. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { schedules, subject } from '../../sim/api/property.ts';
import { historyOf } from '../../sim/history/index.ts';
import { failureOf, searchFor, searchOf } from '../../sim/pipeline/index.ts';
import { shrinkRequestOf } from '../../sim/shrink/request.ts';
import { recordAsScenario } from '../../sim/pipeline/save/as-scenario.ts';
import { explore, only } from '../../sim/search/index.ts';
import { shrink } from '../../sim/shrink/steps/index.ts';
import { randomWalk } from '../../sim/search/strategies/random-walk.ts';
import { phases } from '../../sim/search/phases/index.ts';
import { runText } from '../helpers/scenario-run.ts';
import { slow } from '../helpers/slow.ts';

const cluster = { protocol: 'raft', cluster_config: { nodes: 3 }, workload: { clients: 2 } };
const localReads = {
  ...cluster,
  options: { reads: 'local' },
  consistency_requirement: 'linearizable' as const,
};

const isProbed = (keys: object) =>
  searchOf(subject({ ...cluster, ...keys }), { seed: '1' }).scope.probesReads === true;

test('the probe runs only where one answer to a read must be linearizable', () => {
  expect(isProbed({})).toBe(true);
  expect(isProbed(localReads)).toBe(true);
  expect(isProbed({ skip: ['history/linearizable'] })).toBe(false);
  expect(isProbed({ protocol: 'pbft', cluster_config: { nodes: 4 } })).toBe(false);
  expect(isProbed({ workload: { clients: 1 } })).toBe(false);
});

test('the probe pre-empts no other violation that a scenario expects', () => {
  expect(isProbed({ expect: { 'raft/election-safety': 'violates' } })).toBe(false);
  expect(isProbed({ expect: { 'history/linearizable': 'violates' } })).toBe(true);
});

test.each([
  ['in_history: true, ', [['c3', 'ok']]],
  ['', []],
])('a scripted request with { %s} adds %j to the history', (flag, operations) => {
  const world = runText(
    `
protocol: raft
cluster_config: { nodes: 1 }
workload: { clients: 2 }
disk: { sync_ms: 0 }
schedule:
  - fire n1 election
  - request: { ${flag}node: n1, type: put, key: k1, value: 7 }
after_schedule: stop`,
    '1',
  );
  expect(historyOf(world).map(({ client, outcome }) => [client, outcome])).toEqual(operations);
});

test.each([
  [{ type: 'append', key: 'k1', value: 1 }, 'takes only these requests: get, put'],
  [{ type: 'get', key: 'x' }, "the clients' register has the key k1"],
])('the request %j cannot be in the history of a register', (command, problem) => {
  const schedule = [{ request: { node: 'n1', in_history: true, ...command } }];
  expect(() => subject(JSON.stringify({ ...cluster, schedule }))).toThrow(problem);
});

test('the answer of one replica of PBFT cannot be in the history', () => {
  const schedule = [{ request: { node: 'n1', in_history: true, type: 'get', key: 'k1' } }];
  const pbft = { ...cluster, protocol: 'pbft', cluster_config: { nodes: 4 }, schedule };
  expect(() => subject(JSON.stringify(pbft))).toThrow('equal answers of several nodes');
});

slow('a property fails in the run in which a search has probed', () => {
  const written = subject(localReads);
  const search = searchFor({ subject: written, seed: '4', strategy: 'phases' });
  const { found } = explore(search, { runs: 200 });
  expect(found?.steps.filter(({ fault }) => fault?.['isInHistory'])).toHaveLength(2);
  const property = fc.property(schedules(written, { strategy: 'phases' }), (run) => run.holds());
  const details = fc.check(property, { seed: 4, numRuns: 200, endOnFailure: true });
  expect(details.counterexamplePath).toBe(String(found?.run));
  expect(details.counterexample?.[0].keep()?.text).toContain('in_history: true');
});

slow('the probe finds a stale read sooner, which shrinks and fails again as a scenario', () => {
  const written = subject(localReads);
  const search = searchOf(written, { seed: '1', portfolio: only(phases) });
  const { found, runs } = explore(search, { runs: 200 });
  if (found === null) throw new Error('the search has found nothing');
  expect(found.violation.invariant).toBe('history/linearizable');
  expect(found.steps.filter(({ fault }) => fault?.['isInHistory'])).toHaveLength(2);
  const unprobed = { ...search, scope: { ...search.scope, probesReads: false } };
  expect(explore(unprobed, { runs }).found).toBeNull();

  const failure = failureOf(written, found);
  const shrunk = shrink(shrinkRequestOf(failure));
  const saved = shrunk && recordAsScenario({ failure, shrunk });
  expect(saved?.trace.header.scenario.text).toContain('in_history: true');
  expect(saved?.trace.footer?.violation?.invariant).toBe('history/linearizable');
});

slow.each([
  ['raft', 'read-index'],
  ['raft', 'lease'],
  ['multi-paxos', 'lease'],
])('the probe does not accuse %s with reads: %s', (protocol, reads) => {
  const written = subject({ ...cluster, protocol, options: { reads } });
  const search = searchOf(written, { seed: '1', portfolio: only(randomWalk) });
  expect(explore(search, { runs: 30 }).found).toBeNull();
});
