/** One scripted run of a class with lies, and its check of progress. */
import type { World } from '../../engine/index.ts';
import { namesProgressAfterLies } from '../../faults/index.ts';
import { finishRun, type Played, type SearchContext, type Watch } from '../search-strategy.ts';
import { withCheckAfterLies } from '../strategies/member-check.ts';
import { Driver } from './driver.ts';
import { libraryOf } from './library.ts';
import { SINGLE_LIES } from './odds.ts';
import { drawScript, playScript } from './script.ts';
import { SingleLies } from './single-lies.ts';

/** A world that continues another run has its history already. */
export function mayBeScripted({ scope }: SearchContext, { world, hasLyingClass }: Driver): boolean {
  const isNew = world.eventIndex < 0;
  return hasLyingClass && isNew && scope.lies > 0 && world.adversary?.readsHeaders === true;
}

export function scriptedRun(
  context: SearchContext,
  number: number,
  driver: Driver,
  watch?: Watch,
): Played {
  const { world } = driver;
  const { strategy } = world.draws;
  const library = libraryOf(context, strategy);
  const before = world.counters.events;
  const cast = { scope: context.scope, phases: library.phases };
  const opponents = new SingleLies(driver, library);
  const script = drawScript(driver, world.nodes.length, opponents.kind);
  driver.during(() => playScript(driver, script, { ...cast, opponents }));
  const played = finishRun(context, number, world, world.counters.events - before);
  const isChecked = opponents.haveLied && driver.percent(SINGLE_LIES.progress[opponents.kind]);
  if (!isChecked || !namesProgressAfterLies(world)) return played;

  const withoutLies = (): World => {
    const truthful = new Driver(context.copy(number, strategy), 0, driver.mostEvents);
    truthful.during(() => playScript(truthful, script, { ...cast, opponents: null }));
    return truthful.world;
  };
  return withCheckAfterLies(context, number, played, withoutLies, watch);
}
