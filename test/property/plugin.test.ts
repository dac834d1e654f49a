/** The plugin judges exactly the runs of its own call of `fc.assert`. */
import * as fc from 'fast-check';
import {
  plugin,
  reporter,
  reportingTo,
  scenarios,
  schedules,
  subject,
  type Schedule,
} from 'schism/property';
import { expect, test } from 'vitest';
import { drawnRunSeeds, drawRunSeed } from '../../sim/pipeline/find/run-seeds.ts';
import { Drafted } from '../../sim/frontends/property/drafted.ts';
import { called } from '../pipeline/table/results.ts';
import { slow } from '../helpers/slow.ts';
import { thin } from './thin.ts';

const raft = subject({ protocol: 'raft', cluster_config: { nodes: 3 } });
/** No run has the time for an election, not even an extra one. */
const brief = subject({
  protocol: 'raft',
  cluster_config: { nodes: 3 },
  duration: '1ms',
  skip: ['raft/liveness'],
});
const idle = () => schedules(brief, { strategy: 'random-walk', scope: { horizon: 1 } });
const holding = (runs: fc.Arbitrary<Schedule>) => fc.property(runs, (run) => run.holds());
const strict = plugin({ strict: true });
const options = { seed: 1, numRuns: 30, plugins: [strict] };

slow('a property that ends after an overlapping one has its own evidence', async () => {
  let runs = 0;
  const outer = fc.asyncProperty(idle(), async (run) => {
    if (++runs === options.numRuns) fc.assert(holding(schedules(raft)), options);
    return run.holds();
  });
  await expect(fc.assert(outer, options)).rejects.toThrow(/^inconclusive/);
});

slow('one arbitrary does not vouch for another, but those of a chain add up', () => {
  const both = fc.property(schedules(raft), idle(), (a, b) => a.holds() && b.holds());
  expect(() => fc.assert(both, options)).toThrow(/^inconclusive/);
  fc.assert(holding(fc.nat().chain(() => schedules(raft))), options);
});

test('runs that the predicate generates count', () => {
  const property = fc.property(fc.gen(), (generate) => generate(() => idle()).holds());
  expect(() => fc.assert(property, options)).toThrow(/^inconclusive/);
});

test('it is judged without the plugin, and without `strict`', () => {
  expect(() => fc.assert(holding(idle()), { seed: 1, numRuns: 3 })).toThrow(/^inconclusive/);
});

test('a predicate that runs no scenario has tested nothing', () => {
  const property = fc.property(scenarios({ base: { protocol: 'raft' } }), () => true);
  expect(() => fc.assert(property, { seed: 1, numRuns: 2 })).toThrow(/^inconclusive/);
});

test.each([
  { plugins: [plugin(), strict] },
  { plugins: [strict, plugin()] },
  { reporter: reportingTo('out', { strict: true }) },
])('the options of every judge count (%#)', async (judges) => {
  const lenient = { seed: 1, numRuns: 2 };
  expect((await called(() => fc.assert(thin(), lenient))).outcome).toBe('passed');
  expect(() => fc.assert(thin(), { ...lenient, ...judges })).toThrow(/^inconclusive/);
});

test.each([{}, { plugins: [strict] }])('fc.check returns its details (%#)', (judges) => {
  const few = { seed: 1, numRuns: 2, ...judges };
  const untested = fc.check(holding(idle()), few);
  expect(untested.failed).toBe(false);
  expect(() => reporter(untested)).toThrow(/^inconclusive/);
  const refuted = fc.property(idle(), () => false);
  expect(fc.check(refuted, { ...few, endOnFailure: true }).failed).toBe(true);
});

test('a property whose values are all examples is judged by those', () => {
  const examples = fc.sample(fc.tuple(idle()), { seed: 1, numRuns: 2 });
  expect(() => fc.assert(holding(idle()), { numRuns: 2, examples })).toThrow(/^inconclusive/);
});

test('a property without runs keeps its own reporter, and prints nothing', async () => {
  const reported: boolean[] = [];
  const own = {
    asyncReporter: async ({ failed }: fc.RunDetails<[number]>) => void reported.push(failed),
  };
  const property = fc.asyncProperty(fc.nat(), async (number) => number < 5);
  expect(await called(() => fc.assert(property, own))).toEqual({ outcome: 'passed', text: '' });
  expect(reported).toEqual([true]);
});

test('a property without runs keeps the report of fast-check', () => {
  const property = fc.property(fc.nat(), (number) => number < 5);
  expect(() => fc.assert(property, options)).toThrow('Counterexample: [5]');
});

test.each([1, -7, 2_000_000_000])('a search draws the seeds of a property with seed %i', (seed) => {
  const seeds = new Drafted({ draw: drawRunSeed, make: (one) => one, simpler: () => [].values() });
  const drawn = fc.sample(seeds, { seed, numRuns: 50 });
  expect([...drawn.keys()].map(drawnRunSeeds(String(seed)))).toEqual(drawn);
});
