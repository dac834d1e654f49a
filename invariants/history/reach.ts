/**
 * What a lasting partition excuses. Progress is required while a quorum is healthy, but a node that
 * is cut off from that quorum can neither lead it nor hear from it.
 */
import type { World, WorldView } from '../../sim/engine/index.ts';

interface Partition {
  severs(from: number, to: number): boolean;
}

/**
 * Whether both nodes are up, and no partition drops a message in this direction. A node that hears
 * its leader has no reason to replace it, even if its own messages are lost.
 */
export function reaches(world: WorldView, from: number, to: number): boolean {
  if (world.nodes[from]?.status !== 'up' || world.nodes[to]?.status !== 'up') return false;
  return from === to || !partitionsOf(world).some((rule) => rule.severs(from, to));
}

export function areConnected(world: WorldView, one: number, other: number): boolean {
  return reaches(world, one, other) && reaches(world, other, one);
}

/** Whether a partition separates any two nodes that are up. */
export function isSplit(world: WorldView): boolean {
  const partitions = partitionsOf(world);
  if (partitions.length === 0) return false;
  const running = world.nodes.filter(({ status }) => status === 'up').map(({ index }) => index);
  return running.some((one) =>
    running.some((other) => one < other && isSevered(partitions, one, other)),
  );
}

function isSevered(partitions: readonly Partition[], one: number, other: number): boolean {
  return partitions.some((rule) => rule.severs(one, other) || rule.severs(other, one));
}

function partitionsOf(world: WorldView): Partition[] {
  const rules: readonly object[] = (world as Partial<World>).network?.inForce ?? [];
  return rules.filter((rule): rule is Partition => 'severs' in rule);
}
