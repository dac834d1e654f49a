/** The portfolio gives runs to the strategies that still reach new states. */
import { describe, expect, test } from 'vitest';
import { BLOCK, defaultPortfolio, explore, exploreBatch, merge } from '../../sim/search/index.ts';
import { FIXED_RUNS, portfolioFor, strategiesOfSeed, strategyOf } from '../../sim/search/index.ts';
import type { AboutWorld, Portfolio, Search, SearchStrategy } from '../../sim/search/index.ts';
import { Allotment } from '../../sim/search/allotment.ts';
import { reigns } from '../../sim/search/reigns/index.ts';
import { seededTurns, turns } from '../../sim/search/turns/index.ts';
import { raftSearch } from '../helpers/raft-search.ts';

/** Three strategies of equal weight that perform no event. `dull` always ends in one state. */
function fakeSearch(): { search: Search; names: string[] } {
  const names: string[] = [];
  let state = 0;
  const fake = (name: string): { arm: SearchStrategy; weight: number } => ({
    weight: 1,
    arm: {
      name,
      source: '',
      begin(context) {
        const world = context.make('1');
        return {
          run(number) {
            names[number] = name;
            state = name === 'dull' ? -1 : number;
            return { events: 0, violation: null, world, worldSeed: '1' };
          },
        };
      },
    },
  });
  const arms = [fake('dull'), fake('lively')];
  const portfolio = { name: 'fake', arms, later: [fake('late')], blocks: [] };
  return { search: { ...raftSearch(), portfolio, stateOf: () => state }, names };
}

test('the first runs follow from their seeds, and then a dull strategy keeps a ninth', () => {
  const { search, names } = fakeSearch();
  explore(search, { runs: BLOCK });
  const first = names.splice(0, FIXED_RUNS);
  expect(first).toEqual(first.map((_, i) => strategyOf(search.portfolio, search.seed, i).name));
  const shareOf = (name: string) => names.filter((one) => one === name).length / names.length;
  expect(shareOf('dull')).toBeCloseTo(1 / 9, 1);
  expect(shareOf('late')).toBeCloseTo(4 / 9, 1);
});

test.each(['turns', 'dull'])('turns keeps its share when %s sees no new states', (name) => {
  const dull = { ...turns, name: 'dull' };
  const arms = [
    { arm: seededTurns, weight: 1 },
    { arm: dull, weight: 3 },
  ];
  const allotment = new Allotment({ name: 'fake', arms, later: [], blocks: [] }, '1');
  let runs = 0;
  for (let number = BLOCK; number < 2 * BLOCK; number++) {
    const arm = allotment.strategyOf(number);
    allotment.learn(arm, arm.name === name ? -1 : number);
    if (arm === turns) runs++;
  }
  expect(runs / BLOCK).toBeCloseTo(1 / 4, 1);
});

test('a strategy with `every` gets its runs, and changes no other run', () => {
  const namesWith = (later: NonNullable<Search['portfolio']['later']>) => {
    const allotment = new Allotment({ ...defaultPortfolio, later }, '1');
    return Array.from({ length: BLOCK }, (_, number) => allotment.strategyOf(number).name);
  };
  const expected = namesWith([]);
  for (const number of [399, 599, 799, 999]) expected[number] = 'turns';
  expect(namesWith([{ arm: turns, weight: 0, every: 200 }])).toEqual(expected);
});

test('a block makes the same runs whatever its worker did before', () => {
  const [one, two] = [fakeSearch(), fakeSearch()];
  const whole = exploreBatch(one.search, 0, 2 * BLOCK);
  const second = exploreBatch(two.search, BLOCK, 2 * BLOCK);
  expect(merge(exploreBatch(two.search, 0, BLOCK), second)).toEqual(whole);
  expect(two.names).toEqual(one.names);
});

test('protocols get later strategies, within their fault model, and programs get none', () => {
  const about = {
    mayLie: true,
    toleratesLies: true,
    promisesProgress: true,
    leansOnClocks: false,
    assumesSynchrony: false,
    writesTakeTime: false,
  };
  const laterFor = (more: object) =>
    portfolioFor(defaultPortfolio, { ...about, ...more }).later?.map(({ arm }) => arm.name);
  expect(laterFor({ mayServeStale: true })).toEqual([
    'restarts',
    'takeover',
    'phases-liveness',
    'adversary',
    'turns',
  ]);
  expect(laterFor({ faults: { pause: ['n1'] } })).toEqual(['restarts', 'adversary', 'turns']);
  expect(laterFor({ runsPrograms: true })).toBeUndefined();
});

describe('reigns', () => {
  const SEEDS = Array.from({ length: 1000 }, (_, seed) => seed);
  const aClass: AboutWorld = {
    runsClasses: true,
    mayLie: false,
    promisesProgress: true,
    leansOnClocks: false,
    assumesSynchrony: false,
    writesTakeTime: true,
  };
  const mixOf = (more: Partial<AboutWorld>): Portfolio =>
    portfolioFor(defaultPortfolio, { ...aClass, ...more });
  const valuesOf = (portfolio: Portfolio): SearchStrategy[][] =>
    SEEDS.map((seed) => strategiesOfSeed(portfolio, '1', seed));
  const countOf = (values: SearchStrategy[][], arm: SearchStrategy): number =>
    values.filter((value) => value.includes(arm)).length;

  test.each([{}, { hasClients: true }])(
    'replaces seeded-turns in the property of a class, and no other run: %o',
    (more) => {
      const mix = mixOf(more);
      const values = valuesOf(mix);
      const later = mix.later?.filter(({ arm }) => arm !== reigns) ?? [];
      const before = valuesOf({ ...mix, later });
      expect(countOf(values, reigns) / SEEDS.length).toBeCloseTo(1 / 4, 1);
      expect(values.map((value) => value.filter((arm) => arm !== reigns))).toEqual(
        before.map((value) => value.filter((arm) => arm !== seededTurns)),
      );
    },
  );

  test.each([{ runsClasses: false }, { mayLie: true }, { faults: { pause: ['n1'] } }])(
    'leaves seeded-turns to %o',
    (more) => {
      const values = valuesOf(mixOf(more));
      expect(countOf(values, reigns)).toBe(0);
      expect(countOf(values, seededTurns)).toBeGreaterThan(0);
    },
  );

  test('gets every tenth of the later runs of a search', () => {
    const allotment = new Allotment(mixOf({}), '1');
    const numbers = SEEDS.slice(0, 300).filter((number) => allotment.strategyOf(number) === reigns);
    expect(numbers).toEqual([259, 269, 279, 289, 299]);
  });
});
