/** Plays a timed run, and the further ones that the checks of progress need for a verdict. */
import { ModuleError, NotSimulatedError, OPERATIONS_END, type World } from '../../engine/index.ts';
import type { Draw } from '../../faults/index.ts';
import { runsOfErrors, type Played, type RunTimeline, type Watch } from '../search-strategy.ts';
import type { Setting } from './setting.ts';

/** One run. Every call plays it anew, with the same result. */
export type Play = (watch?: Watch) => Generator<void, Played, void>;

export interface Player {
  readonly worldSeed: string;
  /** Independent of the draws of the runs themselves. */
  readonly draw: Draw;
  /** The strategy's own run in this setting. */
  own(setting: Setting): Play;
  /** With `isSettled` it gets no overtime, and ends early once that holds. */
  fixed(timeline: RunTimeline, isSettled?: (world: World) => boolean): Play;
}

/** A run that has been played, and how to repeat it. */
type Repeatable = Played & { readonly play: Play };
export type Attempt = Generator<void, Repeatable, void>;

/** Enough time after the last fault for most rules, but too little for a check's verdict. */
const EXCUSED_US = 10_000_000;
/** How often a run is extended. Behind a rate limit, `recovery` doubles its wait each time. */
export const ROUNDS = 5;
const COMES_BACK = 'programs/comes-back';

export function* playChecked(
  player: Player,
  once: (play: Play, watch?: Watch) => Attempt,
  play: Play,
  watch?: Watch,
): Attempt {
  const first = yield* once(play, watch);
  const second = yield* unlessLimited(player, untilChecked(player, once, first));
  // The test's own rules are written for its own duration.
  const violated = second?.violation?.invariant ?? '';
  const counts = isOfService(violated) || wantedIn(first.world, (id) => id === violated) > 0;
  const last = second && counts ? second : first;
  const { world, violation, timeline } = last;
  const accuserIn = ({ watchers }: World) =>
    watchers.find(({ id }) => id === violation?.invariant)?.monitor;
  const accuser = accuserIn(world);
  if (accuser?.isExcusedBy === undefined || timeline === undefined) return last;

  const exactly = (part: Partial<RunTimeline>) =>
    once(player.fixed({ ...timeline, ...part }, () => false));
  const calm = yield* unlessLimited(player, exactly({ faults: [] }));
  const twin = calm && accuserIn(calm.world);
  if (!twin || !accuser.isExcusedBy(twin, world)) return last;
  const hasStopped = twin.tallied?.(calm.world).some((key) => key.startsWith('lacks progress '));
  if (hasStopped && calm.violation === null) return calm;
  if (last !== first) return first;
  const cut = yield* exactly({ durationUs: durationUntil(world, world.lastFaultAt + EXCUSED_US) });
  // A rule may need more time than that.
  return cut.violation === null ? cut : calm;
}

export const durationUntil = ({ readyAt }: World, atUs: number): number =>
  1000 * Math.ceil((atUs - readyAt) / 1000);

/**
 * The test has not asked for a long run, so a limit that only such a run meets is no verdict. Nor
 * is an error in the test's own code that the length alone causes, as when it runs out of data.
 */
export function* unlessLimited<Result>(
  player: Player,
  work: Generator<void, Result, void>,
): Generator<void, Result | null, void> {
  try {
    return yield* work;
  } catch (error) {
    if (error instanceof NotSimulatedError) return null;
    if (error instanceof ModuleError && (yield* throwsWithoutFaults(player, error))) return null;
    throw error;
  }
}

function* throwsWithoutFaults(player: Player, error: ModuleError): Generator<void, boolean, void> {
  const timeline = runsOfErrors.get(error)?.timeline;
  if (timeline === undefined) return false;
  if (timeline.faults.length === 0) return true;
  try {
    yield* player.fixed({ ...timeline, faults: [] })();
    return false;
  } catch (other) {
    if (other instanceof ModuleError) return true;
    if (other instanceof NotSimulatedError) return false;
    throw other;
  }
}

