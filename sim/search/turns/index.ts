/** The `turns` strategy: turns of a quorum, continued from rare states of one node. */
import { timed } from '../../engine/index.ts';
import { Rng } from '../rng.ts';
import { learningTime } from '../run-length.ts';
import type { Runs, SearchContext, SearchStrategy } from '../search-strategy.ts';
import { crashes } from '../strategies/crashes.ts';
import { timelines } from '../strategies/timelines.ts';
import { Explorer } from './explorer.ts';

export const turns: SearchStrategy = {
  name: 'turns',
  source: 'turns of a quorum, continued from rare states of one node (Schism)',
  begin: (context) =>
    unlessSynchronous(context, (number, watch) => {
      const rng = new Rng(context.seedOf(number));
      const events = learningTime(context, number, context.scope.horizon / 2);
      return new Explorer(context).run(rng, events, watch);
    }),
};

/** A turn delays messages, which a protocol that assumes synchrony need not survive. */
export function unlessSynchronous(context: SearchContext, run: Runs['run']): Runs {
  if (context.copy(0, timed).protocol.assumesSynchrony !== true) return { run };
  return (context.scope.faults === undefined ? crashes : timelines).begin(context);
}
