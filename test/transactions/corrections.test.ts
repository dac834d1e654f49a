/** Runs that once went wrong. Each fails with the old behaviour, and is right today. */
import { describe, expect, test } from 'vitest';
import { stringify } from 'yaml';
import type { Machine } from '../../protocols/common/index.ts';
import type { CommitState } from '../../protocols/transactions/commit/state.ts';
import type { PercolatorState } from '../../protocols/transactions/percolator/state.ts';
import type { ReplicatedState } from '../../protocols/transactions/replicated/state.ts';
import type { SagaState } from '../../protocols/transactions/saga/state.ts';
import type { World } from '../../sim/engine/index.ts';
import { scriptScenario } from '../../sim/load/registry/mutant-scenarios.ts';
import { errors } from '../helpers/mutant-trial.ts';
import { runText } from '../helpers/scenario-run.ts';
import { slow } from '../helpers/slow.ts';
import { onlyListed } from '../helpers/only-listed.ts';

function play(scenario: object, seed = 1, look?: (world: World) => void): World {
  return runText(stringify({ disk: { sync_ms: 0 }, ...scenario }), String(seed), look);
}

/** A mutant's script, as a scenario that goes on after it. */
function scenarioOf(id: string) {
  const mutant = errors.find((one) => one.id === id);
  const written = mutant && scriptScenario(mutant);
  if (!written) throw new Error(`${id} has no script`);
  const { after_schedule: _stop, expect: _expect, ...scenario } = written;
  return scenario;
}

/** Plays a mutant's script with the bug and without it, and returns the right run's world. */
function witness(id: string, changes: object = {}): World {
  const scenario = { ...scenarioOf(id), duration: '10s', ...changes };
  const seed = Number(scenario.seed);
  expect([play(scenario, seed).violation?.invariant]).toEqual(scenario.invariants);
  const world = play({ ...scenario, mutants: [] }, seed);
  expect(world.violation).toBeNull();
  return world;
}

const stateAt = (world: World, node: number): unknown => world.nodes[node]?.state;

describe('two- and three-phase commit', () => {
  const outcomeAt = (world: World, node: number) =>
    (stateAt(world, node) as CommitState).outcomes.get('n1.1.1');

  test('survivors agree although a tick is shorter than a round trip', () => {
    const world = witness('3pc-peer-forgotten');
    expect([outcomeAt(world, 1), outcomeAt(world, 2)]).toEqual(['committed', 'committed']);
  });

  slow.each([
    [20, 4],
    [5, 20],
  ])('they agree with resend_ms %i and patience %i (50 seeds)', (resend_ms, patience) => {
    const { script } = errors.find(({ id }) => id === '3pc-peer-forgotten') ?? {};
    const scenario = {
      protocol: 'three-phase-commit',
      options: { ...script?.options, resend_ms, patience },
      cluster_config: { nodes: 3 },
      network_assumptions: { latency_ms: 10 },
      duration: '2s',
      schedule: script?.steps,
    };
    for (let seed = 1; seed <= 50; seed++) expect(play(scenario, seed).violation).toBeNull();
  });

  test('the pre-commit of a restarted coordinator does not reverse an abort', () => {
    const world = witness('3pc-trusts-restarted');
    expect([outcomeAt(world, 0), outcomeAt(world, 2)]).toEqual(['aborted', 'aborted']);
  });

  test('a quick restart of the acting participant does not end the wait for its PreCommit', () => {
    const world = witness('3pc-restart-ends-wait');
    expect([outcomeAt(world, 0), outcomeAt(world, 1)]).toEqual(['committed', 'committed']);
  });

  test('a coordinator whose own shard has aborted does not commit the other half', () => {
    const id = '3pc-votes-for-own-lost-work';
    const valuesIn = (world: World) =>
      ['x', 'y'].map((key, node) => (stateAt(world, node) as CommitState).values.get(key));
    const scenario = scenarioOf(id);
    // n2's vote overtakes the refusal.
    const votes = ['deliver n2<-n1 Prepare', 'deliver n1<-n2 Prepared'];
    const schedule = [...(scenario.schedule ?? []), ...votes];
    expect(valuesIn(witness(id, { schedule }))).toEqual([[1], [1]]);
    const invariants = ['transactions/atomicity'];
    const old = play({ ...scenario, schedule, invariants, duration: '1s' });
    expect(valuesIn(old)).toEqual([undefined, [1]]);
  });

  test.each(['two-phase-commit', 'three-phase-commit'])(
    '%s commits although a read-only shard gets Prepare again while another syncs',
    (protocol) => {
      const world = play({
        protocol,
        options: { placement: { x: 'n2', y: 'n3' }, resend_ms: 5, patience: 100, attempts: 5 },
        cluster_config: { nodes: 3 },
        network_assumptions: { latency_ms: 10, fifo: true },
        disk: { sync_ms: 40 },
        duration: '2s',
        schedule: ['request n1 txn ops=r:x,append:y:1'],
      });
      expect(world.violation).toBeNull();
      expect((stateAt(world, 2) as CommitState).values.get('y')).toEqual([1]);
    },
  );

  test.each([
    ['three-phase-commit', '3pc-active-in-backoff'],
    ['two-phase-commit', '2pc-active-in-backoff'],
  ])('a participant of %s learns of an abort during the backoff', (protocol, id) => {
    const scenario = { ...scenarioOf('3pc-active-in-backoff'), protocol, duration: '2500ms' };
    const old = play({ ...scenario, mutants: [id] });
    expect(old.violation?.invariant).toBe('transactions/non-blocking');
    const world = play({ ...scenario, mutants: [] });
    expect(world.violation).toBeNull();
    expect(outcomeAt(world, 1)).toBe('aborted');
  });

  test('a node finishes more waiting transactions than one event has messages', () => {
    // The first write holds x while its decision is synced, and all reads then go on at once.
    const reads = Array.from({ length: 400 }, () => 'request n1 get x');
    const world = play({
      protocol: 'two-phase-commit',
      options: { deadlocks: 'ordering', resend_ms: 1000 },
      cluster_config: { nodes: 1 },
      disk: { sync_ms: 5 },
      duration: '500ms',
      schedule: ['request n1 put x 1', ...reads],
    });
    expect(world.violation).toBeNull();
    expect(stateAt(world, 0) as CommitState).toMatchObject({ transactions: [], locks: [] });
    expect(world.counters.sent).toBeGreaterThan(0);
  });

  test('a key may have the name of a property of every object', () => {
    const world = play({
      protocol: 'two-phase-commit',
      options: { shards: ['n2'] },
      cluster_config: { nodes: 2 },
      schedule: ['request n1 put constructor 1'],
    });
    expect((stateAt(world, 1) as CommitState).values.get('constructor')).toBe(1);
  });
});

