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
export interface Share {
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

/**
 * Every strategy, with its share of this test's runs. A weight counts runs, so it is low where a
 * run is long. test/bench/README.md names the bug that keeps each strategy.
 */
function sharesOf(test: Traits): Share[] {
  const { faults, mayLie, leansOnClocks, promisesProgress, needsWholePhase, hasClients } = test;
  const { runsPrograms, runsClasses, runsRaft } = test;
  const hasModel = faults !== undefined;
  const isUntimed = allowsUntimedRuns(test);
  const ofProtocol = isUntimed && !runsPrograms;
  const ofPrograms = isUntimed && runsPrograms;
  // Programs report roles only as a Raft.
  const showsRoles = ofProtocol || (ofPrograms && (runsRaft || mayLie));
  const decidesDespiteLies = mayLie && test.toleratesLies && promisesProgress;
  const checksProgress = promisesProgress && (!mayLie || needsWholePhase);
  // Only a timed run outlasts faults that a check of progress cannot end.
  const awaitsWholePhase = isUntimed && needsWholePhase && (hasModel || !promisesProgress);
  return [
    share(phases, [showsRoles, 700]),
    share(
      randomWalk,
      [ofProtocol && test.hasOnlyCommands, 700],
      [ofPrograms, 260],
      [ofProtocol, 100],
    ),
    share(pct, [ofPrograms, 20]),
    share(
      stalls,
      [showsRoles && checksProgress, 350],
      [showsRoles && decidesDespiteLies, 100],
      [ofPrograms && checksProgress, 20],
    ),
    share(takeover, [isUntimed && leansOnClocks, 1500], [ofProtocol && test.mayServeStale, 100]),
    share(
      attack,
      [ofProtocol && mayLie, runsClasses ? 1800 : 900],
      [ofProtocol && test.toleratesLies, 200],
    ),
    share(adversary, [ofProtocol && mayLie && !runsClasses, hasClients ? 300 : 900]),
    share(byzantineProgress, [isUntimed && decidesDespiteLies, 16]),
    share(turns, [ofProtocol && (mayLie || !runsClasses), hasClients ? 20 : 200]),
    share(reigns, [ofProtocol && runsClasses && !mayLie, 200]),
    // It keeps many worlds, and those of a class are too costly to copy.
    share(futures, [ofProtocol && leansOnClocks && !mayLie && !runsClasses && !hasModel, 700]),
    share(outage, [ofProtocol && test.hasTotalOutages && !mayLie, 60]),
    // Only timed runs give programs clock jumps and an end.
    share(swarm, [ofPrograms, 30], [ofProtocol, 4]),
    share(crashes, [test.assumesSynchrony, 20]),
    share(extraFaults, [test.hasExtraFaults, isUntimed ? 200 : 4]),
    share(aimed, [hasModel, 15], [ofPrograms, 60]),
    {
      ...share(
        timelines,
        [awaitsWholePhase, 70],
        [hasModel, 5],
        [ofPrograms, 20],
        [ofProtocol && test.isLong, 1],
      ),
      ...(isUntimed && !hasModel && test.hasFinalReads && { claims: (seed) => seed % 4 === 0 }),
    },
    share(
      leaderChanges,
      [runsRaft && (faults?.partition ?? faults?.crash) !== undefined, 10],
      [runsRaft && ofPrograms, 60],
    ),
    {
      ...share(paced),
      ...(hasModel &&
        runsPrograms &&
        !runsRaft && { claims: (seed) => isPaced(seed, test.variesShape === true) }),
    },
  ];
}

/** The weight is that of the first case that holds, or else 0. */
function share(
  strategy: SearchStrategy,
  ...cases: readonly (readonly [holds: boolean | undefined, weight: number])[]
): Share {
  return { strategy, weight: cases.find(([holds]) => holds)?.[1] ?? 0 };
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
