/** Candidacies and votes belong to one term: extended Raft paper, Figure 2 and §5.1. */
import { NONE, syncedBy, warning } from '../../../invariants/index.ts';
import type { RaftState } from '../state.ts';
import { raftState } from './cluster.ts';
import { raftInvariant, type Change, type RaftInvariant } from './watch.ts';

export const candidacy: RaftInvariant = raftInvariant(
  {
    id: 'raft/candidacy',
    title: 'a server is a candidate, and gets votes, only in a term in which it began an election',
    source: 'Raft (extended), Figure 2, RequestVote 1 and the rules for all servers; §5.1',
    isEarlyWarning: true,
  },
  () => ({
    onTerm: (change) => warning(change.world, change.node, roleProblem(change)),
    onDisk: (change) => warning(change.world, change.node, voteProblem(change)),
    fork() {
      return this;
    },
  }),
);

function roleProblem({ world, node, state }: Change): string | null {
  if (state.role !== 'candidate' || state.votedFor === world.nodeIds[node]) return null;
  return `is a candidate in term ${state.currentTerm}, in which it began no election`;
}

function voteProblem({ world, node, before }: Change): string | null {
  const had: Partial<RaftState> | null = before.durable;
  const has: Partial<RaftState> = world.nodes[node]?.durable ?? {};
  const { currentTerm: term = 0, votedFor = null } = has;
  // A scenario may put any vote on an initial disk.
  const isOld = before.term === NONE || (had?.currentTerm === term && had.votedFor === votedFor);
  if (isOld || votedFor === null || syncedBy(world, votedFor) === null) return null;
  const other = raftState(world, world.nodeIds.indexOf(votedFor)) as RaftState;
  if (other.currentTerm > term) return null;
  if (other.currentTerm === term && other.votedFor === votedFor) return null;
  return `votes for ${votedFor} in term ${term}, in which ${votedFor} began no election`;
}
