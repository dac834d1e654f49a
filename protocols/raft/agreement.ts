/**
 * Quorum decisions: extended Raft paper §5.2 and §5.3. In a joint configuration (§6), every
 * election and every commit needs a majority of each of the two groups.
 */
import { FEW_NODES, noteReached, reachedBy } from '../common/index.ts';
import type { NodeId } from '../../sim/engine/index.ts';
import { membershipRules } from './membership/rules.ts';
import { jointCommit, jointVote } from './quorum/joint.ts';
import { committedIndex, voteResult, type VoteResult } from './quorum/majority.ts';
import type { RaftRules } from './rules.ts';
import type { RaftState, ReadState } from './state.ts';

/** The result of these votes. Rejections are not counted: a rejected candidate times out. */
export function tallyVotes(
  rules: RaftRules,
  state: RaftState,
  votes: readonly NodeId[],
): VoteResult {
  return jointVote(tallyGroups(rules, rules.majorities(state, 'election'), votes));
}

/** The result of these votes in each group of voters. */
export function tallyGroups(
  rules: RaftRules,
  groups: readonly (readonly NodeId[])[],
  votes: readonly NodeId[],
): VoteResult[] {
  return groups.map((group) => {
    const quorum = rules.quorum(group.length);
    // Skip the count while there are too few votes to win. This matters in large clusters.
    const granted = votes.length < quorum ? 0 : rules.votesIn(group, votes);
    return voteResult(group.length, quorum, granted, 0);
  });
}

/** The highest index that this leader knows to be replicated on a quorum. */
export function agreedIndex(rules: RaftRules, state: RaftState): number {
  const groups = rules.majorities(state, 'commit');
  const [first] = groups;
  if (first !== undefined && groups.length === 1) return indexOf(rules, state, first);
  return jointCommit(groups.map((group) => indexOf(rules, state, group)));
}

function indexOf(rules: RaftRules, state: RaftState, group: readonly NodeId[]): number {
  const quorum = rules.quorum(group.length);
  // A ranking gives the result of the paper's two rules, so it cannot stand in for a mutant's.
  if (
    group.length > FEW_NODES &&
    rules.majorityMatch === committedIndex &&
    rules.matchesIn === membershipRules.matchesIn
  ) {
    const { progress } = state;
    return reachedBy(progress, group, quorum, (server) => progress[server]?.matchIndex ?? 0);
  }
  return rules.majorityMatch(rules.matchesIn(state, group), quorum);
}

/** The latest heartbeat round that a quorum has acknowledged (dissertation §6.4). */
export function agreedRound(
  rules: RaftRules,
  state: RaftState,
  { round, acknowledged }: ReadState,
  self: NodeId,
): number {
  const groups = rules.majorities(state, 'commit');
  noteReached(acknowledged, self, round);
  const roundOf = (server: NodeId) => (server === self ? round : (acknowledged[server] ?? 0));
  const agreed = groups.map((group) =>
    group.length === 0
      ? Infinity
      : reachedBy(acknowledged, group, rules.readQuorum(group.length), roundOf),
  );
  return jointCommit(agreed);
}
