/**
 * How late a timer may be in untimed order. Any timer may wait for ever, but one that ends a lease
 * would then break a protocol that is right: it promises only what holds while clocks keep to a
 * bound. So these fire in time, by the clock of their node.
 */
import type { PendingEvent } from '../event.ts';
import { sentBefore } from '../network/link-order.ts';
import type { TimerRecord } from '../nodes/node.ts';
import { firstInTime } from './in-time.ts';
import type { World } from '../world-interface.ts';

/**
 * The timer of the same node that has to fire before this event may happen there, if any. Only the
 * node's own order counts: beside others it may be as slow as it likes. On a link that keeps its
 * order, the oldest message comes first.
 */
export function overdueBefore(world: World, event: PendingEvent): PendingEvent | null {
  const oldest = world.keepsOrder ? sentBefore(world.schedule, event)[0] : undefined;
  if (oldest !== undefined) return overdueBefore(world, oldest) ?? oldest;
  if (world.config.pausable !== undefined) return firstInTime(world, event);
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
