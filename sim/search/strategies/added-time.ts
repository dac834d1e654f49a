/**
 * The one judge of the time that a search adds to a run. A test is written for its own duration, so
 * a later failure counts unless the run without faults has it too. Then that check ends at the
 * duration, and the others go on.
 */
import { endOf, failureKey, FINAL_CHECK, ModuleError, namesIn } from '../../engine/index.ts';
import { NotSimulatedError, tallyOf } from '../../engine/index.ts';
import type { Monitor, World } from '../../engine/index.ts';
import { runsOfErrors } from '../search-strategy.ts';
import { lengthen, waitsIn } from './lengthen.ts';
import type { Playing, Repeater, Run } from './player.ts';

type Outcome = Run | ModuleError | NotSimulatedError;

/** The run without faults is the verdict if the service stops working even there. */
type Judgement = 'counts' | 'length-alone' | Run;

export function* outcomeOf(playing: Playing): Generator<void, Outcome, void> {
  try {
    return yield* playing;
  } catch (error) {
    if (error instanceof ModuleError || error instanceof NotSimulatedError) return error;
    throw error;
  }
}

function resultOf(outcome: Outcome): Run {
  if (outcome instanceof Error) throw outcome;
  return outcome;
}

const monitorOf = ({ watchers }: World, invariant: string | undefined): Monitor | undefined =>
  watchers.find(({ id }) => id === invariant)?.monitor;

function accuserIn(outcome: Outcome): string | undefined {
  if (outcome instanceof ModuleError) return outcome.invariant;
  return outcome instanceof Error ? undefined : outcome.violation?.invariant;
}

/** One check may report several failures. Once it has failed, its later reports prove nothing. */
function hasItToo({ violation: calm }: Run, { violation: failed }: Run): boolean {
  if (calm === null || failed === null) return false;
  return calm.at <= failed.at || failureKey(calm) === failureKey(failed);
}

export function* judgeAddedTime(
  player: Repeater,
  failed: Outcome,
): Generator<void, Judgement, void> {
  const id = accuserIn(failed);
  const timeline = (failed instanceof Error ? runsOfErrors.get(failed) : failed)?.timeline;
  if (timeline === undefined) return 'counts';
  // Another check must not end that run first.
  const watch = (world: World): void => {
    if (id !== undefined) world.watchers = world.watchers.filter((one) => one.id === id);
  };
  const calm = yield* outcomeOf(player.fixed({ ...timeline, faults: [], isCalm: true }, watch));
  if (calm instanceof Error) {
    return calm.constructor === failed.constructor ? 'length-alone' : 'counts';
  }
  // The faults of a `schedule` cannot be left out.
  if (failed instanceof Error || calm.world.lastFault !== null) return 'counts';
  const twin = monitorOf(calm.world, id);
  if (twin === undefined) return 'counts';
  const isExcused = monitorOf(failed.world, id)?.isExcusedBy?.(twin, failed.world);
  if (!(isExcused ?? hasItToo(calm, failed))) return 'counts';
  const hasStopped =
    namesIn(tallyOf(twin.tallied?.(calm.world)), 'stopped-without-faults').length > 0;
  return hasStopped ? calm : 'length-alone';
}

/**
 * Gives a run the time that its checks wait for, and returns the run that decides. `longUs` is set
 * for a long run that the search has chosen itself, which lasts at least until then.
 */
export function* conclude(player: Repeater, run: Run, longUs?: number): Playing {
  const { world, violation, timeline } = run;
  const isLong = longUs !== undefined;
  if (!isLong && violation && player.usual.dueAtDuration.includes(violation.invariant)) return run;
  const durationUs = Math.max(player.usual.durationUs, isLong ? 0 : timeline.durationUs);
  const addedFromUs = Math.max(endOf(world, durationUs), isLong ? 0 : world.now);
  // These have no verdict at the duration, so they cannot end there.
  const awaited = isLong ? [] : [...waitsIn(world).keys()];
  const leastUs = Math.max(longUs ?? 0, monitorOf(world, FINAL_CHECK)?.overtimeUntil?.(world) ?? 0);
  const last = yield* outcomeOf(lengthen(player, run, leastUs));
  // A limit must not cost a failure that has been found.
  if (last instanceof NotSimulatedError && violation !== null && !isLong) return run;

  const id = accuserIn(last);
  if (id === undefined || timeline.checkedUntil?.[id] === 0) return resultOf(last);
  const isAdded = last instanceof Error || (last.violation?.at ?? 0) > addedFromUs;
  const isAboutFaults = monitorOf(world, id)?.isExcusedBy !== undefined;
  const isJudged = isAboutFaults || (isAdded && !awaited.includes(id));
  const judgement = isJudged ? yield* judgeAddedTime(player, last) : 'counts';
  if (judgement !== 'length-alone') return judgement === 'counts' ? resultOf(last) : judgement;

  // A check that is excused again, within the duration, is left out.
  const untilUs = timeline.checkedUntil?.[id] === undefined ? durationUs : 0;
  const checkedUntil = { ...timeline.checkedUntil, [id]: untilUs };
  const shorter = yield* player.fixed({ ...timeline, checkedUntil });
  const longer = yield* conclude(player, shorter, longUs);
  // A check of a run's end, such as `finally`, has its evidence only in the shorter run.
  const lacksEvidence = longer.world !== shorter.world && longer.world.unjudged.includes(id);
  return lacksEvidence && !shorter.violation && !longer.violation ? shorter : longer;
}