describe('commit over Raft', () => {
  function rowAt(world: World, key: string, node = 0): unknown {
    const [replica] = Object.values((stateAt(world, node) as ReplicatedState).groups);
    return (replica as { machine: Machine }).machine.read(key);
  }

  const oneGroup = {
    protocol: 'commit-over-raft',
    options: { groups: { g1: ['n1'] } },
    cluster_config: { nodes: 2 },
    duration: '303s',
  };
  const roundTrip = ['deliver n1<-n2 Ask', 'deliver n2<-n1 Answer'];
  const reads = [
    'fire n1 inner/g1/election/',
    'request n2 txn ops=append:x:1',
    ...roundTrip,
    ...roundTrip,
  ];
  const lostAnswer = ['deliver n1<-n2 Ask', 'drop n2<-n1 Answer'];

  slow('a partition that outlasts the session does not undo a commit', () => {
    const schedule = [...reads, ...roundTrip, ...lostAnswer, 'isolate n2', 'run 302s', 'heal all'];
    const old = play({ ...oneGroup, schedule, mutants: ['txn-own-commit-undone'] });
    expect(old.violation?.invariant).toBe('transactions/votes-last');
    const world = play({ ...oneGroup, schedule });
    expect(world.violation).toBeNull();
    expect(rowAt(world, 'x')).toEqual({ value: [1], lock: null });
  });

  test('a repeated vote recognizes its own lock', () => {
    const schedule = [...reads, ...lostAnswer, 'skip 301s'];
    const attempts = (mutants: string[]) =>
      (stateAt(play({ ...oneGroup, schedule, mutants }), 1) as ReplicatedState).begun;
    expect(attempts(['txn-own-commit-undone'])).toBe(2);
    expect(attempts([])).toBe(1);
  });

  test('a late copy of a vote does not bring back an overwritten value', () => {
    const id = 'txn-late-vote-applied-again';
    witness(id);
    const scenario = scenarioOf(id);
    const schedule = [...(scenario.schedule ?? []), 'request n1 get x'];
    const rowAfterRead = (mutants: string[]) =>
      rowAt(
        play(onlyListed({ ...scenario, invariants: ['transactions/one-fate'], schedule, mutants })),
        'x',
      );
    expect(rowAfterRead([id])).toMatchObject({ value: 1, lock: null });
    expect(rowAfterRead([])).toMatchObject({ value: 0, lock: null });
  });

  test('a coordinator finds the leader behind a member that knows none', () => {
    const world = witness('txn-leader-skipped');
    expect(rowAt(world, 'x', 1)).toMatchObject({ value: 1, lock: null });
  });

  test('a group of one node may commit and unlock in one event', () => {
    const world = play({
      ...oneGroup,
      options: { groups: { g1: ['n1'], g2: ['n2'] }, placement: { x: 'g1', y: 'g2' } },
      duration: '2s',
      // One of the two coordinators has the record.
      schedule: ['n1', 'n2'].flatMap((node) => [
        `request ${node} txn ops=append:x:${node},append:y:${node}`,
        'run 800ms',
      ]),
    });
    expect(world.violation).toBeNull();
    expect(rowAt(world, 'x')).toEqual({ value: ['n1', 'n2'], lock: null });
  });

  test('every request follows the hint to the leader at once', () => {
    const schedule = ['fire n2 inner/g1/election/', 'run 50ms', 'request n3 txn ops=append:x:1'];
    const world = play({
      protocol: 'commit-over-raft',
      options: { groups: { g1: ['n1', 'n2'] }, raft: { election_timeout_ms: [5000, 6000] } },
      cluster_config: { nodes: 3 },
      network_assumptions: { latency_ms: 2 },
      schedule: [...schedule, 'run 150ms'],
      after_schedule: 'stop',
    });
    expect(rowAt(world, 'x', 1)).toEqual({ value: [1], lock: null });
  });

  test.each<object>([
    { 'eu/1': ['n1', 'n2'] },
    { '100%': ['n1', 'n2'] },
    { constructor: ['n1', 'n2'] },
    { g1: ['n1', 'n1', 'n1', 'n2'] },
  ])('the groups %j elect a leader', (groups) => {
    const schedule = ['request n2 put x 1'];
    const world = play({ ...oneGroup, options: { groups }, duration: '2s', schedule });
    expect(rowAt(world, 'x')).toEqual({ value: 1, lock: null, writer: 'n2.1.1' });
  });

  test("a transaction cannot overwrite a client's record", () => {
    const schedule = ['request n2 put transaction/c1 1'];
    const world = play({ ...oneGroup, duration: '2s', schedule });
    expect(world.violation).toBeNull();
    expect(rowAt(world, 'transaction/c1')).toBeNull();
  });
});

