/**
 * Judges the exit of a program in a long outage. An early exit fails the test, as it would in a
 * usual run. A later one only warns: no program has to wait for minutes, and the test need not name
 * its supervisor. But neither a defect nor a missing listener is a way to give up.
 */
import { NO_LISTENER, showsDefect, type Violation } from '../../engine/index.ts';
import type { TimedFault } from '../../faults/index.ts';
import { judgeAddedTime } from './added-time.ts';
import type { Playing, Repeater, Run } from './player.ts';

const SECOND = 1_000_000;
const EXITS = ['programs/no-uncaught-error', 'service/no-exit'];
/** The longest fault of a usual run. A timeout of 10 s may have begun just before the outage. */
const EARLY_US = 9.5 * SECOND;

export function exitIn({ violation }: Run): Violation | null {
  return violation !== null && EXITS.includes(violation.invariant) ? violation : null;
}

/** The longest fault. In a run near a saved one, others may precede it. */
export function outageIn({ timeline }: Run): TimedFault | undefined {
  return timeline.faults.toSorted((a, b) => (b.forUs ?? 0) - (a.forUs ?? 0))[0];
}

/** Returns the run that decides: `long`, or `usual` with a warning if a program has given up. */
export function* judgeOutage(player: Repeater, long: Run, usual: Run): Playing {
  const exit = exitIn(long);
  const outage = outageIn(long);
  if (exit === null || outage === undefined) return long;
  if (showsDefect(exit.message, exit.key) || exit.key?.includes(NO_LISTENER)) return long;
  const afterUs = exit.at - long.world.readyAt - outage.atUs;
  if (afterUs < EARLY_US || !(yield* hasGivenUp(player, long))) return long;
  // A program that also exits without faults has not given up.
  if ((yield* judgeAddedTime(player, long)) !== 'counts') return long;
  usual.world.excusedExit = { message: exit.message, fault: outage.fault.kind, afterUs };
  return usual;
}

/** Whether the outage has caused the exit, and not the return of the server. */
function* hasGivenUp(player: Repeater, long: Run): Generator<void, boolean, void> {
  const { world, timeline } = long;
  if (world.faultsPending > 0 || outageIn(long)?.fault.kind === 'pause') return true;
  // The last attempt may time out after the outage. Then it does so as well if that goes on.
  const durationUs = world.now - world.readyAt + SECOND;
  const faults = timeline.faults.map((one) => (one.forUs ? { ...one, forUs: durationUs } : one));
  const endless = yield* player.fixed({ ...timeline, faults, durationUs });
  return exitIn(endless) !== null && endless.world.faultsPending > 0;
}
