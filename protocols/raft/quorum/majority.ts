/** Majorities of one group of servers: extended Raft paper §5.2 for votes, §5.3 for entries. */
import type { NodeId } from '../../../sim/engine/index.ts';
import { placeIn, nthLargest } from '../../common/index.ts';

export type VoteResult = 'won' | 'lost' | 'pending';

/** §5.2: more than half of the servers. */
export function majorityOf(servers: number): number {
  return Math.floor(servers / 2) + 1;
}

/** How many of these voters are in the group. */
export function countIn(group: readonly NodeId[], voters: readonly NodeId[]): number {
  let count = 0;
  for (let i = 0; i < voters.length; i++) if (placeIn(group, voters[i] as NodeId) >= 0) count++;
  return count;
}

/** The result of a vote in a group of `servers` servers. An empty group always agrees. */
export function voteResult(
  servers: number,
  quorum: number,
  granted: number,
  refused: number,
): VoteResult {
  if (servers === 0 || granted >= quorum) return 'won';
  return servers - refused < quorum ? 'lost' : 'pending';
}

/**
 * The highest index that a quorum of the group holds. `matches` has one number per server and may
 * be reordered. Returns Infinity for an empty group, so that it never blocks a commit.
 */
export function committedIndex(matches: number[], quorum: number): number {
  return matches.length === 0 ? Infinity : nthLargest(matches, quorum);
}
