/** What the protocols of transactions promise with given options, and when a check has judged. */
import { describe, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { vacuousIn } from '../../sim/trace/index.ts';
import { catalogue } from '../../sim/load/registry/catalogue.ts';
import { subject, type SubjectInput } from '../../sim/load/run/index.ts';
import { chosenIds, factsOf, promisesOf, type ProtocolEntry } from '../../sim/scenario/index.ts';
import { runText } from '../helpers/scenario-run.ts';
import { slow } from '../helpers/slow.ts';

function stated(protocol: string, options: object, more: object = {}) {
  const { scenario } = subject({
    protocol,
    options,
    cluster_config: { nodes: 3 },
    network_assumptions: { latency_ms: 10 },
    workload: { clients: 2, operations: 'list-append' },
    ...more,
  } as SubjectInput);
  const entry = catalogue.protocols.get(protocol) as ProtocolEntry;
  const facts = factsOf(scenario);
  return {
    ...promisesOf(entry, scenario.options, facts),
    checked: chosenIds(scenario, entry, catalogue),
    warned: (entry.optionWarnings?.(scenario.options, facts) ?? []).map(({ option }) => option),
  };
}

describe('promises', () => {
  test.each([
    [{}, {}, true],
    [{ resend_ms: 20 }, {}, true],
    [{ resend_ms: 5, patience: 20 }, {}, true],
    [{ resend_ms: 5 }, {}, false],
    [{ patience: 1 }, {}, false],
    [{ patience: 1 }, { cluster_config: { nodes: 1 } }, true],
    [{}, { network_assumptions: { latency_ms: 10, shape: 'heavy-tail' } }, false],
    [{}, { cluster_config: { nodes: 2, message_cost_ms: 8 } }, false],
    [{}, { cluster_config: { nodes: 2, message_cost_ms: 0.1 } }, false],
    [{}, { cluster_config: { nodes: 1, message_cost_ms: 8 } }, true],
  ])('three-phase commit with %j and %j is atomic: %s', (options, more, isSafe) => {
    const { invariants, consistency, checked, warned } = stated(
      'three-phase-commit',
      options,
      more,
    );
    expect(invariants.includes('transactions/atomicity')).toBe(isSafe);
    expect(consistency).toBe(isSafe ? 'linearizable' : 'nothing');
    expect(warned).toEqual(isSafe ? [] : ['patience']);
    expect(checked).toContain('transactions/atomicity');
  });

  slow('many clients make three-phase commit lose atomicity, and Schism has warned', () => {
    const crowd = {
      cluster_config: { nodes: 2, message_cost_ms: 0.25 },
      workload: { clients: 300, operations: { kind: 'list-append', keys: 1000 } },
    };
    expect(stated('three-phase-commit', {}, crowd).warned).toEqual(['patience']);
    const text = stringify({ protocol: 'three-phase-commit', ...crowd, duration: '800ms' });
    expect(runText(text, '1').violation?.invariant).toBe('transactions/atomicity');
  });

  test.each([
    [2, true],
    [300, false],
  ])('if messages have a cost, progress with %i clients is promised: %s', (clients, progress) => {
    const keys = {
      cluster_config: { nodes: 2, message_cost_ms: 0.1 },
      workload: { clients, operations: 'list-append' },
    };
    expect(stated('two-phase-commit', {}, keys).progress).toBe(progress);
  });

  test('two-phase commit needs a deadlock policy and time for answers to make progress', () => {
    expect(stated('two-phase-commit', {}).invariants).toContain('transactions/progress');
    expect(stated('two-phase-commit', {}).checked).toContain('transactions/progress');
    expect(stated('two-phase-commit', { deadlocks: 'none' }).progress).toBe(false);
    expect(stated('two-phase-commit', { resend_ms: 1 }).progress).toBe(false);
  });

  test("Percolator's serializability is checked, but pre-empts no expected violation", () => {
    const options = { isolation: 'serializable' };
    const snapshot = 'history/strong-snapshot-isolation';
    expect(stated('percolator', {}).checked).not.toContain('history/linearizable');
    expect(stated('percolator', options).checked).toEqual(
      expect.arrayContaining([snapshot, 'history/linearizable']),
    );
    const expecting = stated('percolator', options, { expect: { [snapshot]: 'violates' } });
    expect(expecting.checked).not.toContain('history/linearizable');
  });

  test('commit over Raft promises what its groups do', () => {
    const withRaft = (raft: object) => stated('commit-over-raft', { raft });
    expect(withRaft({ reads: 'read-index' })).toMatchObject({
      consistency: 'linearizable',
      progress: true,
    });
    expect(withRaft({ reads: 'local' }).consistency).toBe('nothing');
    expect(withRaft({ election_timeout_ms: [10, 10] }).progress).toBe(false);
  });

  test.each([
    ['two-phase-commit', { lock_timeout_ms: 5, detect_ms: 5 }, ['lock_timeout_ms', 'detect_ms']],
    ['two-phase-commit', { lock_timeout_ms: 5, deadlocks: 'timeout' }, []],
    ['three-phase-commit', { termination: 'cooperative' }, ['termination']],
    ['percolator', { lock_ttl_ms: 5 }, ['lock_ttl_ms']],
    ['commit-over-raft', { groups: { g1: ['n1', 'n1'] } }, ['groups']],
    ['commit-over-raft', { groups: { g1: ['n1'] }, raft: { members: ['n2'] } }, ['raft']],
  ])('%s with %j warns of %j', (protocol, options, warned) => {
    expect(stated(protocol, options).warned).toEqual(warned);
  });

  test('a cluster without groups is refused', () => {
    expect(() => stated('commit-over-raft', { groups: {} })).toThrow('at least one group');
  });
});

const checksOfProgress = [
  ['two-phase-commit', 'transactions/progress', {}],
  ['three-phase-commit', 'transactions/progress', {}],
  ['commit-over-raft', 'transactions/no-lock-blocks', {}],
  ['percolator', 'percolator/progress', {}],
  ['saga', 'saga/progress', { capacity: 3 }],
] as const;

describe.each(checksOfProgress)('the checks of %s', (protocol, progress, options) => {
  const text = (more: object) =>
    stringify({ protocol, options, cluster_config: { nodes: 3 }, invariants: [progress], ...more });

  test('judge nothing without a transaction', () => {
    const world = runText(text({ workload: { clients: 0 }, duration: '3s' }), '1');
    const untested = [...vacuousIn(world), ...world.unjudged];
    expect(untested.toSorted()).toEqual(world.config.invariants.map(({ id }) => id).toSorted());
  });

  slow('all judge a run with faults and clients (seed 1)', () => {
    // One check of commit over Raft ends with the first restart.
    const kind = protocol === 'commit-over-raft' ? 'partitions' : 'crashes';
    const busy = text({ workload: { clients: 4, operations: 'list-append' }, duration: '8s' });
    const world = runText(`${busy}random_faults: { kinds: [${kind}], every: 1s, until: 3s }`, '1');
    expect(world.violation).toBeNull();
    expect([...vacuousIn(world), ...world.unjudged]).toEqual([]);
  });
});

test('progress is not judged while every transaction aborts', () => {
  const scenario = {
    protocol: 'two-phase-commit',
    options: { coordinator: 'n1', shards: ['n2'], resend_ms: 5, patience: 1, attempts: 2 },
    cluster_config: { nodes: 2 },
    network_assumptions: { latency_ms: 20 },
    workload: { clients: 1 },
    invariants: ['transactions/progress'],
    duration: '5s',
  };
  expect(runText(stringify(scenario), '1').unjudged).toContain('transactions/progress');
});
