/**
 * A server forgets a silent leader: Ongaro's dissertation, §6.2. `raft/liveness` is content with
 * any commit, and so misses clients that stale redirects keep away from the leader.
 */
import { nodeIdOf } from '../../../invariants/index.ts';
import type { Invariant, Monitor, World } from '../../../sim/engine/index.ts';
import { raftState } from './cluster.ts';

const monitor: Monitor = {
  afterEvent(world, node) {
    const state = raftState(world, node);
    if (state?.role !== 'follower' || state.leaderId === null) return null;
    if ((world as World).nodes[node]?.timers.get('election')?.armed) return null;
    const name = nodeIdOf(world, node);
    const text = `${name} follows ${state.leaderId}, and its election timer is not running`;
    return {
      message: `${name} may redirect clients to ${state.leaderId} forever`,
      facts: [{ text, node: name, event: world.eventIndex }],
    };
  },
  fork: () => monitor,
};

export const redirectExpires: Invariant = {
  id: 'raft/redirect-expires',
  kind: 'always',
  isAddition: true,
  title: 'a follower redirects clients to a leader only until its election timeout',
  source: 'Raft, dissertation, §6.2',
  create: () => monitor,
};
