/** Determines which nodes form a group: the voters, or the replicas of one key. */
import { familyOf, type ProtocolName } from './protocols.ts';
import type { Situation } from './situation.ts';
import { MAX_VOTERS } from './tolerance.ts';

/** The number of replicas of each key when keys are partitioned: 2f+1. */
export function replicasPerKey({ failures }: Situation): number {
  return 2 * failures + 1;
}

/** The number of disjoint replica groups that fit in the cluster. */
export function groupCount(situation: Situation): number {
  return Math.floor(situation.nodes / replicasPerKey(situation));
}

/**
 * Restricts a situation to the nodes that take part. PBFT uses exactly 3f+1. In a large cluster
 * only 2f+1 nodes vote, and the others are learners.
 */
export function participantsOf(protocol: ProtocolName, situation: Situation): Participants {
  const { nodes, failures, regions } = situation;
  const among = (voters: number, group = voters): Participants => ({
    ...situation,
    nodes: voters,
    regions: regions.slice(0, voters),
    group,
  });
  switch (familyOf(protocol)) {
    case 'liars':
      return among(3 * failures + 1);
    case 'leader':
    case 'quorum':
    case 'primary':
      return among(nodes > MAX_VOTERS ? 2 * Math.max(1, failures) + 1 : nodes);
    case 'ring':
    case 'directory':
    case 'shards':
      return among(nodes, replicasPerKey(situation));
    default:
      return among(nodes);
  }
}

/** A situation in which `nodes` counts only the nodes that take part in the protocol. */
export interface Participants extends Situation {
  /** The number of voters, or of replicas per key. */
  readonly group: number;
}
