/**
 * Twins: two instances of one node, with the same code and identity but diverging states. Only the
 * active one receives messages. A node that equivocates or forgets behaves like two correct
 * instances that are unaware of each other (Bano et al., "Twins", OPODIS 2021).
 */
import { stateCopyOf } from '../copies.ts';
import { EventKind } from '../event.ts';
import { forkTwin, type RestingTimer, type Timers, type Twin } from './node.ts';
import type { World } from '../world-interface.ts';

/**
 * Activates the other instance, which starts as a copy of the first. Its overdue timers fire
 * immediately. Returns false if the node is not up or has a pending write.
 */
export function switchTwin(world: World, index: number): boolean {
  const node = world.own(index);
  if (node.status !== 'up' || node.disk.writes.length > 0) return false;
  const resting: Twin = { state: node.state, disk: node.disk, timers: armed(node.timers) };
  const { state, disk, timers } = node.twin ?? forkTwin(resting, stateCopyOf(world.protocol));
  world.schedule.disarm(node.timers);
  node.state = state;
  node.disk = disk;
  node.twin = resting;
  node.hashes = null;
  for (const { name, key, deadline } of timers) {
    const at = Math.max(world.now, deadline);
    world.schedule.arm(EventKind.timer, node.timers, index, name, key, at, world.eventIndex);
  }
  return true;
}

function armed(timers: Timers): RestingTimer[] {
  return [...timers.values()]
    .filter((timer) => timer.armed)
    .map(({ name, key, deadline }) => ({ name, key, deadline }));
}
