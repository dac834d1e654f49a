/** Right replicas are not accused, and wrong answers do not pass. */
import { expect, test } from 'vitest';
import { typeNames } from '../../protocols/conflict-resolution/types/index.ts';
import { run } from '../small-protocols/run.ts';

const CAUSAL = 'conflict-resolution/causal';
const CONCURRENT = 'conflict-resolution/concurrent-updates';
const of = (more: object) =>
  run({ protocol: 'conflict-resolution', cluster_config: { nodes: 3 }, ...more });

test.each([{}, { sessions: 'causal' }])('a sequence with %j is read as a text', async (options) => {
  const { code, untested } = await of({
    options: { type: 'sequence', settle_ms: 400, ...options },
    workload: { clients: 2, operations: 'append', final_reads: { from: '200ms', spread: '400ms' } },
    duration: '800ms',
  });
  expect(code).toBe(0);
  expect(untested).not.toContain('history/eventual');
});

test('a counter that goes back is not causal, unless the client stays', async () => {
  const scenario = {
    consistency_requirement: 'causal',
    workload: { clients: 1, updates: 1, operations: { kind: 'counter', reads: 0 } },
    duration: '300ms',
    faults: [{ at: '0s', partition: [['n1'], ['n2'], ['n3']] }],
  };
  expect((await of({ ...scenario, options: { type: 'g-counter' } })).violated).toBe(CAUSAL);
  const staying = await of({ ...scenario, options: { type: 'g-counter', sessions: 'causal' } });
  expect(staying.code).toBe(0);
});

test('an update that a crash has undone leaves no causes behind', async () => {
  const { violated } = await of({
    invariants: [CAUSAL],
    disk: { sync_ms: 20 },
    duration: '500ms',
    schedule: [
      'request n1 put y 1',
      'request n1 put x 1',
      'crash n1',
      'restart n1',
      'request n1 put x 2',
    ],
  });
  expect(violated).toBeNull();
});

test.each(typeNames)('a merge of %s that keeps one side loses an update', async (type) => {
  const verb = type.endsWith('counter') ? 'add' : 'put';
  const scenario = {
    cluster_config: { nodes: 2 },
    options: { type },
    invariants: [CONCURRENT],
    skip: ['conflict-resolution/strong-convergence'],
    disk: { sync_ms: 0 },
    workload: { clients: 2, operations: verb === 'add' ? 'counter' : 'register' },
    duration: '300ms',
  };
  const right = await of(scenario);
  expect(right.violated).toBeNull();
  expect(right.untested).not.toContain(CONCURRENT);
  expect((await of({ ...scenario, mutants: ['crdt-merge-noncommutative'] })).violated).toBe(
    CONCURRENT,
  );
});

test('an invariant of another type is untested, but no gap unless it is named', async () => {
  const invariants = ['conflict-resolution/unseen-stays'];
  const scenario = { workload: { clients: 2 }, duration: '300ms' };
  const plain = await of(scenario);
  expect(plain.untested).toContain(invariants[0]);
  expect(plain.warnings).not.toContain('holds-vacuously');
  expect(plain.code).toBe(0);
  expect((await of({ ...scenario, invariants })).code).toBe(3);
});

test("a scenario's own requests to two replicas are no causal session", async () => {
  const schedule = ['request n1 put x 1', 'request n2 put x 2'];
  const scenario = { invariants: [CAUSAL], schedule, duration: '100ms' };
  expect((await of({ ...scenario, options: { sessions: 'causal' } })).violated).toBeNull();
  expect((await of(scenario)).violated).toBe(CAUSAL);
});
