/** The pairs of the bug benchmark are sound, and its figures are computed as stated. */
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { search } from '../../sim/pipeline/index.ts';
import { shapeOf } from '../../sim/search/index.ts';
import { openPrograms } from '../../sim/frontends/simulate/simulated.ts';
import { searchPair, speedupOnHardest, summarize } from '../bench/bugs/measure.ts';
import { testOf, type Pair, type Version } from '../bench/bugs/pair.ts';
import { pairs } from '../bench/bugs/pairs.ts';
import { STRESSED } from '../bench/bugs/stress.ts';
import { amount } from '../helpers/amount.ts';

const named = (name: string) => pairs.find((pair) => pair.name === name) as Pair;

test('there are at least 25 pairs with distinct names, five of them for the stress test', () => {
  const names = pairs.map(({ name }) => name);
  expect(new Set(names).size).toBe(names.length);
  expect(names.length).toBeGreaterThanOrEqual(25);
  expect(names.filter((name) => STRESSED.includes(name))).toHaveLength(5);
});

test.each([
  ['bad-shutdown', 'acknowledged records are stored'],
  ['reply-after-timeout', 'a reply belongs to its request'],
  ['cron-twice', 'each minute is billed once'],
])('%s is found with seed 1000000, and its fix passes', async (name, rule) => {
  // The number of runs is the limit, so the result does not depend on the machine.
  const options = { seed: 1_000_000, runs: 40, time: '100s' };
  const buggy = await searchPair(named(name), 'buggy', options);
  expect(buggy.error).toContain(rule);
  expect(buggy.found?.faults).toBeGreaterThan(0);
  const fixed = await searchPair(named(name), 'fixed', { ...options, runs: amount(15, 40) });
  expect(fixed).toEqual({ found: null, error: null });
});

const outages = [
  ['no-failover', 'the app is served', 1],
  ['registered-once', 'the service is listed', 1],
  ['outbox-by-id', 'no row is left behind', 1],
  ['retry-budget', 'the worker polls', 5],
  ['leak-per-reconnect', 'the pool has a free slot', 8],
] as const;

// These failures are slow to shrink, so the quick suite has only the first.
test.each(outages.slice(0, amount(1, 5)))(
  'the default search finds %s, and its fix passes',
  async (name, rule, seed) => {
    const options = { seed, runs: amount(4, 200), time: '100s' };
    expect((await searchPair(named(name), 'buggy', options)).error).toContain(rule);
    const fixed = await searchPair(named(name), 'fixed', options);
    expect(fixed).toEqual({ found: null, error: null });
  },
);

test.each([
  ['held', 'lease-without-fencing', 'no increment is lost', 7],
  ['cut', 'torn-log-tail', 'acknowledged records are stored', 68],
  ['recovery', 'list-then-watch', 'no change is missed', 33],
  ['flapping', 'replica-lag', 'the app reads its writes', 27],
])('one %s run finds %s, and its fix passes', async (pace, name, rule, seed) => {
  expect(shapeOf(String(seed))).toEqual({ pace });
  const violationIn = async (version: Version) => {
    const caller = resolve('test/bench/bugs/pair.ts');
    const opened = await openPrograms(testOf(named(name), version), caller);
    const subject = { ...opened, hasDefaultDuration: true };
    const target = { subject, seed: String(seed), hasConsecutiveSeeds: true };
    return (await search(target, { runs: 1 })).found?.violation.message;
  };
  expect(await violationIn('buggy')).toContain(rule);
  expect(await violationIn('fixed')).toBeUndefined();
});

test('a miss counts as the whole budget', () => {
  const some = summarize([1, null], 4);
  expect(some).toEqual({ found: 1, seconds: 2.5, isLowerBound: true });
  const most = summarize([1, 2, null], 4);
  expect(most).toMatchObject({ seconds: 2, isLowerBound: false });
});

test('the hardest quarter is the one on which the baseline is slowest', () => {
  const all = [100, 8000, 2000, 300, 400].map((cpuMs, i) => ({
    pair: pairs[i] as Pair,
    search: summarize([1], 10),
    uniform: summarize([cpuMs / 1000], 10),
  }));
  const { names, factor } = speedupOnHardest(all);
  expect(names).toEqual([pairs[1]?.name, pairs[2]?.name]);
  expect(factor).toBeCloseTo(4);
});
