/** Which nodes can elect a leader or choose a value. */
import type { NodeId, WorldView } from '../../sim/engine/index.ts';

/** One group of acceptors, and how many of them each phase needs. */
export interface Quorums {
  readonly members: readonly NodeId[];
  readonly prepare: number;
  readonly accept: number;
}

export function isQuorum(
  { nodeIds }: WorldView,
  quorums: Quorums,
  phase: 'prepare' | 'accept',
  has: (node: number) => boolean,
): boolean {
  const voters = nodeIds.filter((id, node) => has(node) && quorums.members.includes(id));
  return voters.length >= quorums[phase];
}

/** Whether the quorums of the two phases may have only Byzantine nodes in common. */
export function hasTooManyByzantine(world: WorldView, all: readonly Quorums[]): boolean {
  const byzantine = world.nodes.length - world.correctNodes.length;
  return (
    byzantine > 0 && all.some((one) => one.prepare + one.accept - one.members.length <= byzantine)
  );
}

/** Returns `known` itself if it has all of `shown`. */
export function including(
  known: readonly Quorums[],
  shown: readonly Quorums[],
): readonly Quorums[] {
  const fresh = shown.filter((one) => !known.some((other) => isSame(one, other)));
  return fresh.length === 0 ? known : [...known, ...fresh];
}

function isSame(a: Quorums, b: Quorums): boolean {
  if (a.prepare !== b.prepare || a.accept !== b.accept) return false;
  return a.members.length === b.members.length && a.members.every((id, i) => id === b.members[i]);
}
