/** The one judge of the time that Schism adds to a run, at every entry point. */
import { endOf, failureKey, FINAL_CHECK, ModuleError, namesIn } from '../../engine/index.ts';
import {
  ENDED_EARLY,
  noteAbandoned,
  noteOutcome,
  NotSimulatedError,
  tallyOf,
} from '../../engine/index.ts';
import type { Monitor, World } from '../../engine/index.ts';
import { runsOfErrors } from '../search-strategy.ts';
import { lengthen, statesWaits, waitsIn, withWholePhase } from './lengthen.ts';
import type { Playing, Repeater, Run } from './player.ts';

type Outcome = Run | ModuleError | NotSimulatedError;

/** The run without faults is the verdict if the service stops working even there. */
type Judgement = 'counts' | 'length-alone' | Run;

/** A run that is longer than the test has asked for. */
interface LongRun {
  /** It lasts at least until then. */
  readonly untilUs: number;
  /** A crash is judged like a rule, because the test has stated a duration that it outlasts. */
  readonly excusesCrashes?: boolean;
}

const MINUTE_US = 60_000_000;

/** The checks that report an uncaught error. That is a bug whether or not it needs a fault. */
const CRASHES = new Set([
  'programs/no-uncaught-error',
  'programs/no-unhandled-exception',
  'programs/comes-back',
  'service/no-exit',
]);

function* outcomeOf(playing: Playing): Generator<void, Outcome, void> {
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

/** The test has not asked for a long run, so a limit that only such a run meets is no verdict. */
export function* unlessLimited(player: Repeater, playing: Playing, usual: Run): Playing {
  const long = yield* outcomeOf(playing);
  if (!(long instanceof Error)) return withAbandonedOf(usual.world, long);
  if (long instanceof ModuleError && (yield* judgeAddedTime(player, long)) === 'counts') throw long;
  noteAbandoned(usual.world, 'long-run', long, accuserIn(long));
  return withAbandonedOf(usual.world, yield* usual.again());
}

/** A run that takes the place of another still tells the phases that were given up after that. */
function withAbandonedOf(earlier: World, run: Run): Run {
  const notes = earlier.outcomes?.filter(({ outcome }) => outcome === 'abandoned') ?? [];
  if (notes.length === 0) return run;
  for (const note of notes) noteOutcome(run.world, note);
  return {
    ...run,
    *again(watch) {
      return withAbandonedOf(earlier, yield* run.again(watch));
    },
  };
}

/** False for a crash, and in the run that is to show why this check has ended early. */
function mayBeExcused(id: string, { config }: World, long: LongRun | undefined): boolean {
  if (CRASHES.has(id) && long?.excusesCrashes !== true) return false;
  return ![ENDED_EARLY, `${ENDED_EARLY}: ${id}`].includes(config.stopsAtWarning ?? '');
}

/**
 * Gives a run the time that its checks wait for, and returns the run that decides.
 *
 * 1. Invariants that state no wait get one fault-free phase, and any violation in it counts.
 * 2. A rule that is due at the duration fails there, unless the run is `long`.
 * 3. Otherwise the run goes on until no check waits.
 * 4. A violation counts if it lies within the duration, is a crash, or is of an awaited check.
 * 5. Any other counts unless the run without faults has it too. Then that check ends at the
 *    duration, which is a gap, and the run is judged again by the others.
 *
 * For example, at 10 s a worker does not lead yet, so the run goes on. At 20 s a shop is out of
 * test data, as it is without faults. Its rule ends at 10 s, and at 25 s the worker leads: a pass.
 */
export function* conclude(player: Repeater, run: Run, long?: LongRun): Playing {
  const { world, violation, timeline } = run;
  const isLong = long !== undefined;
  if (!isLong && !statesWaits(world)) {
    return yield* unlessLimited(player, withWholePhase(player, run), run);
  }
  if (!isLong && violation && player.usual.dueAtDuration.includes(violation.invariant)) return run;
  const durationUs = Math.max(player.usual.durationUs, isLong ? 0 : timeline.durationUs);
  const addedFromUs = Math.max(endOf(world, durationUs), isLong ? 0 : world.now);
  // The checks for which the run is lengthened. They count even if they fail without faults too.
  const awaited = isLong ? [] : [...waitsIn(world).keys()];
  const leastUs = Math.max(
    long?.untilUs ?? 0,
    monitorOf(world, FINAL_CHECK)?.overtimeUntil?.(world) ?? 0,
  );
  const last = yield* outcomeOf(lengthen(player, run, leastUs));
  // A limit must not cost a failure that has been found.
  if (last instanceof NotSimulatedError && violation !== null && !isLong) return run;

  const id = accuserIn(last);
  if (id === undefined || timeline.checkedUntil?.[id] === 0) return resultOf(last);
  if (!mayBeExcused(id, world, long)) return resultOf(last);
  const isAdded = last instanceof Error || (last.violation?.at ?? 0) > addedFromUs;
  const isAboutFaults = monitorOf(world, id)?.isExcusedBy !== undefined;
  const isJudged = isAboutFaults || (isAdded && !awaited.includes(id));
  const judgement = isJudged ? yield* judgeAddedTime(player, last) : 'counts';
  if (judgement !== 'length-alone') return judgement === 'counts' ? resultOf(last) : judgement;

  // A check that is excused again, within the duration, is left out.
  const untilUs = timeline.checkedUntil?.[id] === undefined ? durationUs : 0;
  const checkedUntil = { ...timeline.checkedUntil, [id]: untilUs };
  const shorter = yield* player.fixed({ ...timeline, checkedUntil });
  const longer = yield* conclude(player, shorter, long);
  // A check of a run's end, such as `finally`, has its evidence only in the shorter run.
  const lacksEvidence = longer.world !== shorter.world && longer.world.unjudged.includes(id);
  return lacksEvidence && !shorter.violation && !longer.violation ? shorter : longer;
}

/**
 * Concludes a long run. A check that fails at its end gets as much time again, because a backoff
 * without a cap waits about as long as the run has lasted.
 */
export function* concludeLong(player: Repeater, run: Run, untilUs: number): Playing {
  const long = yield* conclude(player, run, { untilUs });
  const { world, violation, timeline } = long;
  const isAtEnd = violation !== null && violation.at - world.readyAt >= timeline.durationUs;
  if (!isAtEnd || world.config.recoveryUs !== undefined) return long;
  const laterUs = world.now + timeline.durationUs + MINUTE_US;
  const patient = yield* conclude(player, long, { untilUs: laterUs });
  const isChecked = patient.timeline.checkedUntil?.[violation.invariant] === undefined;
  return patient.violation === null && isChecked ? patient : long;
}
