/**
 * How late a timer may fire in untimed order. Ordinary timers may be delayed without limit. Lease
 * timers fire on time by their node's clock, because a correct lease protocol assumes bounded
 * clocks.
 */
import type { PendingEvent } from '../event.ts';
import type { NodeView, WorldView } from '../view.ts';
import { sentBefore } from '../network/link-order.ts';
import type { TimerRecord } from '../nodes/node.ts';
import { dueAt, firstInTime } from './in-time.ts';
import type { World } from '../world-interface.ts';

/**
 * The event that must happen before this one, if any: an overdue lease timer, or an older message
 * on a FIFO link.
 */
export function overdueBefore(world: World, event: PendingEvent): PendingEvent | null {
  const oldest = world.keepsOrder ? sentBefore(world.schedule, event)[0] : undefined;
  if (oldest !== undefined) return overdueBefore(world, oldest) ?? oldest;
  if (world.config.pausable !== undefined) return firstInTime(world, event);
  return expiredLease(world, event);
}

/**
 * The earliest lease timer that is due before the event. Those of other nodes count if the event
 * would advance the clock, unless `isLocal`.
 */
function expiredLease(
  world: World,
  event: PendingEvent,
  isLocal = world.protocol.hasLocalLeases === true,
): PendingEvent | null {
  const { leaseTimers } = world.protocol;
  if (leaseTimers === undefined) return null;
  const at = isLocal ? event.at : dueAt(world, event);
  const waitsForOthers = !isLocal && at > world.now;
  let first: TimerRecord | null = null;
  for (const { index, status, timers } of world.nodes) {
    const holdsUpOthers = waitsForOthers && status === 'up' && !world.isByzantine(index);
    if (index !== event.actor && !holdsUpOthers) continue;
    for (const timer of timers.values()) {
      if (!endsLeaseBefore(timer, at, leaseTimers)) continue;
      if (first === null || timer.deadline < first.deadline) first = timer;
    }
  }
  return first === null ? null : world.schedule.timerEvent(first);
}

function endsLeaseBefore(timer: TimerRecord, at: number, leaseTimers: readonly string[]): boolean {
  return timer.armed && timer.deadline < at && leaseTimers.includes(timer.name);
}

/** Whether a lease has ended while its node was paused, so that its state does not show it yet. */
export function hasOverdueLease({ protocol, now }: WorldView, node: NodeView): boolean {
  const { leaseTimers } = protocol;
  // A light world keeps its timers in another form, and the engine confirms what it finds.
  if (leaseTimers === undefined || !('timers' in node && node.timers instanceof Map)) return false;
  const timers = [...node.timers.values()] as TimerRecord[];
  return timers.some((timer) => endsLeaseBefore(timer, now, leaseTimers));
}

/** Fires the lease timers that must precede an event that a schedule has chosen. Returns them. */
export function expireLeases(
  world: World,
  event: PendingEvent,
  { isLocal }: { readonly isLocal?: boolean } = {},
): PendingEvent[] {
  const fired: PendingEvent[] = [];
  while (world.violation === null) {
    const lease = expiredLease(world, event, isLocal);
    if (lease === null || lease === event) break;
    fired.push(lease);
    world.perform(lease);
  }
  return fired;
}
