/** Whether the nodes that survive a failure can keep serving. */
import { calculateQuorum } from './cluster.ts';
import type { Configuration } from './configure.ts';
import type { Situation } from './situation.ts';
import type { Trial } from './trial.ts';

/**
 * The number of nodes that primary-backup replication needs: a majority for the election, a write
 * quorum, and enough nodes that one of them has every acknowledged write.
 */
export function replicasNeeded({ nodes }: Situation, { quorum_size: quorum }: Configuration) {
  const electing = quorum === 1 ? 1 : nodes - quorum + 1;
  return Math.max(calculateQuorum(nodes), quorum, electing);
}

/**
 * A client that has sent a write waits for that node. If many nodes are lost, all clients may
 * block.
 */
export function partialLossEffect(nodes: number, lost: number): Trial['promise'] {
  return 3 * lost >= nodes ? 'comes back' : 'goes on';
}
