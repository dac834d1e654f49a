/**
 * The default search. No strategy is best everywhere, so each run's number selects one at random,
 * and some later blocks go entirely to strategies that learn. For protocols, `allotment.ts`
 * then moves runs between strategies.
 */
import type { SearchStrategy } from './search-strategy.ts';
import { adversary, seededAdversary } from './adversary/index.ts';
import { attack } from './attack/index.ts';
import { futures } from './futures/index.ts';
import { walks } from './light/index.ts';
import { aimed } from './strategies/aimed.ts';
import { byzantineProgress } from './strategies/byzantine-progress.ts';
import { crashes } from './strategies/crashes.ts';
import { crashPoints } from './strategies/crash-points.ts';
import { extraFaults, ownKindsIn } from './strategies/extra-faults.ts';
import { leaderChanges } from './strategies/leader-changes.ts';
import { outage } from './strategies/outage.ts';
import { paced } from './strategies/paced.ts';
import { phases, restarts } from './phases/index.ts';
import { reigns } from './reigns/index.ts';
import { staleLeader } from './strategies/stale-leader.ts';
import { liveness, phasesLiveness, stalls } from './strategies/stalls.ts';
import { swarm } from './strategies/swarm.ts';
import { takeover } from './strategies/takeover.ts';
import { timelines } from './strategies/timelines.ts';
import { follow, pct, pos, quorums, randomWalk, rounds, swarmWalks } from './strategies/untimed.ts';
import { rowsFor } from './table.ts';
import type { AboutWorld } from './traits.ts';
import { seededTurns, turns } from './turns/index.ts';

/** Runs in a block: the unit of learning, and of work that is handed to a worker. */
export const BLOCK = 1024;

/** Assigns a strategy to each run. */
export interface Portfolio {
  readonly name: string;
  /** The weighted strategies for the runs of an ordinary block. */
  readonly arms: readonly { readonly arm: SearchStrategy; readonly weight: number }[];
  /**
   * If set, these strategies join `arms` after the first 256 runs, and from then on a strategy that
   * reaches few new states in a block loses runs of that block to the others. An entry with
   * `every` gets one run in that many without a draw, and so leaves all other runs as they are.
   */
  readonly later?: readonly (Portfolio['arms'][number] & { readonly every?: number })[];
  /** A strategy that gets the runs with certain seeds. Its weight says about how many they are. */
  readonly bySeed?: Portfolio['arms'][number] & { readonly takes: (runSeed: number) => boolean };
  /** It gets the first run of a search, and an extra run with the first value of a property. */
  readonly firstRun?: SearchStrategy;
  /** It looks for a failure with the seed of a run that has passed, and then takes its place. */
  readonly scout?: SearchStrategy;
  /** Strategies that get every `every`th block from block `first` on. The first match wins. */
  readonly blocks: readonly {
    readonly arm: SearchStrategy;
    readonly first: number;
    readonly every: number;
  }[];
}

/** The mix of search strategies for a world about which nothing is known. */
export const defaultPortfolio: Portfolio = {
  name: 'portfolio',
  arms: [
    { arm: randomWalk, weight: 100 },
    { arm: rounds, weight: 20 },
    { arm: follow, weight: 50 },
    { arm: quorums, weight: 100 },
    { arm: swarmWalks, weight: 10 },
    { arm: pct, weight: 10 },
    { arm: pos, weight: 9 },
    { arm: swarm, weight: 1 },
  ],
  blocks: [],
};

/** These inject faults of their own choice, so no fault model can limit them. */
export const strategiesIgnoringModel: readonly SearchStrategy[] = [
  swarm,
  crashes,
  stalls,
  liveness,
  phasesLiveness,
  byzantineProgress,
  attack,
  reigns,
  outage,
];

/** The other strategies keep their shares among themselves. */
const RUNS_PER_EXTRA_RUN = 5;

/** Adapts the default portfolio to a world. Any other portfolio is returned unchanged. */
export function portfolioFor(portfolio: Portfolio, about: AboutWorld): Portfolio {
  if (portfolio !== defaultPortfolio) return portfolio;
  const barred = about.faults === undefined ? [] : strategiesIgnoringModel;
  const rows = rowsFor(about).filter(({ arm }) => !barred.includes(arm));
  const first: Portfolio['arms'][number][] = [];
  const later: NonNullable<Portfolio['later']>[number][] = [];
  const blocks: Portfolio['blocks'][number][] = [];
  let bySeed: Portfolio['bySeed'];
  let scout: Portfolio['scout'];
  let firstRun: Portfolio['firstRun'];
  for (const row of rows) {
    const { arm } = row;
    if ('blocks' in row) blocks.push({ arm, ...row.blocks });
    else if ('scouts' in row) scout = arm;
    else if ('firstRun' in row) firstRun = arm;
    else if ('laterEvery' in row) later.push({ arm, weight: 0, every: row.laterEvery });
    else if ('later' in row) later.push({ arm, weight: row.later });
    else if ('seeds' in row) bySeed = { arm, weight: row.weight, takes: row.seeds(about) };
    else first.push({ arm, weight: row.weight });
  }
  if (ownKindsIn(about).length > 0) {
    const weight = first.reduce((sum, one) => sum + one.weight, bySeed?.weight ?? 0);
    first.push({ arm: extraFaults, weight: Math.ceil(weight / RUNS_PER_EXTRA_RUN) });
  }
  return {
    name: portfolio.name,
    arms: first,
    ...(scout && { scout }),
    ...(firstRun && { firstRun }),
    ...(bySeed && { bySeed }),
    ...(later.length > 0 && { later }),
    blocks,
  };
}

/** All that `--strategy` accepts, whether or not the table has a row for it. */
export const arms: readonly SearchStrategy[] = [
  ...defaultPortfolio.arms.map(({ arm }) => arm),
  byzantineProgress,
  staleLeader,
  crashes,
  crashPoints,
  liveness,
  phases,
  phasesLiveness,
  timelines,
  aimed,
  leaderChanges,
  restarts,
  takeover,
  paced,
  attack,
  turns,
  seededTurns,
  reigns,
  futures,
  outage,
  walks,
  adversary,
  seededAdversary,
  stalls,
  extraFaults,
];

/** A portfolio that uses one strategy for all runs. */
export function only(arm: SearchStrategy): Portfolio {
  return { name: arm.name, arms: [{ arm, weight: 1 }], blocks: [] };
}
