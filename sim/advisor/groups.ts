/** Who decides together: the nodes that elect one another, and those that have one key. */
import { familyOf, type ProtocolName } from './protocols.ts';
import type { Situation } from './situation.ts';
import { MOST_VOTERS } from './tolerance.ts';

/** 2f+1: so many nodes have a key where keys are spread over the cluster. */
export function nodesOfAKey({ failures }: Situation): number {
  return 2 * failures + 1;
}

/** How many groups there are of which none shares a node with another. */
export function groupCount(situation: Situation): number {
  return Math.floor(situation.nodes / nodesOfAKey(situation));
}

/**
 * Who takes part: lies are outvoted by 3f+1 nodes, and of a large cluster only as many vote as its
 * tolerance takes. The others learn what was decided.
 */
export function takingPart(protocol: ProtocolName, situation: Situation): Acting {
  const { nodes, failures, regions } = situation;
  const among = (voters: number, group = voters): Acting => ({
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
      return among(nodes > MOST_VOTERS ? 2 * Math.max(1, failures) + 1 : nodes);
    case 'ring':
    case 'directory':
    case 'shards':
      return among(nodes, nodesOfAKey(situation));
    default:
      return among(nodes);
  }
}

/** A situation as a protocol sees it: `nodes` are those that take part. */
export interface Acting extends Situation {
  /** How many of them elect one another, or have one key. */
  readonly group: number;
}
