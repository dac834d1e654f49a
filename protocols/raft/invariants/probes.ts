/** Replication does not feed on its own replies. */
import { Paced, type Shipping } from '../../../invariants/index.ts';
import type { Invariant } from '../../../sim/engine/index.ts';
import type { RaftMessage } from '../messages.ts';
import { raftState } from './cluster.ts';

const shipping: Shipping = {
  heartbeat: 'heartbeat',
  epochOf(world, node) {
    const state = raftState(world, node);
    return state?.role === 'leader' ? state.currentTerm : null;
  },
  matchOf: (world, leader, follower) =>
    raftState(world, leader)?.progress[world.nodeIds[follower] ?? '']?.matchIndex,
  partIn(payload) {
    const message = payload as RaftMessage | null;
    if (message?.type !== 'AppendEntries') return null;
    return { after: message.prevLogIndex, entries: message.entries.length };
  },
};

export const boundedProbes: Invariant = {
  id: 'raft/bounded-probes',
  kind: 'always',
  title: 'replies that show no progress cause no flood of messages',
  source: 'Raft, dissertation, §10.2.2; etcd/raft, tracker/progress.go',
  create: () => new Paced(shipping),
};
