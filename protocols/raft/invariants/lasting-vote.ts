/**
 * A vote is given once: Figure 2 of the extended Raft paper, persistent state, and §5.2. Disks are
 * compared within a life of their server: a fault may have wiped them between two.
 */
import type { RaftState } from '../state.ts';
import { nodeIdOf } from '../../../invariants/index.ts';
import { raftInvariant } from './watch.ts';

export const lastingVote = raftInvariant(
  {
    id: 'raft/lasting-vote',
    title: 'a vote that is on the disk of a server stays there until its term is over',
    source: 'Raft (extended), Figure 2, persistent state; §5.2',
  },
  () => ({
    onDisk({ world, node, before }) {
      const had: Partial<RaftState> | null = before.durable;
      const has = world.nodes[node]?.durable as Partial<RaftState> | null;
      const { currentTerm: term, votedFor = null } = had ?? {};
      if (votedFor === null || has?.votedFor === votedFor) return null;
      // Who does not store terms has another error.
      if (term === undefined || has?.currentTerm !== term) return null;
      const name = nodeIdOf(world, node);
      const now = has.votedFor ? `a vote for ${has.votedFor}` : 'no vote';
      return {
        message: `${name} has forgotten that it voted for ${votedFor} in term ${term}`,
        facts: [
          { text: `the disk of ${name} had its vote for ${votedFor} in term ${term}` },
          { text: `it has ${now} in the same term`, node: name, event: world.eventIndex },
        ],
      };
    },
    fork() {
      return this;
    },
  }),
);
