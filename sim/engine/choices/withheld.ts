/** To withhold a message or a write is a fault: no progress is owed meanwhile. */
import { EventKind, type PendingEvent } from '../event.ts';
import { isTimer } from '../pending-events.ts';
import type { World } from '../world-interface.ts';
import { mayHappen } from './may-happen.ts';

/** Looks are so far apart, for each goes through all that is pending. */
export const LOOK_US = 100_000;

/** Whether the event that is happening, or one that could, is overdue. Never in timed order. */
export function isWithholding(world: World, present: PendingEvent): boolean {
  if (world.faultsPending > 0) return false;
  let isFound = isOverdue(world, present);
  world.schedule.each((event) => (isFound ||= isOverdue(world, event)));
  return isFound;
}

function isOverdue(world: World, event: PendingEvent): boolean {
  // The time of a timer's event may be that of an earlier deadline.
  if (event.at >= world.now || isTimer(event)) return false;
  return event.kind !== EventKind.fault && mayHappen(world, event);
}
