/** A warning of a later release never lets a strict property pass. */
import * as fc from 'fast-check';
import { plugin, schedules, subject } from 'schism/property';
import { expect, test } from 'vitest';

test('a check that the predicate asks for must be tested (seed 1)', () => {
  const id = 'history/linearizable';
  const raft = subject({
    protocol: 'raft',
    cluster_config: { nodes: 3 },
    invariants: [id],
    expect: 'standstill',
  });
  const property = fc.property(schedules(raft, { batch: 1 }), (run) => run.holds(id));
  const options = { seed: 1, numRuns: 1, plugins: [plugin({ strict: true })] };
  expect(() => fc.assert(property, options)).toThrow('which the property asks for');
});
