/** fast-check catches a mutant of each protocol that passes in consensus.test.ts. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { schedules } from '../../sim/frontends/property/index.ts';
import { catalogue, mutantScenario } from '../../sim/load/registry/index.ts';
import { subject } from '../../sim/load/run/index.ts';

test.each([
  ['raft', 'quorum-half'],
  ['multi-paxos', 'paxos-p1-ignores-accepted'],
  ['pbft', 'pbft-quorum-2f'],
])('%s violates an invariant with the mutant %s (seed 1)', (protocol, id) => {
  const entry = catalogue.protocols.get(protocol);
  const mutant = entry?.mutants.find((one) => one.id === id);
  if (entry === undefined || mutant === undefined) throw new Error(`no mutant ${id}`);
  const wrong = subject(mutantScenario(mutant, entry));
  // A run may first violate an invariant that the mutant does not list.
  const isSafe = fc.property(
    schedules(wrong),
    (run) => run.holds() || !mutant.violates.includes(run.violation?.invariant ?? ''),
  );
  const found = fc.check(isSafe, { seed: 1, numRuns: 5000, endOnFailure: true });
  expect(mutant.violates).toContain(found.counterexample?.[0].violation?.invariant);
});
