/**
 * The default search: no strategy is best everywhere, so each run is of an arm that is drawn from
 * its number, and later whole blocks of runs go to arms that learn. What is drawn never depends on
 * what was found: any number of workers plays the same runs.
 */
import { finish, mix, mixString } from '../engine/index.ts';
import type { FaultModel } from '../faults/index.ts';
import { untimedStrategy, type SearchStrategy } from './search-strategy.ts';
import { aimed } from './strategies/aimed.ts';
import { branch } from './strategies/branch.ts';
import { byzantineProgress } from './strategies/byzantine-progress.ts';
import { ByzantineRounds } from './strategies/byzantine-rounds.ts';
import { coverageGuided } from './strategies/coverage-guided.ts';
import { entryAt } from './rng.ts';
import { crashes } from './strategies/crashes.ts';
import { CrashPoints } from './strategies/crash-points.ts';
import { Follow } from './strategies/follow.ts';
import { leaderChanges } from './strategies/leader-changes.ts';
import { livenessStrategy } from './strategies/liveness.ts';
import { Pct } from './strategies/pct.ts';
import { phases, phasesLiveness } from './phases/index.ts';
import { Pos } from './strategies/pos.ts';
import { Quorums } from './strategies/quorums.ts';
import { RandomWalk, swarmWalk } from './strategies/random-walk.ts';
import { Rounds } from './strategies/rounds.ts';
import { StaleLeader } from './strategies/stale-leader.ts';
import { swarm } from './strategies/swarm.ts';
import { timelines } from './strategies/timelines.ts';

/** Runs in a block: the unit of learning, and of work that is handed to a worker. */
export const BLOCK = 1024;

/** Which arm a run is of. */
export interface Portfolio {
  readonly name: string;
  /** Drawn for each run of an ordinary block. */
  readonly arms: readonly { readonly arm: SearchStrategy; readonly weight: number }[];
  /** Arms that get whole blocks: every `every`th, from block `first` on; the first that fits. */
  readonly blocks: readonly {
    readonly arm: SearchStrategy;
    readonly first: number;
    readonly every: number;
  }[];
}

export const randomWalk = untimedStrategy(
  'random-walk',
  'Thomson, Donaldson and Betts, Concurrency testing using controlled schedulers, TOPC 2016',
  (seed) => new RandomWalk(seed),
);

export const swarmWalks = untimedStrategy(
  'swarm-walk',
  'Groce et al., Swarm testing, ISSTA 2012',
  (seed) => swarmWalk(seed),
);

export const follow = untimedStrategy(
  'follow',
  'causal follow (Schism)',
  (seed) => new Follow(seed),
);

export const rounds = untimedStrategy(
  'rounds',
  'after Bano et al., Twins, OPODIS 2021, and Winter et al., ByzzFuzz, OOPSLA 2023',
  (seed) => new Rounds(seed),
);

export const quorums = untimedStrategy(
  'quorums',
  'quorums in turn (Schism), after Drăgoi et al., Communication closure, OOPSLA 2020',
  (seed, context) => new Quorums(seed, context.quorum),
);

export const pct = untimedStrategy(
  'pct',
  'Burckhardt et al., PCT, ASPLOS 2010; Ozkan et al., PCTCP, OOPSLA 2018',
  (seed, { scope }) => new Pct(seed, scope.horizon),
);

export const pos = untimedStrategy(
  'pos',
  'Yuan, Yang and Gu, Partial order aware concurrency sampling, CAV 2018',
  (seed, { scope }) => new Pos(seed, scope.horizon),
);

export const staleLeader = untimedStrategy(
  'stale-leader',
  'after Alquraan et al., Network-partitioning failures in cloud systems, OSDI 2018',
  (seed, { bounds }) => new StaleLeader(seed, bounds),
);

export const crashPoints = untimedStrategy(
  'crash-points',
  'after Alagappan et al., Correlated crash vulnerabilities, OSDI 2016',
  (seed) => new CrashPoints(seed),
);

