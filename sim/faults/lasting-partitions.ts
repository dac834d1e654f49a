/** Excuses a cluster from making progress while the partitions of a schedule leave it no quorum. */
import type { Director, World } from '../engine/index.ts';
import { activePartitions } from './effects/partitions.ts';
import { decidersOf } from './electorate.ts';
import { groups } from './reach.ts';

/**
 * A director without faults of its own. A `Timeline` would excuse more: it cannot know that the
 * author of a schedule has left a faulty link in place to show a stall.
 */
export class LastingPartitions implements Director {
  pending = 0;

  begin(): void {}

  afterEvent(world: World, actor: number): void {
    if (actor === -1) this.pending = splitsEveryQuorum(world) ? 1 : 0;
  }

  hash(): number {
    return 0;
  }

  fork(): LastingPartitions {
    const copy = new LastingPartitions();
    copy.pending = this.pending;
    return copy;
  }
}

/** Whether the running nodes would be a quorum, but no group with two-way links is. */
function splitsEveryQuorum(world: World): boolean {
  const partitions = activePartitions(world).filter(({ flaps }) => !flaps);
  if (partitions.length === 0) return false;
  const running = world.nodes.filter(({ status }) => status === 'up').map(({ index }) => index);
  const isLinked = (a: number, b: number): boolean =>
    !partitions.some((partition) => partition.severs(a, b) || partition.severs(b, a));
  const decides = decidersOf(world);
  return decides(running) && !groups(running, isLinked).some(decides);
}
