/**
 * The default search. No strategy is best everywhere, so each run's number selects one at random,
 * and some later blocks go entirely to strategies that learn. For protocols, `allotment.ts`
 * then moves runs between strategies.
 */
import type { FaultModel } from '../faults/index.ts';
import { untimedStrategy, type SearchStrategy } from './search-strategy.ts';
import { attack } from './attack/index.ts';
import { isPaced } from './shapes.ts';
import { aimed } from './strategies/aimed.ts';
import { branch } from './strategies/branch.ts';
import { byzantineProgress } from './strategies/byzantine-progress.ts';
import { ByzantineRounds } from './strategies/byzantine-rounds.ts';
import { coverageGuided } from './strategies/coverage-guided.ts';
import { crashes } from './strategies/crashes.ts';
import { crashPoints } from './strategies/crash-points.ts';
import { Follow } from './strategies/follow.ts';
import { leaderChanges } from './strategies/leader-changes.ts';
import { livenessStrategy } from './strategies/liveness.ts';
import { paced } from './strategies/paced.ts';
import { Pct } from './strategies/pct.ts';
import { phases, phasesLiveness, restarts } from './phases/index.ts';
import { Pos } from './strategies/pos.ts';
import { Quorums } from './strategies/quorums.ts';
import { RandomWalk, swarmWalk } from './strategies/random-walk.ts';
import { Rounds } from './strategies/rounds.ts';
import { staleLeader } from './strategies/stale-leader.ts';
import { swarm } from './strategies/swarm.ts';
import { takeover } from './strategies/takeover.ts';
import { timelines } from './strategies/timelines.ts';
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
  /** Strategies that get every `every`th block from block `first` on. The first match wins. */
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

/** A timed run has 20 times as many events as others, so 1 run in 200 is a tenth of all events. */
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

/** The properties of a world that determine its portfolio. */
export interface AboutWorld {
  readonly mayLie: boolean;
  /** Its invariants about progress hold whatever the Byzantine nodes do. */
  readonly toleratesLies?: boolean;
  /** Safety depends on clocks, as with leases. */
  readonly leansOnClocks: boolean;
  /** Writes are not durable immediately. */
  readonly writesTakeTime: boolean;
  /** Bounded liveness is among its invariants. */
  readonly promisesProgress: boolean;
  /** A liveness invariant needs the whole fault-free phase, which only some strategies give. */
  readonly needsWholePhase?: boolean;
  /** Its protocol treats silence as a crash. */
  readonly assumesSynchrony: boolean;
  /** Its nodes are ordinary programs, which read clocks and may be paused. */
  readonly runsPrograms?: boolean;
  /** The programs are checked as a Raft, so they report roles and terms. */
  readonly runsRaft?: boolean;
  /** The search chooses the length and the load of each run. */
  readonly variesShape?: boolean;
  readonly hasClients?: boolean;
  /** It has leaders, and a client each for an old and a new one. */
  readonly mayServeStale?: boolean;
  /** Its scenario has faults at fixed or random times. */
  readonly hasTimeline?: boolean;
  /** Its runs last longer than those of `swarm`. */
  readonly isLong?: boolean;
  /** Its requirement is checked only at the end of a whole timed run. */
  readonly hasFinalReads?: boolean;
  /** The faults that the user allows. Default: the fully asynchronous model. */
  readonly faults?: FaultModel;
}

/**
 * Adapts the default portfolio to a world. Any other portfolio is returned unchanged.
 * - Byzantine nodes add the Byzantine strategies.
 * - Leases give most runs to `stale-leader`.
 * - A promise of progress adds liveness checks.
 * - Slow writes give every other later block to `crash-points`.
 * - A protocol that assumes synchrony gets only `crashes`.
 * - For programs, a quarter of the runs are timed, because only those have clock jumps, disk faults
 * and an end. `phases` needs roles, which programs report only as a Raft.
 */
