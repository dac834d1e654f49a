/** Replies that show no progress cause no flood. All runs use seed 1. */
import { expect, test } from 'vitest';
import { subject } from '../../sim/load/run/index.ts';
import { runScenario, type ScenarioRun } from '../../sim/trace/run-scenario.ts';
import { slow } from '../helpers/slow.ts';

const PROBES = 'raft/bounded-probes';

function runOf(scenario: object): ScenarioRun {
  const usual = { protocol: 'raft', cluster_config: { nodes: 3 }, max_events: 30_000 };
  const input = { ...usual, workload: { clients: 5 }, duration: '3s', ...scenario };
  return runScenario(subject(input).prepare('1'));
}

const delay = { at: '1100ms', delay: { median: '40ms' }, for: '2s' };
const duplicate = { at: '1s', duplicate: 0.5, for: '2s' };
const lagging = {
  schedule: ['expire n1 election'],
  faults: [{ at: '200ms', crash: 'n3', for: '900ms' }, duplicate, delay],
};

slow.each([
  ['delayed duplicates', { faults: [duplicate, delay] }],
  ['a follower that lags', { ...lagging, options: { max_entries: 1 } }],
  ['flow control', { ...lagging, options: { max_inflight: 8 } }],
  ['asynchronous writes', { ...lagging, options: { async_storage: true } }],
  [
    'steady load',
    {
      options: { reads: 'read-index' },
      cluster_config: { nodes: 3, message_cost_ms: 0.3 },
      network_assumptions: { latency_ms: 10, shape: 'fixed' },
      workload: { clients: 20 },
      duration: '5s',
      max_events: 100_000,
    },
  ],
])(`with %s, only the mutant violates ${PROBES}`, (_, scenario) => {
  const checked = { ...scenario, invariants: [PROBES] };
  expect(runOf(checked).violation).toBeNull();
  expect(runOf({ ...checked, mutants: ['probes-multiply'] }).violation?.invariant).toBe(PROBES);
});

test.each([14, 40])('duplicated refusals do not multiply over %i differing terms', (terms) => {
  const own = Array.from({ length: terms }, (_, i) => i + 1);
  const later = own.map(() => terms + 1);
  const scenario = {
    network_assumptions: { duplicate: 0.5 },
    workload: { clients: 0 },
    initial: { n1: later, n2: later, n3: own },
    schedule: ['expire n1 election'],
    invariants: [PROBES],
    duration: '1500ms',
  };
  const { violation, events, world } = runOf(scenario);
  expect(violation).toBeNull();
  expect(events).toBeLessThan(1500);
  expect(world.protocol.observe(world.nodes[2]?.state as object).decided).toBe(terms + 1);
  expect(runOf({ ...scenario, mutants: ['refusals-multiply'] }).violation?.invariant).toBe(PROBES);
});

slow.each(['raft', 'commit-over-raft'])(
  'duplicates at most double the messages of %s',
  (protocol) => {
    const sent = (more: object): number => runOf({ protocol, ...more }).world.counters.sent;
    const most = 2 * sent({ faults: [delay] });
    const faults = [duplicate, delay];
    expect(sent({ faults })).toBeLessThan(most);
    if (protocol !== 'raft') return;
    const mutant = { mutants: ['probes-multiply'], skip: [PROBES] };
    expect(sent({ faults, ...mutant })).toBeGreaterThan(most);
  },
);
