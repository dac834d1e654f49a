/** The plugin judges exactly the runs of its own call of `fc.assert`. */
import * as fc from 'fast-check';
import { plugin, reportingTo, schedules, subject, type Schedule } from 'schism/property';
import { expect, test } from 'vitest';
import { drawnRunSeeds, drawRunSeed } from '../../sim/pipeline/find/run-seeds.ts';
import { Drafted } from '../../sim/frontends/property/drafted.ts';
import { slow } from '../helpers/slow.ts';

const raft = subject({ protocol: 'raft', cluster_config: { nodes: 3 } });
const idle = () => schedules(raft, { strategy: 'random-walk', scope: { horizon: 1 } });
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

test.each([{ plugins: [plugin(), strict] }, { plugins: [strict, plugin()] }])(
  'a lenient plugin hides no evidence from a strict judge (%#)',
  (judges) => {
    expect(() => fc.assert(holding(idle()), { ...options, ...judges })).toThrow(/^inconclusive/);
  },
);

test('a reporter beside the plugin gets the evidence of the plugin', () => {
  const named = subject({
    protocol: 'raft',
    cluster_config: { nodes: 3 },
    invariants: ['raft/liveness'],
  });
  const judges = { plugins: [plugin()], reporter: reportingTo('out', { strict: true }) };
  // A random walk would end with a liveness check.
  const runs = schedules(named, { strategy: 'pct', scope: { horizon: 1 } });
  expect(() => fc.assert(holding(runs), { ...options, ...judges })).toThrow(/^inconclusive/);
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
