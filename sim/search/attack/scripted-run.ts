/** One scripted run of a class with lies, and its check of progress. */
import type { World } from '../../engine/index.ts';
import { checksProgressAfterLies } from '../../progress/index.ts';
import { finishRun, type Played, type SearchContext, type Watch } from '../search-strategy.ts';
import { withCheckOfLies } from '../class-runs.ts';
import { BorrowedLies } from './borrowed-lies.ts';
import { Driver } from './driver.ts';
import { EditedLies, FarLies, MalformedLies, RepeatedVotes } from './edited-lies.ts';
import { ForgedProofs } from './forged-proofs.ts';
import { applyLibrary, libraryOf, type Library } from './library.ts';
import { SCRIPT, type KindOfLies } from './odds.ts';
import { drawScript, EMPTY_SCRIPT, playScript, type ScriptedOpponents } from './script.ts';
import { drawPlan, drawsTimedViews, lengthOf, playTimedViews } from './timed-views.ts';
import { UnsignedLies } from './unsigned-lies.ts';

/** A lie takes two events, and a run may have a hundred lies. */
const HORIZONS = 4;

const NO_CALM_END = { calmAfter: 0 };
/** A false body does harm only if its block is decided. */
const UNCUT_VIEWS = { rough: ['none', 'none', 'none', 'none'] } as const;

const LIES = {
  forged: ForgedProofs,
  borrowed: BorrowedLies,
  edited: EditedLies,
  unsigned: UnsignedLies,
  far: FarLies,
  repeated: RepeatedVotes,
  malformed: MalformedLies,
};

/** A world that continues another run has its history already. */
export function mayBeScripted({ scope }: SearchContext, { world, hasLyingClass }: Driver): boolean {
  const isNew = world.eventIndex < 0;
  return hasLyingClass && isNew && scope.lies > 0;
}

function drawKind(driver: Driver, library: Library): KindOfLies {
  const { hasUnsigned, certificates, isChain, proposesFromTimer } = library;
  const sort = isChain || proposesFromTimer ? 'chain' : 'other';
  if (driver.percent(SCRIPT.far)) return 'far';
  if (hasUnsigned && driver.percent(SCRIPT.unsigned[sort])) return 'unsigned';
  if (certificates.length > 0 && driver.percent(SCRIPT.forged[sort])) return 'forged';
  return driver.oneOf(SCRIPT.kinds);
}

/** Null, with the world unchanged, if it has drawn borrowed lies and there is nothing to borrow. */
export function scriptedRun(
  context: SearchContext,
  number: number,
  world: World,
  watch?: Watch,
): Played | null {
  const { events, isLong } = lengthOf(context, number, HORIZONS);
  const driver = new Driver(world, context.seedOf(number) + 1, events);
  const { strategy } = world.draws;
  const library = libraryOf(context);
  const before = world.counters.events;
  const kind = drawKind(driver, library);
  if (kind === 'borrowed' && library.messages.length === 0) return null;
  const isTimed = drawsTimedViews(driver, library);
  const drawsCheck = (): boolean =>
    driver.percent(SCRIPT.progress[kind]) && checksProgressAfterLies(world);
  const wantsCheck = isTimed && drawsCheck();
  // A check takes the place of the last calm views.
  const plan = isTimed && {
    ...drawPlan(driver, library, isLong),
    ...(wantsCheck && NO_CALM_END),
    ...(kind === 'unsigned' && UNCUT_VIEWS),
  };
  const script = plan
    ? { ...EMPTY_SCRIPT, earlierRounds: plan.calmBefore }
    : drawScript(driver, world.nodes.length, kind);
  const play = (by: Driver, opponents: ScriptedOpponents | null): void => {
    applyLibrary(by, library);
    by.during(() => {
      if (plan) playTimedViews(by, plan, { context, profile: library, opponents });
      else playScript(by, script, { scope: context.scope, phases: library.phases, opponents });
    });
  };
  const opponents = new LIES[kind](driver, library, script);
  play(driver, opponents);
  const played = finishRun(context, number, world, world.counters.events - before);
  const isChecked = isTimed ? wantsCheck : drawsCheck();
  if (!opponents.hasLied || !isChecked) return played;

  const withoutLies = (): World => {
    const truthful = new Driver(context.copy(number, strategy), 0, events);
    play(truthful, null);
    return truthful.world;
  };
  return withCheckOfLies(context, number, played, { control: withoutLies }, watch);
}
