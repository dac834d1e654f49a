/**
 * How late a timer may fire in untimed order. Ordinary timers may be delayed without limit. Lease
 * timers fire on time by their node's clock, because a correct lease protocol assumes bounded
 * clocks.
 */
import type { PendingEvent } from '../event.ts';
import { sentBefore } from '../network/link-order.ts';
import type { TimerRecord } from '../nodes/node.ts';
import { firstInTime } from './in-time.ts';
import type { World } from '../world-interface.ts';

/**
 * The event that must happen before this one, if any: an overdue lease timer of the same node, or
 * an older message on a FIFO link. Relative to other nodes, a node may be arbitrarily slow.
 */
export function overdueBefore(world: World, event: PendingEvent): PendingEvent | null {
  const oldest = world.keepsOrder ? sentBefore(world.schedule, event)[0] : undefined;
  if (oldest !== undefined) return overdueBefore(world, oldest) ?? oldest;
  if (world.config.pausable !== undefined) return firstInTime(world, event);
  return expiredLease(world, event);
}

/** The earliest lease timer of the event's node that is due before the event. */
function expiredLease(world: World, event: PendingEvent): PendingEvent | null {
  const { leaseTimers } = world.protocol;
  const node = world.nodes[event.actor];
  if (leaseTimers === undefined || node === undefined) return null;
  let first: TimerRecord | null = null;
  for (const timer of node.timers.values()) {
    if (!timer.armed || timer.deadline >= event.at || !leaseTimers.includes(timer.name)) continue;
    if (first === null || timer.deadline < first.deadline) first = timer;
  }
  return first === null ? null : world.schedule.timerEvent(first);
}

/** Fires the lease timers that must precede an event that a schedule has chosen. Returns them. */
export function expireLeases(world: World, event: PendingEvent): PendingEvent[] {
  const fired: PendingEvent[] = [];
  while (world.violation === null) {
    const lease = expiredLease(world, event);
    if (lease === null || lease === event) break;
    fired.push(lease);
    world.perform(lease);
  }
  return fired;
}
