/**
 * Gives the runs of one block to the strategies that still reach new states. It learns only from
 * that block, so any number of workers performs the same runs.
 */
import { finish, mix, mixString } from '../engine/index.ts';
import { adversary, seededAdversary } from './adversary/index.ts';
import { futures } from './futures/index.ts';
import { phases, phasesWithSeries } from './phases/index.ts';
import { BLOCK, type Portfolio } from './portfolio.ts';
import { reigns } from './reigns/index.ts';
import { Rng, entryAt } from './rng.ts';
import type { SearchStrategy } from './search-strategy.ts';
import { crashPoints } from './strategies/crash-points.ts';
import { stalls } from './strategies/stalls.ts';
import { seededTurns, turns } from './turns/index.ts';

/** This many first runs follow from their seeds alone, like those of a fast-check property. */
export const FIXED_RUNS = 256;

/** After those, the scout follows one run in this many, because deep bugs need the others. */
export const SCOUT_EVERY = 8;

/** After those, one run of `phases` in this many has series of requests, which make it long. */
const SERIES_EVERY = 8;

/** The yield of a strategy whose runs all end in new states. */
const FULL = 1024;
/** An abstract state hides much, such as leases, so no strategy's yield counts as less. */
const LEAST = FULL / 4;
/** The yield is a moving average over about this many runs of the strategy. */
const MEMORY = 16;

/** Strategies that learn during a block, each with a form that its run's seed alone repeats. */
const LEARNERS = [
  { learning: turns, seeded: seededTurns },
  { learning: adversary, seeded: seededAdversary },
];

function formsOf(arm: SearchStrategy): (typeof LEARNERS)[number] | undefined {
  return LEARNERS.find(({ learning, seeded }) => arm === learning || arm === seeded);
}

export class Allotment {
  private readonly portfolio: Portfolio;
  private readonly seed: string;
  private readonly states = new Set<number>();
  private readonly yields = new Map<SearchStrategy, number>();

  constructor(portfolio: Portfolio, seed: string) {
    this.portfolio = portfolio;
    this.seed = seed;
  }

  /**
   * Each strategy's chance is its weight times its yield. Once runs may depend on earlier ones,
   * a strategy that learns gets those of its seeded form.
   */
  strategyOf(number: number, runSeed = number): SearchStrategy {
    const { portfolio, seed } = this;
    const { arms, later, firstRun } = portfolio;
    if (number === 0 && firstRun !== undefined) return firstRun;
    const owner = blockStrategyOf(portfolio, number);
    if (owner !== undefined) return owner;
    const drawn = randomStrategyOf(portfolio, seed, runSeed);
    if (later === undefined || number < FIXED_RUNS) return drawn;
    const due = later.find(({ every }) => every !== undefined && (number + 1) % every === 0);
    if (due !== undefined) return due.arm;
    const rng = allotmentRng(seed, runSeed);
    const all = [...arms, ...later];
    const weights = all.map(({ weight }) => weight);
    const sum = weights.reduce((total, weight) => total + weight, 0);
    for (let isFirst = true; ; isFirst = false) {
      const place = entryAt(weights, rng.below(sum));
      // A run that stays with the strategy of its seed can be repeated in a property.
      const arm = isFirst && place < arms.length ? drawn : (all[place]?.arm ?? drawn);
      const hasYield = rng.below(FULL) < Math.max(LEAST, this.yields.get(arm) ?? FULL);
      // It steers by what an abstract state hides, so it neither gains nor loses runs by yields.
      const learner = formsOf(arm)?.learning;
      if (learner !== undefined && isFirst) return learner;
      if (learner === undefined && hasYield) {
        return arm === phases && hasSeries(number) ? phasesWithSeries : arm;
      }
    }
  }

  /** The strategy that scouts after this run, if any. */
  scoutOf(number: number): SearchStrategy | undefined {
    return number < FIXED_RUNS || number % SCOUT_EVERY === 0 ? this.portfolio.scout : undefined;
  }