/** A timed run has twenty times as many events as another: one in 200 is one event in ten. */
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
  blocks: [
    { arm: branch, first: 7, every: 24 },
    { arm: coverageGuided, first: 11, every: 16 },
  ],
};

export const byzantineRounds = untimedStrategy(
  'byzantine-rounds',
  'Winter et al., ByzzFuzz, OOPSLA 2023',
  (seed) => new ByzantineRounds(seed),
);

const liveness = livenessStrategy();

/** What a portfolio may have to know of a world. */
export interface AboutWorld {
  readonly mayLie: boolean;
  /** Its invariants about progress hold whatever the Byzantine nodes do. */
  readonly toleratesLies?: boolean;
  /** Safety leans on clocks: there are leases. */
  readonly leansOnClocks: boolean;
  /** What is written is not durable at once. */
  readonly writesTakeTime: boolean;
  /** Bounded liveness is among its invariants. */
  readonly promisesProgress: boolean;
  /** Its protocol takes silence for a crash. */
  readonly assumesSynchrony: boolean;
  /** Its nodes are ordinary programs: they read clocks, and may stand still. */
  readonly runsPrograms?: boolean;
  /** They are checked as a Raft, so they show roles and terms. */
  readonly runsRaft?: boolean;
  readonly hasClients?: boolean;
  /** Its scenario has faults at fixed or random times. */
  readonly hasTimeline?: boolean;
  /** Its runs last longer than those of `swarm`. */
  readonly isLong?: boolean;
  /** The faults that the user allows; left out: the fully asynchronous model. */
  readonly faults?: FaultModel;
}

/**
 * The default search gets plans for liars where nodes may lie, mostly keeps leaders in the dark
 * where they have leases, demands progress where that is promised, and later crashes nodes at their
 * writes in every other block. Where silence is taken for a crash there is nothing but crashes.
 * A quarter of the runs of programs are timed: only those have clocks that jump, disks that fail
 * and an end. Phases need roles, which programs show only if they are a Raft. Any other
 * portfolio stays as it is.
 */
export function portfolioFor(portfolio: Portfolio, about: AboutWorld): Portfolio {
  const { mayLie, leansOnClocks, writesTakeTime, promisesProgress, assumesSynchrony } = about;
  const { runsPrograms = false, hasClients = false, isLong = false, faults } = about;
  if (portfolio !== defaultPortfolio) return portfolio;
  if (faults !== undefined) return withinModel(faults, about);
  if (assumesSynchrony) return { ...only(crashes), name: portfolio.name };
  const usual = [
    ...portfolio.arms,
    ...(runsPrograms ? timedForPrograms : [{ arm: phases, weight: 400 }]),
    ...(about.runsRaft === true ? forRaftPrograms : []),
    ...(isLong && !runsPrograms ? [{ arm: timelines, weight: 1 }] : []),
  ];
  const always = promisesProgress && !mayLie ? withProgressChecks(usual, hasClients) : usual;
  const ordinary = leansOnClocks ? [...always, { arm: staleLeader, weight: 1500 }] : always;
  return {
    name: portfolio.name,
    arms: mayLie
      ? withByzantineStrategies(ordinary, promisesProgress && about.toleratesLies === true)
      : ordinary,
    blocks: writesTakeTime
      ? [...portfolio.blocks, { arm: crashPoints, first: 5, every: 2 }]
      : portfolio.blocks,
  };
}

const timedForPrograms = [
  { arm: aimed, weight: 60 },
  { arm: timelines, weight: 20 },
  { arm: swarm, weight: 30 },
];

const forRaftPrograms = [
  { arm: phases, weight: 400 },
  { arm: leaderChanges, weight: 60 },
];

/** These inject faults of their own choice, so no fault model can limit them. */
export const strategiesIgnoringModel: readonly SearchStrategy[] = [
  swarm,
  crashes,
  liveness,
  phasesLiveness,
  byzantineProgress,
];

