/** Candidacies and votes belong to one term: extended Raft paper, Figure 2 and §5.1. */
import { isCountExcused, NONE, notStored, syncedBy, warning } from '../../../invariants/index.ts';
import type { Finding, Warning, World } from '../../../sim/engine/index.ts';
import type { RaftState } from '../state.ts';
import { raftState } from './cluster.ts';
import { raftInvariant, type Change, type Checker, type RaftInvariant } from './watch.ts';

export const candidacy: RaftInvariant = raftInvariant(
  {
    id: 'raft/candidacy',
    title:
      'a server is a candidate, and gets votes, only in a term in which it began an election; ' +
      'each vote that it counts is on disk',
    source: 'Raft (extended), Figure 2, RequestVote 1 and the rules for all servers; §5.1',
    isEarlyWarning: true,
  },
  () => new Candidacy(),
);

class Candidacy implements Checker {
  suspicion: Warning | null = null;

  onTerm(change: Change): Finding | null {
    return warning(change.world, change.node, roleProblem(change));
  }

  onDisk(change: Change): Finding | null {
    return warning(change.world, change.node, voteProblem(change));
  }

  onCount(change: Change): Finding | null {
    return notStored(change.world, this, warning(change.world, change.node, countProblem(change)));
  }

  fork(): Checker {
    const copy = new Candidacy();
    copy.suspicion = this.suspicion;
    return copy;
  }
}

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

/** After a restart, the sender of the vote could vote again in the same term. */
function countProblem({ world, node, state }: Change): string | null {
  // A pre-vote is never stored.
  if (state.role === 'pre-candidate') return null;
  const term = state.currentTerm;
  const { sender } = world as World;
  const voter = world.nodeIds[sender];
  const stored: readonly string[] = world.protocol.durable;
  // A server that never stores its vote may abstain after a restart.
  if (voter === undefined || !stored.includes('votedFor')) return null;
  const hasVote = (server: Partial<RaftState> | null): boolean =>
    server?.votedFor === world.nodeIds[node] && (server?.currentTerm ?? term) === term;
  const disk = syncedBy<RaftState>(world, voter);
  if (disk === null || hasVote(disk) || !hasVote(raftState(world, sender))) return null;
  if (isCountExcused(world)) return null;
  return `counts a vote for term ${term} that ${voter} has not stored`;
}
