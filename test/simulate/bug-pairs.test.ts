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
import { slow } from '../helpers/slow.ts';

const named = (name: string) => pairs.find((pair) => pair.name === name) as Pair;

test('there are at least 25 pairs with distinct names, five of them for the stress test', () => {
  const names = pairs.map(({ name }) => name);
  expect(new Set(names).size).toBe(names.length);
  expect(names.length).toBeGreaterThanOrEqual(25);
  expect(names.filter((name) => STRESSED.includes(name))).toHaveLength(5);
});

/** The violation of each seed's run. Nothing is shrunk. */
async function* violations(name: string, version: Version, seeds: readonly number[]) {
  const pair = named(name);
  const subject = await openPrograms(testOf(pair, version), resolve('test/bench/bugs/pair.ts'));
  for (const seed of seeds) {
    const target = { subject, seed: String(seed), hasConsecutiveSeeds: true };
    const { found } = await search(target, { runs: 1 });
    if (found !== null) yield { seed, message: found.violation.message };
  }
}

const SEEDS = Array.from({ length: 2000 }, (_, i) => i + 1);
const seedsOf = (shape: string) =>
  SEEDS.filter((seed) => ['default', ...Object.values(shapeOf(String(seed)))].includes(shape));

// Each limit allows several finds, so other random draws would meet it too. Rates are measured
// by `npm run bench -- bugs`.
slow.each([
  ['default', 'bad-shutdown', 12, 'acknowledged records are stored'],
  ['default', 'reply-after-timeout', 30, 'a reply belongs to its request'],
  ['default', 'cron-twice', 60, 'each minute is billed once'],
  ['default', 'no-failover', 120, 'the app is served'],
  ['default', 'registered-once', 15, 'the service is listed'],
  ['default', 'outbox-by-id', 15, 'no row is left behind'],
  ['outage', 'retry-budget', 6, 'the worker polls'],
  ['repeats', 'leak-per-reconnect', 6, 'the pool has a free slot'],
  ['held', 'lease-without-fencing', 60, 'no increment is lost'],
  ['cut', 'torn-log-tail', 60, 'acknowledged records are stored'],
  ['recovery', 'list-then-watch', 60, 'no change is missed'],
  ['flapping', 'replica-lag', 60, 'the app reads its writes'],
])('%s runs find %s within %i, and its fix passes', async (shape, name, runs, rule) => {
  const seeds = seedsOf(shape);
  let found = -1;
  for await (const { seed, message } of violations(name, 'buggy', seeds.slice(0, runs))) {
    if (!message.includes(rule)) continue;
    found = seed;
    break;
  }
  expect(seeds).toContain(found);
  const tried = seeds.filter((seed) => seed <= found);
  const wrong = await violations(name, 'fixed', [
    ...tried,
    ...SEEDS.slice(0, amount(0, 200)),
  ]).next();
  expect(wrong.value).toBeUndefined();
});

slow('the benchmark reads its figures from the error of simulate', async () => {
  // The number of runs is the limit, so the result does not depend on the machine.
  const [pair, options] = [named('bad-shutdown'), { seed: 1, runs: 40, time: '100s' }];
  const buggy = await searchPair(pair, 'buggy', options);
  expect(buggy.error).toContain('acknowledged records are stored');
  expect(buggy.found?.faults).toBeGreaterThan(0);
  const fixed = await searchPair(pair, 'fixed', { ...options, runs: 4 });
  expect(fixed).toEqual({ found: null, error: null });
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
