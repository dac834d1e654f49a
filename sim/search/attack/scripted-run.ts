/** One scripted run of a class with lies, and its check of progress. */
import type { World } from '../../engine/index.ts';
import { namesProgressAfterLies } from '../../faults/index.ts';
import { finishRun, type Played, type SearchContext, type Watch } from '../search-strategy.ts';
import { withCheckAfterLies } from '../progress/class-runs.ts';
import { BorrowedLies } from './borrowed-lies.ts';
import { Driver } from './driver.ts';
import { EditedLies, MalformedLies, RepeatedVotes } from './edited-lies.ts';
import { libraryOf } from './library.ts';
import { SCRIPT } from './odds.ts';
import { drawScript, playScript } from './script.ts';

/** A lie takes two events, and a run may have a hundred lies. */
const HORIZONS = 4;

const LIES = {
  borrowed: BorrowedLies,
  edited: EditedLies,
  repeated: RepeatedVotes,
  malformed: MalformedLies,
};

/** A world that continues another run has its history already. */
export function mayBeScripted({ scope }: SearchContext, { world, hasLyingClass }: Driver): boolean {
  const isNew = world.eventIndex < 0;
  return hasLyingClass && isNew && scope.lies > 0 && world.adversary?.readsHeaders === true;
}

/** Null, with the world unchanged, if it has drawn borrowed lies and there is nothing to borrow. */
export function scriptedRun(
  context: SearchContext,
  number: number,
  world: World,
  watch?: Watch,
): Played | null {
  const events = HORIZONS * context.scope.horizon;
  const driver = new Driver(world, context.seedOf(number) + 1, events);
  const { strategy } = world.draws;
  const library = libraryOf(context, strategy);
  const before = world.counters.events;
  const cast = { scope: context.scope, phases: library.phases };
  const kind = driver.oneOf(SCRIPT.kinds);
  if (kind === 'borrowed' && library.messages.length === 0) return null;
  const script = drawScript(driver, world.nodes.length, kind);
  const opponents = new LIES[kind](driver, library, script);
  driver.during(() => playScript(driver, script, { ...cast, opponents }));
  const played = finishRun(context, number, world, world.counters.events - before);
  const isChecked = opponents.haveLied && driver.percent(SCRIPT.progress[kind]);
  if (!isChecked || !namesProgressAfterLies(world)) return played;

  const withoutLies = (): World => {
    const truthful = new Driver(context.copy(number, strategy), 0, events);
    truthful.during(() => playScript(truthful, script, { ...cast, opponents: null }));
    return truthful.world;
  };
  return withCheckAfterLies(context, number, played, withoutLies, watch);
}
