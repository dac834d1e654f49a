/** Excuses a cluster from making progress while the faults of a schedule leave it no quorum. */
import type { Director, NodeRuntime, World } from '../engine/index.ts';
import { LinkRule } from './effects/links.ts';
import { activePartitions } from './effects/partitions.ts';
import { decidersOf } from './electorate.ts';
import { groups } from './reach.ts';

/**
 * A director without faults of its own. A `Timeline` would excuse more: it cannot know that the
 * author of a schedule has left a faulty link in place to show a stall.
 */
export class LastingFaults implements Director {
  pending = 0;

  begin(): void {}

  afterEvent(world: World, actor: number): void {
    if (actor === -1) this.pending = leavesNoQuorum(world) ? 1 : 0;
  }

  hash(): number {
    return 0;
  }

  fork(): LastingFaults {
    const copy = new LastingFaults();
    copy.pending = this.pending;
    return copy;
  }
}

/**
 * Whether the running nodes would be a quorum, but no group of them has two-way links and disks
 * that take writes. Slow links and disks count as working, except for those given.
 */
export function leavesNoQuorum(
  world: World,
  slowLinks: readonly LinkRule[] = [],
  hasSlowDisk: (node: NodeRuntime) => boolean = () => false,
): boolean {
  const partitions = activePartitions(world).filter(({ flaps }) => !flaps);
  const deadLinks = world.network.inForce.filter(
    (rule): rule is LinkRule =>
      rule instanceof LinkRule && (rule.losesAll || slowLinks.includes(rule)),
  );
  const running = world.nodes.filter(({ status }) => status === 'up');
  const writing = running
    .filter((node) => node.disk.refusal === null && !hasSlowDisk(node))
    .map(({ index }) => index);
  if (partitions.length + deadLinks.length === 0 && writing.length === running.length) return false;
  const isCut = (from: number, to: number): boolean =>
    partitions.some((one) => one.severs(from, to)) ||
    deadLinks.some((one) => one.touches(from, to));
  const isLinked = (a: number, b: number): boolean => !isCut(a, b) && !isCut(b, a);
  const decides = decidersOf(world);
  return decides(running.map(({ index }) => index)) && !groups(writing, isLinked).some(decides);
}