export function portfolioFor(portfolio: Portfolio, about: AboutWorld): Portfolio {
  const { mayLie, leansOnClocks, writesTakeTime, promisesProgress, assumesSynchrony } = about;
  const { runsPrograms = false, hasClients = false, isLong = false, faults } = about;
  if (portfolio !== defaultPortfolio) return portfolio;
  if (faults !== undefined) return withinModel(faults, about);
  const { needsWholePhase = false } = about;
  if (assumesSynchrony) return { ...only(crashes), name: portfolio.name };
  const usual = [
    ...(runsPrograms ? portfolio.arms : forProtocols),
    ...(runsPrograms ? timedForPrograms : [{ arm: phases, weight: 400 }]),
    ...(mayLie && !runsPrograms ? [{ arm: attack, weight: 900 }] : []),
    ...(about.runsRaft === true ? forRaftPrograms : []),
    ...(isLong && !runsPrograms ? [{ arm: timelines, weight: 1 }] : []),
    // A liveness check cannot end the faults of a timeline, so a timed run outlasts them.
    ...(needsWholePhase && !promisesProgress ? [wholePhases] : []),
  ];
  const checksProgress = promisesProgress && (!mayLie || needsWholePhase);
  const always = checksProgress ? withProgressChecks(usual, hasClients) : usual;
  const ordinary = leansOnClocks ? [...always, { arm: staleLeader, weight: 1500 }] : always;
  const owesProgress = promisesProgress && about.toleratesLies === true;
  const fixed = mayLie ? withByzantineStrategies(ordinary, owesProgress, runsPrograms) : ordinary;
  // With clients, a block of `turns` takes as long as about nine others.
  const blocksOfTurns = { arm: turns, first: 7, every: hasClients ? 32 : 8 };
  const blocks = runsPrograms ? portfolio.blocks : [blocksOfTurns];
  return {
    name: portfolio.name,
    arms: fixed,
    ...(about.hasFinalReads === true && { bySeed: wholeRuns }),
    ...(!runsPrograms && { later: laterStrategies(about, mayLie && owesProgress) }),
    blocks: writesTakeTime ? [...blocks, { arm: crashPoints, first: 5, every: 2 }] : blocks,
  };
}

/** Each aims at one shape of bug, and is worth its runs once the shallow bugs are ruled out. */
function laterStrategies(
  { mayServeStale = false, leansOnClocks, toleratesLies = false, mayLie, hasClients }: AboutWorld,
  outlivesLiars: boolean,
): NonNullable<Portfolio['later']> {
  // Without clients, as in a paper's model, independent runs soon repeat each other.
  const turnsWithoutClients = { arm: turns, weight: mayLie ? 500 : 270 };
  // With clients they do not, and a run of `turns` costs as much as several others.
  const turnsWithClients = { arm: turns, weight: 0, every: 96 };
  return [
    { arm: restarts, weight: 300 },
    ...(mayServeStale ? [{ arm: takeover, weight: leansOnClocks ? 1500 : 80 }] : []),
    // Its quorums share several nodes, which chance seldom makes fail together.
    ...(toleratesLies && !mayLie ? [{ arm: attack, weight: 300 }] : []),
    ...(outlivesLiars ? [{ arm: phasesLiveness, weight: 100 }] : []),
    hasClients === true ? turnsWithClients : turnsWithoutClients,
  ];
}

/** `quorums` gets the runs of three strategies that were never the first to find a bug. */
const forProtocols = defaultPortfolio.arms
  .filter(({ arm }) => ![swarmWalks, pct, pos].includes(arm))
  .map(({ arm, weight }) => ({ arm, weight: arm === quorums ? 129 : weight }));

const wholeRuns = { arm: timelines, weight: 230, takes: (seed: number) => seed % 4 === 0 };

/** About as many runs as the liveness checks, which these replace. */
const wholePhases = { arm: timelines, weight: 70 };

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
  attack,
];

/**
 * Under a fault model the timed strategies do most of the work. An untimed one can delay events
 * only at nodes that may be paused, so it is used only if there are such nodes and no timeline
 * fixes the times of faults.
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
  const hasTimes = about.hasTimeline === true || about.hasFinalReads === true;
  const mayReorder = (faults.pause !== undefined && !hasTimes) || about.mayLie;
  if (about.runsPrograms === true && about.runsRaft !== true) {
    const takes = (seed: number) => isPaced(seed, about.variesShape === true);
    return { name, arms: timed, bySeed: { arm: paced, weight: 70, takes }, blocks: [] };
  }
  if (about.runsPrograms === true || !mayReorder) return { name, arms: timed, blocks: [] };
  const { faults: _, ...asynchronous } = about;
  const {
    arms,
    later = [],
    blocks,
  } = portfolioFor(defaultPortfolio, { ...asynchronous, isLong: false });
  const within = (all: Portfolio['arms']) =>
    all.filter(({ arm }) => !strategiesIgnoringModel.includes(arm));
  const checks = about.needsWholePhase === true && about.promisesProgress ? [wholePhases] : [];
  return { name, arms: [...within(arms), ...timed, ...checks], later: within(later), blocks };
}

/**
 * Appends a liveness check to some random walks and phases, and leaves all other runs unchanged.
 * The check costs as many events as one or two walks, which matters less when clients make runs
 * long.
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

/** A consistent deception spans many messages, so it needs a planned or a timed strategy. */
function withByzantineStrategies(
  ordinary: Portfolio['arms'],
  owesProgress: boolean,
  runsPrograms: boolean,
): Portfolio['arms'] {
  const more = [
    { arm: phases, weight: 600 },
    { arm: runsPrograms ? byzantineRounds : seededTurns, weight: 350 },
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
  restarts,
  takeover,
  paced,
  attack,
  turns,
  seededTurns,
];

/** A portfolio that uses one strategy for all runs. */
export function only(arm: SearchStrategy): Portfolio {
  return { name: arm.name, arms: [{ arm, weight: 1 }], blocks: [] };
}
