/** A short property or search follows a wrong step of Raft to its harm. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { reportingTo, schedules, subject } from 'schism/property';
import { Evidence } from '../../sim/frontends/property/evidence.ts';
import { followThrough, HarmSearch, search } from '../../sim/pipeline/index.ts';
import { mutatedRaft } from '../../protocols/raft/mutants/index.ts';
import { warningIdsIn } from '../../sim/engine/index.ts';
import type { Subject } from '../../sim/load/run/index.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const SAFETY = 'raft/election-safety';
const cluster = { cluster_config: { nodes: 3 } };
const mutants = ['vote-not-persisted'];
const reporter = reportingTo(temporaryFolder());

const asMutant = () => subject({ ...cluster, protocol: 'raft', mutants });
const asModule = () =>
  subject({ ...cluster, protocol: './raft.ts' }, { protocol: mutatedRaft(mutants) });
const asClass = (bug = 'vote-not-stored') =>
  subject({ ...cluster, protocol: './test/corpus/call-raft/node.ts', options: { bug } });

const isSafe = (raft: Subject) => fc.property(schedules(raft), (run) => run.holds(SAFETY));

const FORMS: [string, () => Subject][] = [
  ['a mutant', asMutant],
  ['a module', asModule],
  ['a class that does not name its voters', asClass],
];

slow.each(FORMS)(
  'a search of 100 runs gets from a lost vote to harm in %s',
  async (_form, open) => {
    for (const seed of ['1', '2', '3']) {
      const target = { subject: open(), seed };
      const { found } = await search(target, { runs: 100 });
      const harm = found && (await followThrough(target, found, {}));
      expect(harm?.found.violation.invariant).toBe(SAFETY);
    }
  },
);

slow.each([
  ['portfolio', /aimed the attack in 1 of 1 searches[^]*found 1 of them/],
  ['phases', /found none of them/],
])('schism mutants says whether early warnings have helped %s', async (strategy, said) => {
  const only = ['--only', ...mutants, '--seeds', '1', '--jobs', '1'];
  expect((await cli(['mutants', ...only, '--strategy', strategy])).out).toMatch(said);
});

slow.each(FORMS)(
  'a lost vote leads to two leaders in %s, and its path repeats that',
  (_form, open) => {
    for (const seed of [1, 2]) {
      const options = { seed, endOnFailure: true };
      const { failed, counterexamplePath, counterexample } = fc.check(isSafe(open()), options);
      expect(failed).toBe(true);
      const again = fc.check(isSafe(open()), { ...options, path: counterexamplePath ?? '' });
      expect(again.numRuns).toBe(1);
      expect(fc.stringify(again.counterexample)).toBe(fc.stringify(counterexample));
    }
  },
);

slow('the shrunk harm is told with its wrong step (seed 1)', () => {
  expect(() => fc.assert(isSafe(asModule()), { seed: 1, reporter })).toThrow(
    /both elected leader[^]*first wrong step \(raft\/leader-has-votes\)/,
  );
});

slow.each([
  ['old-vote-counts', ['raft-votes-missing']],
  ['commits-old-term', ['raft-old-term-committed']],
  ['none', []],
])('a class with the bug %s has the warnings %j (seed 1)', (bug, expected) => {
  const runs = fc.sample(schedules(asClass(bug), { strategy: 'phases' }), { seed: 1, numRuns: 25 });
  const warnings = new Set(runs.flatMap(({ world }) => warningIdsIn(world)));
  expect([...warnings].filter((id) => /missing|old-term/.test(id))).toEqual(expected);
});

test('a seed that has led to harm does so again after the budget is spent', () => {
  const cause = asMutant();
  const failing = { violation: {}, caught: () => null };
  const harms = new HarmSearch(cause, { strategyOf: () => null, play: () => failing } as never);
  const evidence = new Evidence({ subject: cause, requireAllRuns: false });
  const ended = { violation: null };
  const isFollowed = (runSeed: number) =>
    harms.after({ ended, warnings: [], runSeed } as never, evidence).next().done !== true;
  const first = Array.from({ length: 20 }, (_, runSeed) => isFollowed(runSeed));
  expect([first[0], first[19]]).toEqual([true, false]);
  expect([isFollowed(0), isFollowed(19)]).toEqual([true, false]);
});
