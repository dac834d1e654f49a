/**
 * Withholding a message or a write counts as a fault, so no progress is required meanwhile. So does
 * skipping time in which a timer was due.
 */
import { EventKind, type PendingEvent } from '../event.ts';
import { faultsToCome } from '../outcomes.ts';
import { isTimer } from '../pending-events.ts';
import type { World } from '../world-interface.ts';
import { mayHappen } from './may-happen.ts';

/** The interval between checks. Each check scans all pending events. */
export const LOOK_US = 100_000;

/** Whether the current event or an enabled one is overdue: in timed order, only by overload. */
export function isWithholding(world: World, present: PendingEvent): boolean {
  if (faultsToCome(world) > 0) return false;
  if (world.isEventLate === true && isTimer(present) && isPast(world, present)) return true;
  if (present.kind === EventKind.fault && hasOverdueTimer(world)) return true;
  let isFound = isOverdue(world, present);
  world.schedule.each((event) => (isFound ||= isOverdue(world, event)));
  return isFound;
}

/** Whether the run ends with skipped time in which an event was due. */
export function endsWithSkip(world: World, latestEventAt: number): boolean {
  if (world.now <= latestEventAt || faultsToCome(world) > 0) return false;
  const next = world.next();
  return next !== null && isPast(world, next);
}

/** A fault is never late itself, so only the timers show that time was skipped before it. */
function hasOverdueTimer({ nodes, now }: World): boolean {
  return nodes.some(
    ({ status, timers }) =>
      status === 'up' &&
      [...timers.values()].some(({ armed, deadline }) => armed && deadline + LOOK_US < now),
  );
}

function isOverdue(world: World, event: PendingEvent): boolean {
  // A timer's event may still carry an earlier deadline.
  if (!isPast(world, event) || isTimer(event)) return false;
  return event.kind !== EventKind.fault && mayHappen(world, event);
}

function isPast(world: World, event: PendingEvent): boolean {
  // A short wait at a busy node is normal.
  const graceUs = world.inboxes === undefined ? 0 : LOOK_US;
  return event.at + graceUs < world.now;
}
