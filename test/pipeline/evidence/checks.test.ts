/** The tally of checks, and the gaps of those that are off, undecided or blind. The seed is 1. */
import { expect, test } from 'vitest';
import { findDisagreement } from '../../../invariants/history/eventual/final-reads.ts';
import { undecidedFacts } from '../../../invariants/history/index.ts';
import { NotSimulatedError, runFact, tallyOf, type Tally } from '../../../sim/engine/index.ts';
import { coveredBy, warningsOf, type Covered } from '../../../sim/evidence/index.ts';
import { subject } from '../../../sim/load/run/index.ts';
import { begin } from '../../../sim/play/begin.ts';
import { unlessLimited } from '../../../sim/search/strategies/added-time.ts';
import type { Playing, Repeater, Run } from '../../../sim/search/strategies/player.ts';
import { classProject } from '../../classes/project.ts';
import { temporaryFolder } from '../../cli/harness.ts';
import { slow } from '../../helpers/slow.ts';
import { APP, RAFT, run, verdictOf, type Example } from '../../reasons/example.ts';
import { causalStore, slipping } from '../../reasons/examples/checks.ts';
import { cellOf, gapsOf } from '../table/results.ts';

const root = temporaryFolder();
const project = classProject();
const STRICT = { strict: true };
const raft = subject({ ...RAFT, name: 'a Raft' });

async function cell(example: Example): Promise<string> {
  const verdict = await verdictOf(example, root);
  return cellOf({ outcome: verdict.outcome, verdict });
}

const RULES = `export default () => {
    const decisions = [];
    setTimeout(() => decisions.push('x'), 10);
    return { receive() {}, observe: () => ({ decisions }) };
  };
  export const invariants = { a: () => true, b: () => true };`;

test('each check has one ending in each run', async () => {
  const fields = { invariants: ['consensus/agreement'], skip: ['nodes/a'] };
  const { text } = await project.search(RULES, fields, ['-n6', '--json']);
  const { checks = {} }: Covered = JSON.parse(/^\{.*/m.exec(text)?.[0] ?? '').covered;
  const { held = 0, nothingToCheck = 0 } = checks['consensus/agreement'] ?? {};
  expect([held > 0, held + nothingToCheck]).toEqual([true, 6]);
  expect([checks['nodes/a'], checks['nodes/b']]).toEqual([{ off: 6 }, { held: 6 }]);
});

test('the facts of an earlier journal add up with those of today', () => {
  const invariant = 'a/b';
  const unjudged = { invariant, outcome: 'nothing-to-check', isUnjudged: true } as const;
  const dropped = { invariant, outcome: 'dropped', cause: 'added-time' } as const;
  const earlier = ['runs', 'open a/b', 'ended-early a/b', 'voting-rule-broken'];
  const today = [unjudged, dropped].map((one) => runFact('check-outcome', one));
  const tally = tallyOf([...earlier, 'runs', ...today]);
  expect(coveredBy(tally).untested).toEqual([invariant]);
  expect(warningsOf(raft.scenario, tally).map(({ code, data }) => [code, data['runs']])).toEqual([
    ['check-ended-early', 2],
  ]);
});

test('a checker that gives up once in many runs is told', () => {
  const note = { invariant: 'history/sequential', outcome: 'gave-up', cause: 'a limit' } as const;
  const tally: Tally = { runs: 1000, [runFact('check-outcome', note)]: 1 };
  const [gap] = warningsOf(raft.scenario, tally);
  expect(gap?.message).toMatch(/^history\/sequential could not decide 1 of 1,000 .*: a limit\./);
});

test('a limit in added time is noted in every repetition of the run that counts', () => {
  const runOf = (): Run => {
    const again = function* (): Playing {
      yield;
      return runOf();
    };
    return { world: begin(raft, '1').world, again } as Run;
  };
  const limited = function* (): Playing {
    yield;
    throw new NotSimulatedError('too many timers');
  };
  const resultOf = (playing: Playing): Run => {
    for (;;) {
      const { done, value } = playing.next();
      if (done) return value;
    }
  };
  const kept = resultOf(unlessLimited({} as Repeater, limited(), runOf()));
  const later = resultOf(unlessLimited({} as Repeater, runOf().again(), kept));
  const note = { outcome: 'abandoned', phase: 'long-run', cause: 'too many timers' };
  for (const { world } of [kept, later, resultOf(later.again())]) {
    expect(world.outcomes).toMatchObject([note]);
  }
});

slow.each([
  // A third of these runs are undecided. A pass needs at most half, and a few runs may exceed that.
  [0.01, false, 'passed checker-gave-up', 100],
  [0.02, true, 'inconclusive checker-gave-up', 16],
  [0, true, 'passed', 16],
])('a causal store with %d deletes under strict %s: %s', async (deletes, strict, told, runs) => {
  expect(await cell(causalStore(deletes, { strict }, runs))).toBe(told);
});

slow('a history of programs that `causal` cannot decide is told with its reason', async () => {
  const app = `const { operation } = require('schism/observe');
    (async () => {
      for (const value of [1, 1]) await operation({ type: 'write', key: 'x', value }, () => null);
      await operation({ type: 'read', key: 'x' }, () => 1);
    })();`;
  const example = run({ ...APP, consistency_requirement: 'causal' }, { 'app.cjs': app });
  const gap = gapsOf(await verdictOf(example, root)).find(({ code }) => code === 'checker-gave-up');
  expect(gap?.data).toMatchObject({
    invariant: 'programs/causal',
    why: expect.stringContaining('written twice'),
  });
});

test('too few final reads are no checker that gives up', () => {
  const read = { client: 'c1', input: { type: 'read', key: 'x' }, output: 1 };
  const why = findDisagreement([{ ...read, outcome: 'ok', invokedAt: 1, completedAt: 2 }], 0);
  const invariant = 'history/eventual';
  expect(undecidedFacts(invariant, why as string)).toEqual([
    runFact('check-outcome', { invariant, outcome: 'lacks', cause: 'final-reads' }),
  ]);
});

slow.each([
  ['none', 'passed'],
  ['late', 'passed'],
  ['has no effect', 'passed'],
  ['refuses some', 'passed'],
  ['undefined', 'inconclusive field-always-undefined'],
  ['alike', 'inconclusive decisions-all-alike'],
  ['null', 'inconclusive vote-for-null'],
  ['asserts', 'inconclusive command-always-threw'],
  ['overflows', 'failed protocol/handlers-do-not-throw'],
])('a class whose slip is "%s": %s', async (slip, expected) => {
  expect(await cell(slipping(slip, STRICT))).toBe(expected);
});
