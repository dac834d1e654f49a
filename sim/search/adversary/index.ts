/** The `adversary` strategy: Byzantine nodes that learn what to say, in light worlds. */
import { timed } from '../../engine/index.ts';
import { hasLightWorld } from '../light/index.ts';
import type { SearchContext, SearchStrategy } from '../search-strategy.ts';
import { seededTurns, turns } from '../turns/index.ts';
import { Dice } from './dice.ts';
import { Explorer } from './explorer.ts';

/** The store lasts for one block, so that its runs must fill it. */
const STEPS_PER_RUN = 2000;

/** Most seeded runs make a few attempts. One in `odds` is long enough to learn. */
const SEEDED = { steps: 400, deepSteps: 20_000, odds: 64 };

export const adversary: SearchStrategy = {
  name: 'adversary',
  source: 'lies from other runs, continued from states in which correct nodes conflict (Schism)',
  begin(context) {
    const explorer = explorerFor(context);
    if (explorer === null) return turns.begin(context);
    return {
      run: (number, watch) => explorer.run(new Dice(context.seedOf(number)), STEPS_PER_RUN, watch),
    };
  },
};

export const seededAdversary: SearchStrategy = {
  name: 'seeded-adversary',
  source: 'the adversary, learning only within one run, so that its seed repeats it (Schism)',
  begin: (context) => ({
    run(number, watch) {
      const explorer = explorerFor(context);
      if (explorer === null) return seededTurns.begin(context).run(number, watch);
      const dice = new Dice(context.seedOf(number));
      const steps = dice.below(SEEDED.odds) === 0 ? SEEDED.deepSteps : SEEDED.steps;
      return explorer.run(dice, steps, watch);
    },
  }),
};

/** Null if no node lies to another, or if the world needs the engine. */
function explorerFor(context: SearchContext): Explorer | null {
  const { scope } = context;
  const world = context.copy(0, timed);
  const correct = world.correctNodes.length;
  const hasLies = scope.lies > 0 && correct > 0 && correct < world.nodes.length;
  return hasLies && hasLightWorld(world, scope) ? new Explorer(context, world) : null;
}
