/** The list of strategies. None is best everywhere, so the seed of each run draws one. */
import { finish, mix, mixString } from '../engine/index.ts';
import { adversary } from './adversary/index.ts';
import { attack } from './attack/index.ts';
import { futures } from './futures/index.ts';
import { phases } from './phases/index.ts';
import { reigns } from './reigns/index.ts';
import { entryAt } from './rng.ts';
import { SHARED_SEED, type SearchStrategy } from './search-strategy.ts';
import { isPaced } from './shapes.ts';
import { aimed } from './strategies/aimed.ts';
import { byzantineProgress } from './strategies/byzantine-progress.ts';
import { crashes } from './strategies/crashes.ts';
import { extraFaults } from './strategies/extra-faults.ts';
import { leaderChanges } from './strategies/leader-changes.ts';
import { mildFirst } from './strategies/mild-first.ts';
import { outage } from './strategies/outage.ts';
import { mildRuns, paced } from './strategies/paced.ts';
import { pct } from './strategies/pct.ts';
import { randomWalk } from './strategies/random-walk.ts';
import { stalls } from './strategies/stalls.ts';
import { swarm } from './strategies/swarm.ts';
import { takeover } from './strategies/takeover.ts';
import { timelines } from './strategies/timelines.ts';
import { allowsUntimedRuns, type Traits } from './traits.ts';
import { turns } from './turns/index.ts';

/** A strategy's part of the runs. */
interface Share {
  readonly strategy: SearchStrategy;
  /** Its weight in the draw, as a whole number. */
  readonly weight: number;
  /** The seeds that it gets without a draw, so that even a short search has some. */
  readonly claims?: (runSeed: number) => boolean;
}

/** A mix of strategies. */
export interface Portfolio {
  readonly name: string;
  readonly shares: readonly Share[];
}

/** A strategy gets this many times its weight in the tests that it was written for. */
const FAVOUR = 8;

/**
 * Every strategy, with its weight and the tests that it suits. A weight counts runs, so it is low
 * where a run is long. README.md names the bug that keeps each strategy.
 */
function sharesOf(test: Traits): Share[] {
  const { faults, mayLie, leansOnClocks, promisesProgress, needsWholePhase } = test;
  const { isCostlyToCopy, hasClients, runsPrograms, runsRaft } = test;
  const hasModel = faults !== undefined;
  const isUntimed = allowsUntimedRuns(test);
  // A plan fires timers and makes requests by itself, which a process does not allow.
  const takesPlans = isUntimed && !runsPrograms;
  const showsRoles = takesPlans || (isUntimed && (runsRaft || mayLie));
  const checksProgress = promisesProgress && (!mayLie || needsWholePhase);
  const decidesDespiteLies = promisesProgress && mayLie && test.toleratesLies;
  // Only a timed run outlasts faults that a check of progress cannot end.
  const awaitsWholePhase = isUntimed && needsWholePhase && (hasModel || !promisesProgress);
  // Only timed runs give programs clock jumps and an end.
  const needsTimedRuns = hasModel || (isUntimed && runsPrograms);
  const leaderMayFail = isUntimed || (faults?.partition ?? faults?.crash) !== undefined;
  const keepsWorlds = takesPlans && !isCostlyToCopy;
  const endsWithReads = isUntimed && !hasModel && test.hasFinalReads;
  const hasPacedRuns = hasModel && runsPrograms && !runsRaft;
  return [
    share(phases, 512, showsRoles),
    share(randomWalk, 64, isUntimed, { favoured: test.hasOnlyCommands || test.decidesUnasked }),
    share(pct, 8, isUntimed && runsPrograms),
    share(stalls, 64, isUntimed && (checksProgress || decidesDespiteLies), {
      favoured: showsRoles && checksProgress,
    }),
    share(takeover, 96, (takesPlans && test.mayServeStale) || (isUntimed && leansOnClocks), {
      favoured: leansOnClocks,
    }),
    share(attack, 160, takesPlans && (mayLie || test.toleratesLies), { favoured: mayLie }),
    share(byzantineProgress, 12, isUntimed && decidesDespiteLies),
    // Without clients, as in a paper's model, runs that do not learn soon repeat each other.
    share(adversary, 48, keepsWorlds && mayLie, { favoured: !hasClients }),
    share(turns, 12, keepsWorlds || (takesPlans && mayLie), { favoured: !hasClients }),
    share(futures, 160, keepsWorlds && leansOnClocks && !mayLie && !hasModel),
    share(reigns, 192, takesPlans && isCostlyToCopy && !mayLie),
    share(outage, 64, takesPlans && test.hasTotalOutages && !mayLie),
    share(swarm, 4, isUntimed),
    share(crashes, 64, test.assumesSynchrony),
    share(extraFaults, 16, test.hasExtraFaults, { favoured: isUntimed }),
    share(aimed, 15, needsTimedRuns),
    share(timelines, 5, needsTimedRuns || awaitsWholePhase || (isUntimed && test.isLong), {
      favoured: awaitsWholePhase,
      claims: endsWithReads && ((seed) => seed % 4 === 0),
    }),
    share(leaderChanges, 10, runsRaft && leaderMayFail, { favoured: isUntimed }),
    share(paced, 0, false, {
      claims: hasPacedRuns && ((seed) => isPaced(seed, test.variesShape === true)),
    }),
  ];
}

