/** Worlds in which the draw has found a false accusation, or a promise that was not true. */
import { assert, expect, test } from 'vitest';
import { catalogue } from '../../sim/load/registry/index.ts';
import { promisesOf, untoleratedFaults, USUAL_FACTS } from '../../sim/scenario/index.ts';
import { runScenario } from '../../sim/trace/index.ts';
import type { Keys } from './mostly.ts';
import { opened } from './worlds.ts';

/** The run with seed 1. */
function ended(keys: Keys) {
  const world = opened({ cluster_config: { nodes: 3 }, ...keys }, 'search');
  assert(world);
  return runScenario(world.subject.prepare('1')).world;
}

function entryOf(name: string) {
  const entry = catalogue.protocols.get(name);
  assert(entry);
  return entry;
}

test('a client accepts the empty answer of a service to its compare-and-swap', () => {
  const workload = { clients: 1, operations: { kind: 'register', reads: 0, cas: 1 }, limit: 3 };
  expect(ended({ protocol: 'overload', workload, duration: '1s' }).violation).toBeNull();
});

test.each(['raft', 'multi-paxos'])('%s is untested if a schedule leaves no quorum', (protocol) => {
  const after = (...nodes: string[]) =>
    ended({ protocol, schedule: ['run 550ms', ...nodes.map((node) => ({ isolate: [node] }))] });
  const [split, whole] = [after('n1', 'n2'), after('n1')];
  expect(split.violation).toBeNull();
  expect(split.unjudged).toContain(`${protocol}/liveness`);
  expect(whole.violation).toBeNull();
  expect(whole.unjudged).not.toContain(`${protocol}/liveness`);
});

test.each([
  [{ loss: 1 }, true],
  [{ disk: { nodes: ['n1', 'n2'], problem: 'full' } }, true],
  [{ loss: 0.01 }, false],
])('after the step %j, it is %s that Raft is excused', (step, isExcused) => {
  const { violation, unjudged } = ended({ protocol: 'raft', schedule: [step], duration: '5s' });
  expect(violation).toBeNull();
  expect(unjudged.includes('raft/liveness')).toBe(isExcused);
});

test('a schedule without a quorum still shows the stall that it expects', () => {
  const schedule = ['run 550ms', { isolate: ['n1'] }, { isolate: ['n2'] }];
  const stalls = { protocol: 'raft', schedule, expect: { 'raft/liveness': 'violates' } };
  expect(ended(stalls).violation?.invariant).toBe('raft/liveness');
});

test('only a heal of the scenario itself replaces a node that its timeline destroys', () => {
  const destroy = { at: '100ms', destroy: ['n3'] };
  const random_faults = { kinds: ['partitions'], until: '1s' };
  const statusAfter = (...faults: object[]) =>
    ended({ protocol: 'raft', faults, random_faults, duration: '2s' }).nodes[2]?.status;
  expect(statusAfter(destroy)).toBe('down');
  expect(statusAfter(destroy, { at: '150ms', heal: 'all' })).toBe('up');
});

test('a saga promises to take each step once only with deduplication', () => {
  const promised = (deduplicate: boolean) =>
    promisesOf(entryOf('saga'), {}, { ...USUAL_FACTS, deduplicate }).invariants;
  expect(promised(true)).toContain('saga/steps-once');
  expect(promised(false)).not.toContain('saga/steps-once');
});

test('a protocol tolerates a torn write if it stores its fields in one record', () => {
  const tolerant = [...catalogue.protocols.values()].filter(
    (entry) => !untoleratedFaults(entry, {}, USUAL_FACTS).includes('torn-write'),
  );
  expect(tolerant.map(({ name }) => name)).toEqual(['raft', 'overload']);
});
