/** The `turns` strategy: turns of a quorum, continued from rare states of one node. */
import { timed } from '../../engine/index.ts';
import { Rng } from '../rng.ts';
import type { Runs, SearchContext, SearchStrategy } from '../search-strategy.ts';
import { crashes } from '../strategies/crashes.ts';
import { timelines } from '../strategies/timelines.ts';
import { Explorer } from './explorer.ts';

/** Its runs are few and long, so that its store fills while other strategies keep their runs. */
const HORIZONS_PER_RUN = 3;

/** One run of `seeded-turns` in this many is long enough for its store to fill. */
const DEEP_ODDS = 128;
const DEEP_EVENTS = 10_000;

export const turns: SearchStrategy = {
  name: 'turns',
  source: 'turns of a quorum, continued from rare states of one node (Schism)',
  begin(context) {
    const explorer = new Explorer(context);
    return unlessSynchronous(context, (number, watch) => {
      const rng = new Rng(context.seedOf(number));
      return explorer.run(rng, HORIZONS_PER_RUN * context.scope.horizon, watch);
    });
  },
};

export const seededTurns: SearchStrategy = {
  name: 'seeded-turns',
  source: 'turns, continued only from states of the same run, so that its seed repeats it (Schism)',
  begin: (context) =>
    unlessSynchronous(context, (number, watch) => {
      const rng = new Rng(context.seedOf(number));
      const budget = rng.below(DEEP_ODDS) === 0 ? DEEP_EVENTS : context.scope.horizon / 2;
      return new Explorer(context).run(rng, budget, watch);
    }),
};

/** A turn delays messages, which a protocol that assumes synchrony need not survive. */
export function unlessSynchronous(context: SearchContext, run: Runs['run']): Runs {
  if (context.copy(0, timed).protocol.assumesSynchrony !== true) return { run };
  return (context.scope.faults === undefined ? crashes : timelines).begin(context);
}
