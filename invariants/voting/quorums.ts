/** Which nodes can elect a leader or choose a value. */
import type { NodeId, WorldView } from '../../sim/engine/index.ts';

/** Without `groups` all nodes vote, and without a size a majority of each group is needed. */
export interface Quorums {
  readonly groups: readonly (readonly NodeId[])[] | undefined;
  readonly prepare: number | undefined;
  readonly accept: number | undefined;
}

type Phase = 'prepare' | 'accept';

function sizeOf(quorums: Quorums, phase: Phase, group: readonly NodeId[]): number {
  return quorums[phase] ?? Math.floor(group.length / 2) + 1;
}

export function isQuorum(
  { nodeIds }: WorldView,
  quorums: Quorums,
  phase: Phase,
  has: (node: number) => boolean,
): boolean {
  const ids = new Set(nodeIds.filter((_, node) => has(node)));
  return (quorums.groups ?? [nodeIds]).every(
    (group) => group.filter((id) => ids.has(id)).length >= sizeOf(quorums, phase, group),
  );
}

/** Whether the quorums of the two phases may have only Byzantine nodes in common. */
export function hasTooManyLiars({ nodeIds, correctNodes }: WorldView, quorums: Quorums): boolean {
  const liars = nodeIds.length - correctNodes.length;
  const overlapIn = (group: readonly NodeId[]): number =>
    sizeOf(quorums, 'prepare', group) + sizeOf(quorums, 'accept', group) - group.length;
  return liars > 0 && (quorums.groups ?? [nodeIds]).some((group) => overlapIn(group) <= liars);
}

/** `2 of n1, n2, n3` */
export function quorumText({ nodeIds }: WorldView, quorums: Quorums): string {
  return (quorums.groups ?? [nodeIds])
    .map((group) => `${sizeOf(quorums, 'accept', group)} of ${group.join(', ')}`)
    .join(' and ');
}

/** Returns `known` itself if it has these quorums, or if the node knows no members yet. */
export function including(known: readonly Quorums[], quorums: Quorums): readonly Quorums[] {
  const { groups, prepare, accept } = quorums;
  const members = groups?.join(';');
  const isSame = (one: Quorums): boolean =>
    one.prepare === prepare && one.accept === accept && one.groups?.join(';') === members;
  return members === '' || known.some(isSame) ? known : [...known, quorums];
}
