/** The runs of one strategy within a block, each under the protocol's time limit. */
import type { Played, Runs, SearchContext, SearchStrategy } from './search-strategy.ts';
import { phases, restarts } from './phases/index.ts';
import { withReadProbe } from './read-probe/index.ts';
import { crashPoints } from './strategies/crash-points.ts';
import { beginRuns } from './class-runs.ts';
import { staleLeader } from './strategies/stale-leader.ts';
import { phasesLiveness, stalls } from './strategies/stalls.ts';
import { takeover } from './strategies/takeover.ts';
import { randomWalk } from './strategies/untimed.ts';

/** The strategies whose runs the read probe follows. Each of their runs is independent. */
const PROBED = [
  phases,
  stalls,
  phasesLiveness,
  restarts,
  crashPoints,
  staleLeader,
  takeover,
  randomWalk,
];

/** A search and a property both begin here, so that a seed gives them the same run. */
export function beginProbedRuns(strategy: SearchStrategy, context: SearchContext): Runs {
  const runs = beginRuns(strategy, context);
  const isProbed = context.scope.probesReads === true && PROBED.includes(strategy);
  return isProbed ? withReadProbe(runs, context) : runs;
}

export function beginBlock(strategy: SearchStrategy, context: SearchContext): Runs {
  let runs = beginProbedRuns(strategy, context);
  if (runs.inSlices !== undefined) return runs;
  /** The runs from which the strategy may have learned. */
  const earlier: number[] = [];
  let hasLongRuns = false;

  /** A run that was given up has changed what the strategy knows, so the block begins anew. */
  function runAgain(number: number): Played {
    hasLongRuns = true;
    runs = beginProbedRuns(strategy, context);
    for (const one of earlier) runs.run(one);
    return runs.run(number);
  }

  return {
    ...runs,
    run(number) {
      const play = (): Played => runs.run(number);
      const played = hasLongRuns ? play() : context.supervised(play, () => runAgain(number));
      if (played.repeat !== undefined || played.tape !== undefined) earlier.push(number);
      return played;
    },
  };
}
