/** Whether the nodes that survive a failure can keep serving. */
import { calculateQuorum } from './cluster.ts';
import type { Configuration } from './configure.ts';
import type { Situation } from './situation.ts';

/** The number of nodes that primary-backup replication needs to elect a primary and to write. */
export function replicasNeeded(situation: Situation, configuration: Configuration): number {
  return Math.max(electorsNeeded(situation, configuration), configuration.quorum_size);
}

/** A majority, and enough nodes that one of them has every acknowledged write. */
export function electorsNeeded(
  { nodes }: Situation,
  { quorum_size: quorum }: Configuration,
): number {
  return Math.max(calculateQuorum(nodes), quorum === 1 ? 1 : nodes - quorum + 1);
}
