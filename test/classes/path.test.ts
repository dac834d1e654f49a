/** The `path` of a property repeats a failure that an attack from a wrong step has found. */
import * as fc from 'fast-check';
import { expect } from 'vitest';
import { schedules, subject } from '../../sim/api/property.ts';
import { RAFT_BUGS } from '../corpus/whole-class/bugs.ts';
import { slow } from '../helpers/slow.ts';

const GLUE = './test/corpus/whole-class/glue/raft.ts';
const invariants = ['liveness/every-member-decides'];
const bugs = Object.keys(RAFT_BUGS).filter((bug) => bug !== 'overlapping-changes');

function firstFailure(parameters: { seed: number; path?: string }, ignored?: string) {
  const runs = schedules(
    subject({ protocol: GLUE, cluster_config: { nodes: 3 }, invariants, options: { bugs } }),
  );
  const property = fc.property(runs, (run) => run.holds() || run.violation?.invariant === ignored);
  const details = fc.check(property, { endOnFailure: true, ...parameters });
  return {
    path: details.counterexamplePath ?? '',
    violation: details.counterexample?.[0].violation,
  };
}

slow.each([
  // This one needs the rough shrink before the attacks, whose budget counts the cost of a class.
  [1, '0', 'raft/leader-has-votes'],
  [7, '2', 'raft/leader-completeness'],
])('with seed %i, the path %s repeats %s', (seed, expected, invariant) => {
  // A run of reigns may violate this one at an earlier value, without an attack.
  const { path, violation } = firstFailure({ seed }, 'raft/commit-on-majority');
  expect([path, violation?.invariant]).toEqual([expected, invariant]);
  expect(firstFailure({ seed, path }).violation?.message).toBe(violation?.message);
});