/**
 * Under a fault model the timed strategies do most of the work. An untimed one can hold events
 * back only at nodes that may be paused, so it has a share only where there are any, and where no
 * timeline fixes the times of faults.
 */
function withinModel(faults: FaultModel, about: AboutWorld): Portfolio {
  const { name } = defaultPortfolio;
  const timed = [
    { arm: aimed, weight: 15 },
    { arm: timelines, weight: 5 },
    ...(about.runsRaft === true && (faults.partition ?? faults.crash) !== undefined
      ? [{ arm: leaderChanges, weight: 10 }]
      : []),
  ];
  const mayReorder = (faults.pause !== undefined && about.hasTimeline !== true) || about.mayLie;
  if (about.runsPrograms === true || !mayReorder) return { name, arms: timed, blocks: [] };
  const { faults: _, ...asynchronous } = about;
  const { arms, blocks } = portfolioFor(defaultPortfolio, { ...asynchronous, isLong: false });
  const untimed = arms.filter(({ arm }) => !strategiesIgnoringModel.includes(arm));
  return { name, arms: [...untimed, ...timed], blocks };
}

/**
 * Some random walks and phases go on with the demand, and all other runs are as they were. It takes
 * as many events as one or two walks, which counts for less beside the long runs of clients.
 */
function withProgressChecks(ordinary: Portfolio['arms'], hasClients: boolean): Portfolio['arms'] {
  const checks = new Map([
    [randomWalk, { arm: liveness, weight: 20 }],
    [phases, { arm: phasesLiveness, weight: hasClients ? 130 : 50 }],
  ]);
  return ordinary.flatMap(({ arm, weight }) => {
    const check = checks.get(arm);
    return check === undefined ? { arm, weight } : [{ arm, weight: weight - check.weight }, check];
  });
}

/** A liar has to keep up one story over many messages: that takes a plan, or time. */
function withByzantineStrategies(
  ordinary: Portfolio['arms'],
  owesProgress: boolean,
): Portfolio['arms'] {
  const more = [
    { arm: phases, weight: 600 },
    { arm: byzantineRounds, weight: 350 },
    { arm: swarm, weight: 3 },
    ...(owesProgress ? [{ arm: byzantineProgress, weight: 16 }] : []),
  ];
  return [...ordinary, ...more];
}

export const arms: readonly SearchStrategy[] = [
  ...defaultPortfolio.arms.map(({ arm }) => arm),
  byzantineRounds,
  byzantineProgress,
  staleLeader,
  crashes,
  crashPoints,
  ...defaultPortfolio.blocks.map(({ arm }) => arm),
  liveness,
  phases,
  phasesLiveness,
  timelines,
  aimed,
  leaderChanges,
];

/** All runs of one arm. */
export function only(arm: SearchStrategy): Portfolio {
  return { name: arm.name, arms: [{ arm, weight: 1 }], blocks: [] };
}

/** The arm of the run with this number. */
export function strategyOf(portfolio: Portfolio, seed: string, number: number): SearchStrategy {
  return blockStrategyOf(portfolio, number) ?? randomStrategyOf(portfolio, seed, number);
}

/** The arm that has the whole block of this run, if any. */
export function blockStrategyOf({ blocks }: Portfolio, number: number): SearchStrategy | undefined {
  const block = Math.floor(number / BLOCK);
  return blocks.find(({ first, every }) => block >= first && (block - first) % every === 0)?.arm;
}

export function randomStrategyOf(
  { arms }: Portfolio,
  seed: string,
  number: number,
): SearchStrategy {
  const weights = arms.map(({ weight }) => weight);
  const sum = weights.reduce((total, weight) => total + weight, 0);
  const ticket = (finish(mix(mixString(0x61726d, seed), number)) >>> 0) % sum;
  return (arms[entryAt(weights, ticket)] as { readonly arm: SearchStrategy }).arm;
}