export const isEventually = (id: string): boolean => id.startsWith('eventually/');
/** The checks of progress that the test's own rules and operations bring. */
const isOfTest = (id: string): boolean => isEventually(id) || id === OPERATIONS_END;
/** A crash loop may end too, as when each start fails until an old lease has expired. */
const mayRecover = (id: string): boolean => isOfTest(id) || id === COMES_BACK;
const isOfService = (id: string): boolean => id.startsWith('service/');

function wantedIn(world: World, isAsked: (id: string) => boolean): number {
  const asked = world.watchers.filter(({ id }) => isAsked(id));
  return Math.max(0, ...asked.map(({ monitor }) => monitor.overtimeUntil?.(world) ?? 0));
}

/** The same faults, with clients that go on while a check is in doubt. */
function* untilChecked(
  player: Player,
  once: (play: Play) => Attempt,
  run: Repeatable,
  round = 1,
): Attempt {
  const { world, violation, timeline } = run;
  const { quietUs, recoveryUs } = world.config;
  // Clients that never stop have already gone on, in the run's overtime.
  if (quietUs === undefined || violation || !timeline) return run;
  // With a stated recovery time, `withRecoveryTime` extends the run for the test's own checks.
  const isAsked = (id: string) => recoveryUs === undefined || !isOfTest(id);
  const untilUs = wantedIn(world, isAsked);
  if (untilUs <= world.now) return run;
  const isOpen = (id: string) =>
    isOfService(id) || (isAsked(id) && wantedIn(world, (other) => other === id) > 0);
  const isSettled = (one: World) => one.now >= world.now && !wantedIn(one, isOpen);
  const durationUs = durationUntil(world, untilUs);
  const next = yield* once(player.fixed({ ...timeline, durationUs }, isSettled));
  if (next.world.now < untilUs || round === ROUNDS) return next;
  return yield* untilChecked(player, once, next, round + 1);
}

/**
 * The run without its wait for a restart, if an `always` rule fails in that wait and does so even
 * without faults. Such a rule is written for the test's own duration.
 */
export function* withinDuration(
  player: Player,
  once: (play: Play) => Attempt,
  run: Repeatable,
  durationUs: number,
): Attempt {
  const { world, violation, timeline } = run;
  if (!timeline || !violation?.invariant.startsWith('always/')) return run;
  if (violation.at - world.readyAt <= durationUs) return run;
  const exactly = (part: Partial<RunTimeline>): Attempt =>
    once(player.fixed({ ...timeline, ...part }, () => false));
  const cut = yield* exactly({ durationUs });
  const awaitsRestart = wantedIn(cut.world, (id) => id === COMES_BACK) > 0;
  if (cut.violation !== null || !awaitsRestart) return run;
  const calm = yield* unlessLimited(player, exactly({ faults: [] }));
  return calm?.violation?.invariant === violation.invariant ? cut : run;
}

/** Repeats a run that has ended before a check of progress has had its recovery time. */
export function* withRecoveryTime(
  player: Player,
  attempt: (play: Play) => Attempt,
  run: Repeatable,
): Attempt {
  let last = run;
  // Most leases end early, and then the shorter run is enough.
  for (const share of [1 / 4, 1]) {
    const { world, violation, timeline } = last;
    const isStated = world.config.recoveryUs !== undefined && world.config.quietUs !== undefined;
    const isAsked = (id: string) =>
      violation ? id === violation.invariant && mayRecover(id) : isOfTest(id) && isStated;
    const leftUs = wantedIn(world, isAsked) - world.now;
    if (leftUs <= 0 || timeline === undefined) break;
    const durationUs = durationUntil(world, world.now + share * leftUs);
    const next = yield* unlessLimited(player, attempt(player.fixed({ ...timeline, durationUs })));
    if (next === null || (next.violation === null && next.world.now < durationUs)) break;
    last = next;
  }
  return last;
}
