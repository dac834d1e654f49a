/** What a pass of a class says about changes of leader, and about its packages. */
import { expect, test } from 'vitest';
import { withObservation, type DecisionsSoFar } from '../../sim/engine/nodes/decisions-so-far.ts';
import { fewDecisionsGaps } from '../../sim/evidence/class-activity.ts';
import { slowPackageWarnings } from '../../sim/evidence/slow-packages.ts';
import { preventsPass } from '../../sim/reasons/index.ts';
import { scenarioSchema } from '../../sim/scenario/index.ts';

const BYZANTINE = 3;
const leads = (node: number, epoch: number) => ({ node, epoch, leads: true, decided: 0 });
const decides = (node: number, epoch: number) => ({ node, epoch, leads: false, decided: 1 });

test.each([
  ['a successor decides', [leads(0, 0), leads(1, 1), decides(2, 1)], true],
  ['the class shows no epoch', [leads(0, 0), leads(1, 0), decides(1, 0)], true],
  ['the first leader was Byzantine', [leads(BYZANTINE, 0), leads(1, 1), decides(1, 1)], true],
  ['one node leads again', [leads(0, 1), leads(0, 2), decides(0, 2)], false],
  ['a replica has left the view alone', [leads(0, 0), leads(1, 1), decides(2, 0)], false],
  ['views begin again at each height', [leads(0, 0), leads(1, 1), decides(1, 0)], true],
  ['a node only catches up', [leads(0, 0), decides(0, 0), leads(1, 1), decides(1, 1)], false],
  ['only a Byzantine node decides', [leads(0, 0), leads(1, 1), decides(BYZANTINE, 1)], false],
])('whether a decision follows a change of leader if %s', (_name, steps, counts) => {
  let soFar: DecisionsSoFar = { most: 0 };
  for (const step of steps)
    soFar = withObservation(soFar, step.node, step, step.node !== BYZANTINE);
  expect(soFar.hasDecidedUnderSuccessor === true).toBe(counts);
});

test('few decisions after a change of leader are a gap', () => {
  const scenario = scenarioSchema.parse({ protocol: './own.mjs', cluster_config: { nodes: 3 } });
  const leaderless = { searched: 200, 'class-decided': 200 };
  const tally = { ...leaderless, 'class-led': 200, 'class-decided-after-change': 1 };
  const gaps = fewDecisionsGaps(scenario, tally);
  expect(gaps.map((gap) => preventsPass(gap, true))).toEqual([true]);
  expect(fewDecisionsGaps(scenario, { ...tally, 'class-decided-after-change': 20 })).toEqual([]);
  expect(fewDecisionsGaps(scenario, { ...tally, lied: 150 })).toEqual([]);
  expect(fewDecisionsGaps(scenario, leaderless)).toEqual([]);
});

test('the advice on packages keeps the shared ones, omits small ones, and is no gap', () => {
  const tally = {
    'class-events': 10_000,
    'package-shared zod': 100,
    'package-evaluated lodash': 500e6,
    'package-evaluated my-raft': 40e6,
  };
  const [advice] = slowPackageWarnings(tally);
  expect(advice?.message).toContain('export const sharedPackages = ["zod","lodash"]');
  expect(advice && preventsPass(advice, true)).toBe(false);
  expect(slowPackageWarnings({ ...tally, 'class-events': 100_000 })).toEqual([]);
});
