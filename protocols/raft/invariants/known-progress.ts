/** The last observed contents of a leader's progress table. */
import { NONE } from '../../../invariants/index.ts';
import type { WorldView } from '../../../sim/engine/index.ts';
import { perNode } from './cluster.ts';

/**
 * How many rows of the table are checked after each of the leader's events. Larger clusters are
 * checked in rotating batches of this size.
 */
const BATCH_SIZE = 16;

/** Indexed by server. NONE if the table has no row for the server. */
export interface Known {
  readonly matches: number[];
  readonly nexts: number[];
  /** The event that set the matchIndex. */
  readonly since: number[];
}

export function emptyKnown(world: WorldView): Known {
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
export function batchStart({ nodeIds, eventIndex }: WorldView): number {
  if (nodeIds.length <= BATCH_SIZE) return 0;
  return (Math.max(0, eventIndex) % Math.ceil(nodeIds.length / BATCH_SIZE)) * BATCH_SIZE;
}

/** The end of this event's batch (exclusive). */
export function batchEnd(world: WorldView): number {
  return Math.min(world.nodeIds.length, batchStart(world) + BATCH_SIZE);
}
