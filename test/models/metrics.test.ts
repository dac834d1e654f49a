/** The arithmetic behind the figures of a run, against the definitions. */
import { expect, test } from 'vitest';
import {
  distributionOf,
  percentile,
  pooled,
  quantile,
} from '../../sim/trace/metrics/distribution.ts';
import { Elections, type Standing } from '../../sim/trace/metrics/elections.ts';
import { estimateText, Mean } from '../../sim/trace/metrics/estimate.ts';
import { Histogram } from '../../sim/trace/metrics/histogram.ts';
import { exposition } from '../../sim/trace/metrics/prometheus.ts';
import { serviceIn, totalService } from '../../sim/trace/metrics/service.ts';
import { property, range } from './property.ts';

const sumOf = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0);

property(
  'a percentile is the least value with that share at or below it',
  { runs: 100, steps: 12 },
  (trial) => {
    const values = range(1, trial.steps).map(() => trial.below(15));
    const ascending = values.toSorted((a, b) => a - b);
    const cut = trial.below(values.length);
    const distribution = pooled([values.slice(0, cut), values.slice(cut)].map(distributionOf));
    for (const share of [0, 0.25, 0.5, 0.99, 1]) {
      const least = ascending.find(
        (value) => values.filter((one) => one <= value).length >= share * values.length,
      );
      expect([percentile(ascending, share), quantile(distribution, share)]).toEqual([least, least]);
    }
  },
);

property(
  'a bucket counts the values up to and including its bound',
  { runs: 50, steps: 12 },
  (trial) => {
    const values = range(1, trial.steps).map(() => trial.below(7));
    const histogram = new Histogram([0, 2, 5]);
    for (const value of values) histogram.observe(value);
    const buckets = [0, 2, 5, Infinity].map(
      (bound) => values.filter((value) => value <= bound).length,
    );
    expect(histogram.samples({}).map(({ value }) => value)).toEqual([
      ...buckets,
      sumOf(values),
      values.length,
    ]);
  },
);

property(
  'a period has the confirmations up to its end, and its longest gap',
  { runs: 100, steps: 10 },
  (trial) => {
    const ends = [20, 21, 27, 40];
    const periods = ends.slice(1).map((toUs, i) => ({ fromUs: ends[i] ?? NaN, toUs }));
    const times = range(1, trial.steps)
      .map(() => trial.between(21, 40))
      .toSorted((a, b) => a - b);
    const expected = periods.map(({ fromUs, toUs }) => {
      const gapAfter = (start: number) =>
        Math.min(toUs, ...times.filter((at) => at > start)) - start;
      const confirmed = times.filter((at) => at > fromUs && at <= toUs).length;
      return {
        fromUs,
        toUs,
        durationUs: toUs - fromUs,
        confirmed,
        longestGapUs: Math.max(...range(fromUs, toUs).map(gapAfter)),
      };
    });
    expect(serviceIn(periods, times)).toEqual(expected);
    const longestGapUs = Math.max(...expected.map((period) => period.longestGapUs));
    expect(totalService(expected)).toEqual({
      durationUs: 20,
      confirmed: times.length,
      longestGapUs,
    });
  },
);

/** The second number is the 97.5th percentile of Student's distribution, from its tables. */
test.each([
  [2, 12.706],
  [3, 4.303],
  [4, 3.182],
  [5, 2.776],
  [6, 2.571],
  [7, 2.447],
  [11, 2.228],
  [31, 2.042],
])('the mean of %i evenly spread runs has an interval of %f standard errors', (runs, factor) => {
  const values = range(1, runs).map((i) => 1000 + 3 * i);
  const mean = new Mean();
  for (const value of [null, ...values]) mean.add(value);
  const value = sumOf(values) / runs;
  const error = Math.sqrt(sumOf(values.map((one) => (one - value) ** 2)) / (runs - 1) / runs);
  const { low, high, ...rest } = mean.estimate() ?? {};
  expect(rest).toEqual({ value, runs });
  expect((value - Number(low)) / error).toBeCloseTo(factor, 2);
  expect((Number(high) - value) / error).toBeCloseTo(factor, 2);
});

test.each([
  [89.2, 87.1, 91.3, '89 ±2'],
  [89.24, 87.9, 90.5, '89.2 ±1.3'],
  [52, 48, 310, '52 (48–310)'],
  [5, 5, 5, '5 ±0'],
  [0.012_34, null, null, '0.0123'],
  [1234.5, null, null, '1235'],
])('%f between %s and %s is written as %s', (value, low, high, text) => {
  expect(estimateText({ value, low, high, runs: 9 })).toBe(text);
});

/** Step i happens at time 10 i. `2 stands 3` means that node 2 is a candidate in epoch 3. */
test.each([
  [
    '0 stands 1, 1 stands 1, 0 stands 2, 0 stands 2, 0 stands 3, 0 wins 3, 1 stands 4',
    [1, 1, 1],
    '',
  ],
  ['0 stands 1, 1 wins 2', [1, 1, 0], ''],
  ['0 wins 1, gone, gone, 1 wins 2, alone, leading', [2, 0, 0], '10-30 40-50'],
  ['0 wins 2, gone, 1 wins 1, 1 wins 3', [3, 0, 0], '10-30'],
  ['0 wins 1, alone, decides, leading', [1, 0, 0], ''],
  ['0 wins 1, alone, decides, gone, leading', [1, 0, 0], '30-40'],
  ['0 wins 1, gone, alone, decides, leading', [1, 0, 0], '10-40'],
])(
  '"%s" has %j successes, timeouts and split votes, and the failovers "%s"',
  (steps, counts, failovers) => {
    const elections = new Elections();
    for (const [i, step] of steps.split(', ').entries()) {
      const [node, verb, epoch] = step.split(' ');
      if (verb === 'stands') elections.onCandidate(Number(node), Number(epoch));
      else if (verb === 'wins') elections.onElected(Number(node), Number(epoch), 10 * i);
      else if (step === 'decides') elections.onDecision();
      else elections.onStanding(step as Standing, 10 * i);
    }
    expect(
      (['success', 'timeout', 'split_vote'] as const).map((result) => elections.count(result)),
    ).toEqual(counts);
    expect(elections.failovers.map(({ fromUs, toUs }) => `${fromUs}-${toUs}`).join(' ')).toBe(
      failovers,
    );
  },
);

test("labels and numbers are written in Prometheus's text format", () => {
  const samples = [0.1 + 0.2, Infinity, NaN].map((value) => ({
    labels: { a: '\\"\n', b: '' },
    value,
  }));
  const lines = ['0.3', '+Inf', 'NaN'].map((value) => String.raw`lag{a="\\\"\n",b=""} ${value}`);
  expect(exposition([{ name: 'lag', type: 'gauge', help: 'How far.', samples }])).toBe(
    ['# HELP lag How far.', '# TYPE lag gauge', ...lines, ''].join('\n'),
  );
});
