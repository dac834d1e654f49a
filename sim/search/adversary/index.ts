/** The `adversary` strategy: Byzantine nodes that learn what to say, in light worlds. */
import { timed } from '../../engine/index.ts';
import { learningRuns } from '../learning.ts';
import { hasLightWorld } from '../light/index.ts';
import type { SearchStrategy } from '../search-strategy.ts';
import { turns } from '../turns/index.ts';
import { Dice } from '../attack/dice.ts';
import { Explorer } from './explorer.ts';

/** Most runs make a few attempts. */
const USUAL_STEPS = 400;

export const adversary: SearchStrategy = {
  name: 'adversary',
  source:
    'lies from other attempts, continued from states in which correct nodes conflict (Schism)',
  begin(context) {
    const { scope } = context;
    const model = context.copy(0, timed);
    const correct = model.correctNodes.length;
    const hasLies = scope.lies > 0 && correct > 0 && correct < model.nodes.length;
    if (!hasLies || !hasLightWorld(model, scope)) return turns.begin(context);
    return learningRuns(context, USUAL_STEPS, (seed, steps, watch) =>
      new Explorer(context, context.copy(0, timed)).run(new Dice(seed), steps, watch),
    );
  },
};
