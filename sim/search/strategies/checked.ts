/** Plays a timed run, and the further ones that the checks of services need for a verdict. */
import { ModuleError, NotSimulatedError, type World } from '../../engine/index.ts';
import type { Draw } from '../../faults/index.ts';
import type { Played, RunTimeline, Watch } from '../search-strategy.ts';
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
export type Attempt = Generator<void, Played & { readonly play: Play }, void>;

/** Enough time after the last fault for most rules, but too little for a check's verdict. */
const EXCUSED_US = 10_000_000;

export function* playChecked(
  player: Player,
  once: (play: Play, watch?: Watch) => Attempt,
  play: Play,
  watch?: Watch,
): Attempt {
  const first = yield* once(play, watch);
  const longer = untilChecked(player, first);
  const second = longer && (yield* unlessLimited(once(longer)));
  // The test's own rules are written for its own duration.
  const last = second && isOfService(second.violation?.invariant ?? '') ? second : first;
  const { world, violation, timeline } = last;
  const accuserIn = ({ watchers }: World) =>
    watchers.find(({ id }) => id === violation?.invariant)?.monitor;
  const accuser = accuserIn(world);
  if (accuser?.isExcusedBy === undefined || timeline === undefined) return last;

  const exactly = (part: Partial<RunTimeline>) =>
    once(player.fixed({ ...timeline, ...part }, () => false));
  const calm = yield* unlessLimited(exactly({ faults: [] }));
  const twin = calm && accuserIn(calm.world);
  if (!twin || !accuser.isExcusedBy(twin, world)) return last;
  if (last === second) return first;
  const cut = yield* exactly({ durationUs: durationUntil(world, world.lastFaultAt + EXCUSED_US) });
  // A rule may need more time than that.
  return cut.violation === null ? cut : calm;
}

const durationUntil = ({ readyAt }: World, atUs: number) =>
  1000 * Math.ceil((atUs - readyAt) / 1000);

/** The test has not asked for a long run, so a limit that only such a run meets is no verdict. */
export function* unlessLimited<Result>(
  work: Generator<void, Result, void>,
): Generator<void, Result | null, void> {
  try {
    return yield* work;
  } catch (error) {
    if (error instanceof NotSimulatedError || error instanceof ModuleError) return null;
    throw error;
  }
}

export const isOfService = (id: string): boolean => id.startsWith('service/');

/** The same faults, with clients that go on while a check is in doubt. Null if none is. */
function untilChecked(player: Player, { world, violation, timeline }: Played): Play | null {
  // Clients that never stop have already gone on, in the run's overtime.
  if (world.config.quietUs === undefined) return null;
  const wantedIn = (one: World) => {
    const checks = one.watchers.filter(({ id }) => isOfService(id));
    return Math.max(0, ...checks.map(({ monitor }) => monitor.overtimeUntil?.(one) ?? 0));
  };
  if (violation !== null || timeline === undefined || wantedIn(world) <= world.now) return null;
  const durationUs = durationUntil(world, wantedIn(world));
  return player.fixed({ ...timeline, durationUs }, (one) => one.now >= world.now && !wantedIn(one));
}
