/**
 * Follows what the nodes of a class decide, and under which leader. The end of a run does not show
 * that, because nodes step down and crash.
 */
import type { Observation } from '../protocol.ts';

export interface DecisionsSoFar {
  /** The most positions that a correct node has decided. */
  readonly most: number;
  /** The index of the first node that has led. */
  readonly firstLeader?: number;
  /** The lowest epoch in which another node has led. */
  readonly successorEpoch?: number;
  readonly hasDecidedUnderSuccessor?: true;
}

/** Returns `before` itself if the node shows nothing new. */
export function withObservation(
  before: DecisionsSoFar,
  node: number,
  { leads, epoch, decided }: Pick<Observation, 'leads' | 'epoch' | 'decided'>,
  isCorrect: boolean,
): DecisionsSoFar {
  const now = leads ? withLeader(before, node, epoch) : before;
  if (!isCorrect || decided <= now.most) return now;
  // A replica of PBFT can become the primary of the next view alone, while the others go on.
  const isUnderSuccessor = epoch >= (now.successorEpoch ?? Infinity);
  return { ...now, most: decided, ...(isUnderSuccessor && { hasDecidedUnderSuccessor: true }) };
}

function withLeader(before: DecisionsSoFar, node: number, epoch: number): DecisionsSoFar {
  const { firstLeader, successorEpoch = Infinity } = before;
  if (firstLeader === undefined) return { ...before, firstLeader: node };
  if (node === firstLeader || epoch >= successorEpoch) return before;
  return { ...before, successorEpoch: epoch };
}
