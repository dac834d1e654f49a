/** Joint consensus, agreement: extended Raft paper §6. Each group decides by its own majority. */
import type { VoteResult } from './majority.ts';

/** §6: an election needs a majority in every group. Losing in one group loses the election. */
export function jointVote(results: readonly VoteResult[]): VoteResult {
  if (results.includes('lost')) return 'lost';
  return results.every((result) => result === 'won') ? 'won' : 'pending';
}

/** §6: a commit needs a majority in every group, so take the lowest of the groups' indices. */
export function jointCommit(indices: readonly number[]): number {
  let least = Infinity;
  for (let i = 0; i < indices.length; i++) least = Math.min(least, indices[i] as number);
  return least;
}