describe('Percolator', () => {
  test('a late retry does not roll back half of a commit', () => {
    const workload = { clients: 1, operations: 'list-append', limit: 10 };
    const world = witness('percolator-asks-wrong-primary', { duration: '10m', workload });
    const [primary] = (stateAt(world, 0) as PercolatorState).rows.get('k3')?.versions ?? [];
    expect((stateAt(world, 1) as PercolatorState).rows.get('k2')?.versions[0]).toMatchObject({
      start: primary?.start,
      commit: primary?.commit,
    });
  });

  test('a lock expires although its clock was set back', () => {
    const world = witness('percolator-lock-from-future');
    expect((stateAt(world, 0) as PercolatorState).rows.get('x')?.lock).toBeNull();
  });
});

describe('sagas', () => {
  const valueOfX = (world: World) => (stateAt(world, 0) as SagaState).values.get('x');

  /** A saga that ends with an append to y fails, once its step reaches n2. */
  const scenario = (schedule: string[], mutants: string[] = []) => ({
    protocol: 'saga',
    options: { placement: { x: 'n1', y: 'n2' } },
    cluster_config: { nodes: 2 },
    network_assumptions: { fifo: true },
    schedule: ['request n2 put y 0', 'request n1 txn ops=append:x:7', ...schedule],
    mutants,
  });
  const failing = (step: string) => `request n1 txn ops=${step},append:y:1`;

  test('two compensated writes leave no value', () => {
    expect(valueOfX(witness('saga-restores-undone-write'))).toBeNull();
  });

  test.each([
    ['an equal write stays', [failing('w:x:1'), 'request n1 put x 1'], 1],
    ['an append is not restored', [failing('append:x:1'), failing('w:x:2')], [7]],
    [
      'a restart loses nothing',
      [failing('w:x:1'), failing('w:x:2'), 'crash n1', 'restart n1'],
      [7],
    ],
  ])('a compensation follows later writes: %s', (_name, schedule, value) => {
    const old = play(scenario(schedule, ['saga-restores-undone-write']));
    expect(old.violation?.invariant).toBe('saga/values-restored');
    const world = play(scenario(schedule));
    expect(world.violation).toBeNull();
    expect(valueOfX(world)).toEqual(value);
  });

  test.each([
    ['by the same saga', [failing('w:x,append:x:1')], [7]],
    ['by another that completes', [failing('w:x'), 'request n1 txn ops=append:x:8'], [7, 8]],
    ['by another that fails later', [failing('w:x'), failing('append:x:8')], [7]],
    [
      'and a later write',
      [failing('w:x'), 'request n1 txn ops=append:x:8', failing('w:x:1')],
      [7, 8],
    ],
  ])('a write of null is compensated after an append %s', (_name, schedule, value) => {
    const old = play(scenario(schedule, ['saga-cleared-list-lost']));
    expect(old.violation?.invariant).toBe('saga/values-restored');
    const world = play(scenario(schedule));
    expect(world.violation).toBeNull();
    expect(valueOfX(world)).toEqual(value);
  });

  test('a number is restored if no append to the null that replaced it is left', () => {
    const world = play(scenario(['request n1 put x 5', failing('w:x,append:x:1')]));
    expect(valueOfX(world)).toBe(5);
  });

  test('two requests may append the same value', () => {
    const world = play(scenario(['request n1 txn ops=append:x:7,append:x:7']));
    expect(world.violation).toBeNull();
    expect(valueOfX(world)).toEqual([7, 7, 7]);
  });
});
