/** The runs of one strategy within a block, each under the protocol's time limit. */
import type { Played, Runs, SearchContext, SearchStrategy } from './search-strategy.ts';
import { beginRuns } from './strategies/member-check.ts';

export function beginBlock(strategy: SearchStrategy, context: SearchContext): Runs {
  let runs = beginRuns(strategy, context);
  if (runs.inSlices !== undefined) return runs;
  /** The runs from which the strategy may have learned. */
  const earlier: number[] = [];
  let hasLongRuns = false;

  /** A run that was given up has changed what the strategy knows, so the block begins anew. */
  function runAgain(number: number): Played {
    hasLongRuns = true;
    runs = beginRuns(strategy, context);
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
