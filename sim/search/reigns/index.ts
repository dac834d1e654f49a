/**
 * The `reigns` strategy: one leader after another, each with a quorum of its own voters. It checks
 * no progress, because it fires a timer many times in a row, and a correct timeout may then have
 * doubled beyond the deadline.
 */
import { timed, type Strategy } from '../../engine/index.ts';
import { Driver } from '../attack/driver.ts';
import { playedInTime } from '../attack/timed-views.ts';
import { finishRun, type SearchStrategy } from '../search-strategy.ts';
import { Cluster } from './cluster.ts';
import { drawStyle, MOST } from './odds.ts';
import { Reigns } from './reigns.ts';

/** The plan performs the events itself, so the world never asks for a choice. */
const planned: Strategy = { ...timed, name: 'reigns', order: 'untimed' };

export const reigns: SearchStrategy = {
  name: 'reigns',
  source: 'one leader after another, each with a quorum that avoids the one before (Schism)',
  begin: (context) => ({
    run(number, watch) {
      const { scope } = context;
      const world = context.copy(number, planned);
      const before = world.counters.events;
      watch?.(world);
      const cluster = new Cluster(world, context.quorum);
      if (playedInTime(context, number, world, true))
        return finishRun(context, number, world, world.counters.events - before);
      const horizons = MOST.horizons[cluster.rotatesLeaders ? 'rotating' : 'elected'];
      const driver = new Driver(world, context.seedOf(number), horizons * scope.horizon);
      driver.keepsTruths = false;
      const plan = new Reigns({ driver, cluster, scope, style: drawStyle(driver) });
      driver.during(() => plan.play());
      return finishRun(context, number, world, world.counters.events - before);
    },
  }),
};
