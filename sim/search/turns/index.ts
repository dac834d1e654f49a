/** The `turns` strategy: turns of a quorum, continued from rare states of one node. */
import { learningRuns } from '../learning.ts';
import { Rng } from '../rng.ts';
import type { SearchStrategy } from '../search-strategy.ts';
import { Explorer } from './explorer.ts';

export const turns: SearchStrategy = {
  name: 'turns',
  source: 'turns of a quorum, continued from rare states of one node (Schism)',
  begin: (context) =>
    learningRuns(context, context.scope.horizon / 2, (seed, events, watch) =>
      new Explorer(context).run(new Rng(seed), events, watch),
    ),
};
