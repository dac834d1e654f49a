/**
 * Follows what the nodes of a class decide, and under which leader. The end of a run does not show
 * that, because nodes step down and crash.
 */
import type { Observation } from '../protocol.ts';

export interface DecisionsSoFar {
  /** The most positions that a correct node has decided. */
  readonly most: number;
  /** By node: its epoch after its latest step. */
  readonly epochs?: Readonly<Record<number, number>>;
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
  const epochBefore = before.epochs?.[node] ?? 0;
  const moved =
    epoch === epochBefore ? before : { ...before, epochs: { ...before.epochs, [node]: epoch } };
  const now = leads ? withLeader(moved, node, epoch) : moved;
  if (!isCorrect || decided <= now.most) return now;
  // If views begin again at each height, the step that decides has already left its view.
  const decidedIn = Math.max(epochBefore, epoch);
  // A replica of PBFT can become the primary of the next view alone, while the others go on.
  const isUnderSuccessor = decidedIn >= (now.successorEpoch ?? Infinity);
  return { ...now, most: decided, ...(isUnderSuccessor && { hasDecidedUnderSuccessor: true }) };
}

function withLeader(before: DecisionsSoFar, node: number, epoch: number): DecisionsSoFar {
  const { firstLeader, successorEpoch = Infinity } = before;
  if (firstLeader === undefined) return { ...before, firstLeader: node };
  if (node === firstLeader || epoch >= successorEpoch) return before;
  return { ...before, successorEpoch: epoch };
}
