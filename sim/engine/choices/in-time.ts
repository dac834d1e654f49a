/**
 * Untimed order under a fault model. A node handles its events in the order in which they are due,
 * and it may fall behind the clock only if the model allows a pause there. Every such schedule is
 * a timed run in which the nodes that fall behind are paused.
 */
import type { PendingEvent } from '../event.ts';
import { timerId } from '../nodes/node.ts';
import { isTimer } from '../pending-events.ts';
import { streamOf } from '../network/streams.ts';
import type { World } from '../world-interface.ts';

/** When a pending event is due. A timer that was set again keeps its old place in the queue. */
export function dueAt({ nodes, clients }: World, event: PendingEvent): number {
  if (!isTimer(event)) return event.at;
  const owner = nodes[event.actor] ?? clients[event.actor - nodes.length];
  return owner?.timers.get(timerId(event.name, event.key))?.deadline ?? event.at;
}

/** The events that can happen now and are due before `us`. */
export function dueBefore(world: World, us: number): PendingEvent[] {
  const due: PendingEvent[] = [];
  world.schedule.each((event) => {
    if (event.at >= us || dueAt(world, event) >= us) return;
    const node = world.nodes[event.actor];
    const waits = node?.status === 'paused' || (node?.hasPower === false && streamOf(event));
    if (isTimer(event) ? world.isArmed(event) : !waits) due.push(event);
  });
  return due;
}

/** The event that has to happen before this one, if any. */
export function firstInTime(world: World, event: PendingEvent): PendingEvent | null {
  const { pausable } = world.config;
  if (pausable === undefined) return null;
  const { actor } = event;
  const at = dueAt(world, event);
  let first: PendingEvent | null = null;
  for (const other of dueBefore(world, at)) {
    const mayWait = pausable[other.actor] === true && world.nodes[other.actor]?.status === 'up';
    const isFirst = (other.actor === actor && actor >= 0) || (at > world.now && !mayWait);
    if (isFirst && (first === null || dueAt(world, other) < dueAt(world, first))) first = other;
  }
  return first;
}
