/** Each bug of the PBFT with heights does harm on plain Node, and attacks find such bugs. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { schedules, subject } from '../../sim/frontends/property/index.ts';
import { BUGS } from '../corpus/height-pbft/bugs.ts';
import { slow } from '../helpers/slow.ts';

const witnesses = '../corpus/height-pbft/witnesses.mjs';
// A path in a variable keeps the class, which has no types, from the compiler.
const { Cluster, WITNESSES } = await import(witnesses);

test.each(BUGS)('%s does harm, and only with its switch', async (bug) => {
  const { liar, harm, play } = WITNESSES[bug];
  expect(await new Cluster(liar, [bug]).harmOf(play)).toBe(harm);
  expect(await new Cluster(liar, []).harmOf(play)).toBe('none');
});

// A few runs in 100 find each bug.
slow.each([
  [['unverified-votes'], 200, 'consensus/voting'],
  [['proof-without-block'], 200, 'liveness/decides-after-lies'],
  [[], 30, undefined],
])('attacks on the class with the bugs %j', (bugs, numRuns, expected) => {
  const cluster = subject({
    protocol: './test/corpus/height-pbft/node.mjs',
    options: { bugs },
    cluster_config: { nodes: 4 },
    network_assumptions: { byzantine: true },
    invariants: ['consensus/voting', 'liveness/decides-after-lies'],
  });
  const property = fc.property(schedules(cluster, { strategy: 'attack' }), (run) => run.holds());
  const { counterexample } = fc.check(property, { seed: 1, numRuns, endOnFailure: true });
  expect(counterexample?.[0].violation?.invariant).toBe(expected);
});
