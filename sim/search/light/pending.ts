/** The pending events of a world of the engine. */
import { byAge, EventKind, overdueBefore } from '../../engine/index.ts';
import type { PendingEvent, World } from '../../engine/index.ts';

/** A node may write again whenever a write completes, so one step gets only this many syncs. */
export const MOST_SYNCS = 64;

/** Oldest first. */
export function pendingIn(world: World, isMeant: (event: PendingEvent) => boolean): PendingEvent[] {
  const events: PendingEvent[] = [];
  world.schedule.each((event) => {
    if (isMeant(event)) events.push(event);
  });
  return events.sort(byAge);
}

/** Between the steps of a light world, no write is pending unless the disks are slow. */
export function completeWrites(world: World): void {
  const isWrite = ({ kind, actor }: PendingEvent): boolean =>
    kind === EventKind.disk && world.nodes[actor]?.status === 'up';
  for (let left = MOST_SYNCS * world.nodes.length; left > 0 && world.violation === null; left--) {
    const [write] = pendingIn(world, isWrite);
    if (write === undefined) return;
    world.perform(overdueBefore(world, write) ?? write);
  }
}
