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

/** Whether the quorums of the two phases may have no correct node in common. */
export function mayBeDisjoint(world: WorldView, { prepare, accept, members }: Quorums): boolean {
  return prepare + accept - members.length <= world.nodes.length - world.correctNodes.length;
}

export function hasTooManyByzantine(world: WorldView, all: readonly Quorums[]): boolean {
  const hasByzantine = world.correctNodes.length < world.nodes.length;
  return hasByzantine && all.some((one) => mayBeDisjoint(world, one));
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