  /** Notes the state in which a run of this strategy ended. */
  learn(arm: SearchStrategy, state: number): void {
    // Its check heals the cluster, so different runs end in the same state.
    if (arm === stalls) return;
    const before = this.yields.get(arm) ?? FULL;
    const gain = this.states.has(state) ? 0 : FULL;
    this.states.add(state);
    this.yields.set(arm, before + Math.round((gain - before) / MEMORY));
  }
}

/** Whether a default search of a protocol gives this run series, if `phases` gets it. */
function hasSeries(number: number): boolean {
  return number >= FIXED_RUNS && number % SERIES_EVERY === 0;
}

/** Whether its seed alone may not repeat this run: it learned from others, or had series. */
export function needsMoreThanSeed({ later }: Portfolio, number: number, strategy: string): boolean {
  if (strategy === futures.name) return true;
  return later !== undefined && strategy === phases.name && hasSeries(number);
}

function allotmentRng(seed: string, runSeed: number): Rng {
  return new Rng(mix(mixString(0x616c6c, seed), runSeed));
}

/** `crash-points` gets about one block in this many of a default search. */
const CRASH_POINT_ODDS = 4;
/** `turns` and `reigns` get fewer runs of a search than one in this many, but longer ones. */
const LONG_RUN_ODDS = 4;

/**
 * The strategies for a caller that has a run's seed but not its number, as a fast-check arbitrary
 * does. The first is the one that a search gives this seed in its first runs. Any others are its
 * scout, and those that it may give the seed later, in a form that learns nothing from other runs.
 * `reigns` takes the place of `turns`, which must copy worlds and so is slow for a class. Its draw
 * is apart from that of the later strategies, so they keep their shares.
 */
export function strategiesOfSeed(
  portfolio: Portfolio,
  seed: string,
  runSeed: number,
): SearchStrategy[] {
  const { arms, later = [], blocks, scout } = portfolio;
  const strategies = [randomStrategyOf(portfolio, seed, runSeed)];
  if (scout !== undefined) strategies.push(scout);
  const rng = allotmentRng(seed, runSeed);
  const weights = [...arms, ...later].map(({ weight }) => weight);
  const sum = weights.reduce((total, weight) => total + weight, 0);
  // This is the first draw of `Allotment.strategyOf`.
  const late = later[entryAt(weights, rng.below(sum)) - arms.length];
  const hasReigns = later.some(({ arm }) => arm === reigns);
  if (late !== undefined && !(hasReigns && late.arm === turns)) strategies.push(late.arm);
  const hasCrashPoints = blocks.some(({ arm }) => arm === crashPoints);
  if (hasCrashPoints && rng.below(CRASH_POINT_ODDS) === 0) strategies.push(crashPoints);
  const hasLongRuns = hasReigns || blocks.some(({ arm }) => arm === turns);
  if (hasLongRuns && rng.below(LONG_RUN_ODDS) === 0) strategies.push(hasReigns ? reigns : turns);
  return [...new Set(strategies.map((one) => formsOf(one)?.seeded ?? one))];
}

/** The strategy that this run's number selects. With `later`, another may get the run. */
export function strategyOf(portfolio: Portfolio, seed: string, number: number): SearchStrategy {
  return blockStrategyOf(portfolio, number) ?? randomStrategyOf(portfolio, seed, number);
}

/** The strategy that owns this run's whole block, if any. */
function blockStrategyOf({ blocks }: Portfolio, number: number): SearchStrategy | undefined {
  const block = Math.floor(number / BLOCK);
  return blocks.find(({ first, every }) => block >= first && (block - first) % every === 0)?.arm;
}

function randomStrategyOf(
  { arms, bySeed }: Portfolio,
  seed: string,
  number: number,
): SearchStrategy {
  if (bySeed?.takes(number) === true) return bySeed.arm;
  const weights = arms.map(({ weight }) => weight);
  const sum = weights.reduce((total, weight) => total + weight, 0);
  const ticket = (finish(mix(mixString(0x61726d, seed), number)) >>> 0) % sum;
  return (arms[entryAt(weights, ticket)] as { readonly arm: SearchStrategy }).arm;
}
