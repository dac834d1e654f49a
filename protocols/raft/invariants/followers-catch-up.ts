/** Bounded liveness of each follower: the leader retries until all have its entries (§5.3). */
import { areConnected, CatchUp, type Following, type Member } from '../../../invariants/index.ts';
import type { Invariant, WorldView } from '../../../sim/engine/index.ts';
import type { RaftOptions } from '../options.ts';
import type { Progress, RaftState } from '../state.ts';
import { raftState } from './cluster.ts';
import { deadlineAfter, defaultElectionTimeouts, describe, isEstablished } from './liveness.ts';

const following: Following = {
  deadlineMs: deadlineAfter(defaultElectionTimeouts),
  members,
  unit: 'committed entry',
  standings: (world) => world.nodes.map(({ index }) => describe(world, index)),
};

export const followersCatchUp: Invariant = {
  id: 'raft/followers-catch-up',
  kind: 'eventually',
  holdsOnceJudged: true,
  deadlineMs: following.deadlineMs,
  needsOnlyQuorum: true,
  needsEveryLink: true,
  title: 'after the last fault, every running member gets the entries that its leader commits',
  source: 'Raft (extended), §5.3',
  create: () => new CatchUp(following),
};

function members(world: WorldView): Member[] | null {
  const leading = world.nodes.find(
    ({ index, status }) => status === 'up' && isEstablished(world, index),
  );
  if (leading === undefined) return null;
  const leader = raftState(world, leading.index) as RaftState;
  // Such a member stays behind by design, so the run cannot show that all catch up.
  const hasLoss = world.nodes.some(({ index, id }) =>
    hasLostEntries(raftState(world, index), leader.progress[id]),
  );
  if (hasLoss) return null;
  return world.nodes.flatMap(({ index, id, status }) => {
    const progress = leader.progress[id];
    const state = status === 'up' ? raftState(world, index) : null;
    if (progress === undefined || state === null) return [];
    if (!areConnected(world, leading.index, index)) return [];
    return [memberOf(world, index, state, leader, progress)];
  });
}

/** Raft trusts disks. A leader never sends again what a follower has acknowledged. */
function hasLostEntries(state: RaftState | null, progress: Progress | undefined): boolean {
  return state !== null && state.log.lastIndex < (progress?.matchIndex ?? 0);
}

function memberOf(
  world: WorldView,
  node: number,
  { commitIndex }: RaftState,
  leader: RaftState,
  { matchIndex, nextIndex, snapshot, flow }: Progress,
): Member {
  const { maxInflight, maxEntriesPerAppend } = world.options as RaftOptions;
  const unsent = leader.log.lastIndex + 1 - nextIndex;
  const isHeldBack = flow !== undefined && unsent > maxInflight * maxEntriesPerAppend;
  const limit = `max_inflight: ${maxInflight} and max_entries: ${maxEntriesPerAppend}`;
  return {
    node,
    has: commitIndex,
    goal: leader.commitIndex,
    step: `${leader.currentTerm} ${matchIndex} ${snapshot?.offset ?? 0}`,
    repairsFrom: nextIndex,
    ...(isHeldBack && { limit }),
  };
}
