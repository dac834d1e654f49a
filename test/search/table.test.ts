/** What must hold for the strategies of any world. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  arms,
  defaultPortfolio,
  portfolioFor,
  strategiesIgnoringModel,
} from '../../sim/search/index.ts';
import type { AboutWorld, SearchStrategy } from '../../sim/search/index.ts';

const flag = fc.boolean();
const worlds: AboutWorld[] = fc.sample(
  fc.record({
    mayLie: flag,
    toleratesLies: flag,
    leansOnClocks: flag,
    writesTakeTime: flag,
    promisesProgress: flag,
    needsWholePhase: flag,
    assumesSynchrony: flag,
    runsPrograms: flag,
    runsRaft: flag,
    hasClients: flag,
    mayServeStale: flag,
    hasTimeline: flag,
    isLong: flag,
    hasFinalReads: flag,
  }),
  { seed: 1, numRuns: 200 },
);
const withModel = worlds.map((world) => ({ ...world, faults: { pause: ['n1'] } }));

function strategiesOf(world: AboutWorld): SearchStrategy[] {
  const { arms: first, later = [], blocks, bySeed, scout } = portfolioFor(defaultPortfolio, world);
  const rows = [...first, ...later, ...blocks];
  return [...rows.map(({ arm }) => arm), bySeed?.arm, scout].filter((arm) => arm !== undefined);
}

test('every world has strategies for its first runs, and a user can name them all', () => {
  const all = [...worlds, ...withModel];
  expect(all.filter((world) => portfolioFor(defaultPortfolio, world).arms.length === 0)).toEqual(
    [],
  );
  expect(
    all.flatMap(strategiesOf).filter(({ name }) => !arms.some((arm) => arm.name === name)),
  ).toEqual([]);
});

test('a world with a fault model gets no strategy that ignores it', () => {
  const used = withModel.flatMap(strategiesOf);
  expect(strategiesIgnoringModel.filter((arm) => used.includes(arm))).toEqual([]);
});

test('a protocol that assumes synchrony gets only crashes', () => {
  const used = worlds.filter((world) => world.assumesSynchrony).flatMap(strategiesOf);
  expect(new Set(used.map(({ name }) => name))).toEqual(new Set(['crashes']));
});
