/**
 * A server forgets a silent leader: Ongaro's dissertation, §6.2. `raft/liveness` is content with
 * any commit, and so misses clients that stale redirects keep away from the leader.
 */
import { nodeIdOf, Stateless } from '../../../invariants/index.ts';
import type { Finding, Invariant, World, WorldView } from '../../../sim/engine/index.ts';
import { raftState } from './cluster.ts';

/** The leader to which this server redirects clients, if it is a follower. */
function followedBy(world: WorldView, node: number): string | null {
  const state = raftState(world, node);
  return state?.role === 'follower' ? state.leaderId : null;
}

/** A light world has a list of timers, and the engine a map. */
function awaitsElection(world: WorldView, node: number): boolean {
  for (const { name, armed } of (world as World).nodes[node]?.timers.values() ?? []) {
    if (armed && name === 'election') return true;
  }
  return false;
}

function check(world: WorldView, node: number): Finding | null {
  const leader = followedBy(world, node);
  if (leader === null || awaitsElection(world, node)) return null;
  const name = nodeIdOf(world, node);
  const text = `${name} follows ${leader}, and its election timer is not running`;
  return {
    message: `${name} may redirect clients to ${leader} forever`,
    facts: [{ text, node: name, event: world.eventIndex }],
  };
}

export const redirectExpires: Invariant = {
  id: 'raft/redirect-expires',
  kind: 'always',
  title: 'a follower redirects clients to a leader only until its election timeout',
  source: 'Raft, dissertation, §6.2',
  create: () =>
    new Stateless({ hasSubject: (world, node) => followedBy(world, node) !== null, check }),
};
