/**
 * A persisted vote is never lost: extended Raft paper, Figure 2 (persistent state) and §5.2. Disks
 * are compared only within one incarnation, because a fault may wipe a disk before a restart.
 */
import type { RaftState } from '../state.ts';
import { nodeIdOf } from '../../../invariants/index.ts';
import { raftInvariant } from './watch.ts';

export const lastingVote = raftInvariant(
  {
    id: 'raft/lasting-vote',
    title: "a vote on a server's disk stays there until the term ends",
    source: 'Raft (extended), Figure 2, persistent state; §5.2',
  },
  () => ({
    onDisk({ world, node, before }) {
      const had: Partial<RaftState> | null = before.durable;
      const has = world.nodes[node]?.durable as Partial<RaftState> | null;
      const { currentTerm: term, votedFor = null } = had ?? {};
      if (votedFor === null || has?.votedFor === votedFor) return null;
      // A server that does not persist its term has a different bug.
      if (term === undefined || has?.currentTerm !== term) return null;
      const name = nodeIdOf(world, node);
      const now = has.votedFor ? `a vote for ${has.votedFor}` : 'no vote';
      return {
        message: `${name} has forgotten that it voted for ${votedFor} in term ${term}`,
        facts: [
          { text: `${name} had its vote for ${votedFor} in term ${term} on disk` },
          { text: `it has ${now} in the same term`, node: name, event: world.eventIndex },
        ],
      };
    },
    fork() {
      return this;
    },
  }),
);
