/** What must hold for the strategies of any world. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  strategies,
  defaultPortfolio,
  portfolioFor,
  strategiesIgnoringModel,
} from '../../sim/search/index.ts';
import type { Traits, SearchStrategy } from '../../sim/search/index.ts';

const flag = fc.boolean();
const worlds: Traits[] = fc.sample(
  fc.record({
    mayLie: flag,
    toleratesLies: flag,
    leansOnClocks: flag,
    promisesProgress: flag,
    needsWholePhase: flag,
    assumesSynchrony: flag,
    runsPrograms: flag,
    runsRaft: flag,
    isCostlyToCopy: flag,
    hasClients: flag,
    mayServeStale: flag,
    hasTimeline: flag,
    isLong: flag,
    hasFinalReads: flag,
  }),
  { seed: 1, numRuns: 200 },
);
const withModel = worlds.map((world) => ({ ...world, faults: { pause: ['n1'] } }));

function strategiesOf(world: Traits): SearchStrategy[] {
  return portfolioFor(defaultPortfolio, world).shares.map(({ strategy }) => strategy);
}

test('every world has strategies to draw, and a user can name them all', () => {
  const all = [...worlds, ...withModel];
  expect(
    all.filter(
      (world) => !portfolioFor(defaultPortfolio, world).shares.some(({ weight }) => weight > 0),
    ),
  ).toEqual([]);
  expect(
    all
      .flatMap(strategiesOf)
      .filter(({ name }) => !strategies.some((strategy) => strategy.name === name)),
  ).toEqual([]);
});

test('a world with a fault model gets no strategy that ignores it', () => {
  const used = withModel.flatMap(strategiesOf);
  expect(strategiesIgnoringModel.filter((strategy) => used.includes(strategy))).toEqual([]);
});

test('a protocol that assumes synchrony gets only crashes', () => {
  const used = worlds.filter((world) => world.assumesSynchrony).flatMap(strategiesOf);
  expect(new Set(used.map(({ name }) => name))).toEqual(new Set(['crashes']));
});
