/** The `attack` strategy: it tries to make two quorums decide differently. */
import { isEventual, type World } from '../../engine/index.ts';
import { finishRun, type Played, type SearchContext } from '../search-strategy.ts';
import type { SearchStrategy, Watch } from '../search-strategy.ts';
import { endRun, LATEST_CHECK_US, withProgressCheck } from '../strategies/end-run.ts';
import { checkUnderAttack } from '../strategies/byzantine-progress.ts';
import { Attack } from './attack.ts';
import { Driver, planned } from './driver.ts';
import { applyLibrary, libraryOf } from './library.ts';
import { PERCENT } from './odds.ts';
import { mayBeScripted, scriptedRun } from './scripted-run.ts';
import { playedInTime } from './timed-views.ts';

/** A plan mostly ends long before this many horizons. */
const HORIZONS = 3;
/** The least share of runs, in percent, after which the correct nodes must make progress. */
const PROGRESS_CHECKS = { usual: 5, stalled: 60 };

export const attack: SearchStrategy = {
  name: 'attack',
  source: 'one node decides alone, and attackers deceive the next quorum (Schism)',
  begin: (context) => ({
    run(number, watch) {
      const world = context.copy(number, planned);
      watch?.(world);
      const driver = new Driver(world, context.seedOf(number), HORIZONS * context.scope.horizon);
      const library = mayBeScripted(context, driver) ? libraryOf(context) : null;
      if (library === null) return planRun(context, number, driver, watch);
      applyLibrary(driver, library);
      const isChecked = driver.percent(PERCENT.underAttack);
      const check = isChecked ? checkUnderAttack(context, number, world, library, watch) : null;
      if (check?.violation) return check;
      const isScripted = driver.percent(library.isChain ? PERCENT.scriptedChain : PERCENT.scripted);
      const scripted = isScripted ? scriptedRun(context, number, world, watch) : null;
      const played = scripted ?? planRun(context, number, driver, watch);
      return { ...played, events: played.events + (check?.events ?? 0) };
    },
  }),
};

function planRun(context: SearchContext, number: number, driver: Driver, watch?: Watch): Played {
  const { world } = driver;
  const before = world.counters.events;
  // A check of progress takes the place of the last calm views.
  if (world.adversary === null && playedInTime(context, number, world, !owesProgress(world))) {
    const end = world.now <= LATEST_CHECK_US && owesProgress(world) ? endRun : finishRun;
    return end(context, number, world, world.counters.events - before, watch);
  }
  const plan = new Attack(driver, context);
  driver.during(() => plan.play());
  const events = world.counters.events - before;
  if (!owesProgress(world)) return finishRun(context, number, world, events);
  const isChecked = driver.percent(PROGRESS_CHECKS[plan.hasStalled ? 'stalled' : 'usual']);
  return (isChecked ? withProgressCheck : endRun)(context, number, world, events, watch);
}

/** The search itself counts as one pending fault. More are those of the scenario's timeline. */
function owesProgress({ config, adversary, faultsPending }: World): boolean {
  const owed = config.invariants.filter((one) => adversary === null || one.correctOnly === true);
  return faultsPending === 1 && owed.some(isEventual);
}
