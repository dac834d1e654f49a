/** The `path` of a property repeats a failure that an attack from a wrong step has found. */
import * as fc from 'fast-check';
import { expect } from 'vitest';
import { schedules, subject } from '../../sim/api/property.ts';
import { RAFT_BUGS } from '../corpus/whole-class/bugs.ts';
import { withSomeSeed } from '../helpers/finds.ts';
import { slow } from '../helpers/slow.ts';

const GLUE = './test/corpus/whole-class/glue/raft.ts';
const invariants = ['liveness/every-member-decides'];
const bugs = Object.keys(RAFT_BUGS).filter((bug) => bug !== 'overlapping-changes');

interface Place {
  readonly seed: number;
  readonly path?: string;
  readonly numRuns?: number;
}

function firstFailure(parameters: Place, choice: { strategy?: string } = {}) {
  const runs = schedules(
    subject({ protocol: GLUE, cluster_config: { nodes: 3 }, invariants, options: { bugs } }),
    choice,
  );
  const property = fc.property(runs, (run) => run.holds());
  const details = fc.check(property, { endOnFailure: true, ...parameters });
  return {
    path: details.counterexamplePath ?? '',
    violation: details.counterexample?.[0].violation,
  };
}

/** A property that names its strategy makes no attacks. */
function needsAttack(place: Place): boolean {
  const { violation } = firstFailure({ ...place, numRuns: 1 }, { strategy: 'portfolio' });
  return violation === undefined;
}

slow('the path of a later value repeats what an attack has found', () => {
  const { place, message } = withSomeSeed({ meanSeeds: 15 }, (seed) => {
    const { path, violation } = firstFailure({ seed });
    // This one needs the rough shrink before the attacks, whose budget counts the cost of a class.
    const isWanted = path !== '0' && violation?.invariant === 'raft/leader-has-votes';
    if (!isWanted || !needsAttack({ seed, path })) return null;
    return { place: { seed, path }, message: violation.message };
  });
  expect(firstFailure(place).violation?.message).toBe(message);
});