interface Extras {
  readonly favoured?: boolean | undefined;
  readonly claims?: Share['claims'] | false;
}

function share(
  strategy: SearchStrategy,
  weight: number,
  suits: boolean | undefined,
  { favoured, claims }: Extras = {},
): Share {
  const usual = suits ? weight : 0;
  return { strategy, weight: favoured ? FAVOUR * usual : usual, ...(claims && { claims }) };
}

/** All that `--strategy` accepts. */
export const strategies: readonly SearchStrategy[] = sharesOf({}).map(({ strategy }) => strategy);

/** These inject faults of their own choice, so no fault model can limit them. */
export const strategiesIgnoringModel: readonly SearchStrategy[] = [
  swarm,
  crashes,
  stalls,
  byzantineProgress,
  attack,
  reigns,
  outage,
];

/** Programs have their mild runs whichever strategy gets those seeds. */
const WITH_MILD_RUNS = new Map<SearchStrategy, SearchStrategy>(
  [aimed, timelines].map((strategy) => [strategy, mildFirst(mildRuns, strategy)]),
);

function suiting(test: Traits): Portfolio {
  const barred = test.faults === undefined ? [] : strategiesIgnoringModel;
  const shares = sharesOf(test).filter(
    ({ strategy, weight, claims }) => (weight > 0 || claims) && !barred.includes(strategy),
  );
  const hasMildRuns = test.faults?.delay && shares.some(({ strategy }) => strategy === paced);
  const withMildRuns = (one: Share): Share => ({
    ...one,
    strategy: WITH_MILD_RUNS.get(one.strategy) ?? one.strategy,
  });
  return { name: 'portfolio', shares: hasMildRuns ? shares.map(withMildRuns) : shares };
}

/** The mix of strategies for a protocol about which nothing is known. */
export const defaultPortfolio: Portfolio = suiting({});

/** Adapts the default portfolio to a test. Any other portfolio is returned unchanged. */
export function portfolioFor(portfolio: Portfolio, test: Traits): Portfolio {
  return portfolio === defaultPortfolio ? suiting(test) : portfolio;
}

/** A portfolio that uses one strategy for all runs. */
export function only(strategy: SearchStrategy): Portfolio {
  return { name: strategy.name, shares: [{ strategy, weight: 1 }] };
}

/** The strategy of a run. `seed` is that of its `SearchContext`. */
export function strategyOf(
  { shares }: Portfolio,
  runSeed: number,
  seed = SHARED_SEED,
): SearchStrategy {
  const claimed = shares.find(({ claims }) => claims?.(runSeed));
  if (claimed !== undefined) return claimed.strategy;
  const weights = shares.map(({ weight }) => weight);
  const sum = weights.reduce((total, weight) => total + weight, 0);
  const ticket = (finish(mix(mixString(0x61726d, seed), runSeed)) >>> 0) % sum;
  return (shares[entryAt(weights, ticket)] as Share).strategy;
}
