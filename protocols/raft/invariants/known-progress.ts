/** The last observed contents of a leader's progress table. */
import { NONE } from '../../../invariants/index.ts';
import type { WorldView } from '../../../sim/engine/index.ts';
import { perNode } from './cluster.ts';

/**
 * How many rows of the table are checked after each of the leader's events. Larger clusters are
 * checked in rotating batches of this size.
 */
const AT_ONCE = 16;

/** Indexed by server. NONE if the table has no row for the server. */
export interface Known {
  readonly matches: number[];
  readonly nexts: number[];
  /** The event that set the matchIndex. */
  readonly since: number[];
}

export function nothingKnown(world: WorldView): Known {
  return {
    matches: perNode(world, NONE),
    nexts: perNode(world, NONE),
    since: perNode(world, NONE),
  };
}

export function forkKnown({ matches, nexts, since }: Known): Known {
  return { matches: matches.slice(), nexts: nexts.slice(), since: since.slice() };
}

/** The first server of this event's batch. */
export function firstInTurn({ nodeIds, eventIndex }: WorldView): number {
  if (nodeIds.length <= AT_ONCE) return 0;
  return (Math.max(0, eventIndex) % Math.ceil(nodeIds.length / AT_ONCE)) * AT_ONCE;
}

/** The end of this event's batch (exclusive). */
export function lastInTurn(world: WorldView): number {
  return Math.min(world.nodeIds.length, firstInTurn(world) + AT_ONCE);
}
