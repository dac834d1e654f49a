/** What a test says about its real time. The times are given, not measured. */
import { expect, test } from 'vitest';
import { cutOf } from '../../sim/pipeline/find/budget.ts';
import { Pace } from '../../sim/pipeline/find/pace.ts';
import { SearchTotals } from '../../sim/pipeline/index.ts';

const budget = { runs: 40, work: Infinity };

function warningsAt(times: readonly number[]): (string | null)[] {
  const pace = new Pace(budget, { kind: 'timeout', ms: 30_000, searchMs: 25_000 });
  return times.map((spentMs, run) => pace.warningAfter(run + 1, spentMs));
}

test('runs that cannot fit the timeout get one warning, after the third', () => {
  const warning: unknown = expect.stringMatching(/12 of 40 runs.*`duration`.*190_000/);
  expect(warningsAt([2000, 4000, 6000, 8000])).toEqual([null, null, warning, null]);
});

test('a slow first run gets no warning', () => {
  expect(warningsAt([9000, 9500, 9700])).toEqual([null, null, null]);
});

test.each([
  ['before the search', -50_000, 2000, 0],
  ['in the first run', 10_000, 62_000, 60_000],
])('advice on --time counts a start of a minute once: %s', (_, searchMs, spentMs, startMs) => {
  const totals = Object.assign(new SearchTotals(), { runs: 1, work: 1 });
  const cut = cutOf(totals, budget, { kind: 'flag', ms: 10_000, searchMs }, spentMs, startMs);
  expect(cut?.message).toContain('--time 220s');
});
