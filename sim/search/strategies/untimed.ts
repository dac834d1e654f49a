/** The strategies that only pick each next event, with their names and sources. */
import { untimedStrategy, type SearchStrategy } from '../search-strategy.ts';
import { commandWalks } from './command-walk.ts';
import { endRun } from './end-run.ts';
import { Follow } from './follow.ts';
import { Pct } from './pct.ts';
import { Pos } from './pos.ts';
import { Quorums } from './quorums.ts';
import { RandomWalk, swarmWalk } from './random-walk.ts';
import { Rounds } from './rounds.ts';

const ordinaryWalk = untimedStrategy(
  'random-walk',
  'Thomson, Donaldson and Betts, Concurrency testing using controlled schedulers, TOPC 2016',
  (seed) => new RandomWalk(seed),
  endRun,
);

/** Where walks go command by command, some stay ordinary. */
const ORDINARY_ONE_IN = 8;

export const randomWalk: SearchStrategy = {
  ...ordinaryWalk,
  begin(context) {
    const ordinary = ordinaryWalk.begin(context);
    if (context.scope.hasOnlyCommands !== true) return ordinary;
    const byCommand = commandWalks(context);
    return {
      run(number, watch) {
        const isOrdinary = context.seedOf(number) % ORDINARY_ONE_IN === 0;
        return (isOrdinary ? ordinary : byCommand).run(number, watch);
      },
    };
  },
};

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
