/** Bounded liveness: the cluster makes progress soon after the last fault ends. */
import type { Fact, Invariant, WorldView } from '../../../sim/engine/index.ts';
import type { ConfigurationAt } from '../membership/configuration.ts';
import type { RaftOptions } from '../options.ts';
import type { RaftState } from '../state.ts';
import {
  nodeIdOf,
  ProgressMonitor,
  reaches,
  timeoutsMs,
  type Mark,
  type Progress,
} from '../../../invariants/index.ts';
import { ledTerm, raftState } from './cluster.ts';
import { raceOfMembers } from './members-race.ts';

/**
 * A connected majority elects a leader within one or two timeouts. The bound is ten timeouts, to
 * cover split votes and lost messages.
 */
export const defaultElectionTimeouts = 10;

/**
 * Liveness with a custom bound, counted in maximum election timeouts. It assumes that events run in
 * virtual-time order and that a majority is up at the deadline.
 */
export function livenessWithin(electionTimeouts: number): Invariant {
  const progress = progressWithin(electionTimeouts);
  return {
    id: 'raft/liveness',
    holdsOnceJudged: true,
    deadlineMs: deadlineAfter(electionTimeouts),
    needsOnlyQuorum: true,
    title:
      `a leader commits a new entry within ${electionTimeouts} ` +
      'election timeouts of the last fault',
    source: 'Raft (extended), §5.6; Ongaro, dissertation, §9.3',
    create: () => new ProgressMonitor(progress),
  };
}

export const liveness = livenessWithin(defaultElectionTimeouts);

export function deadlineAfter(electionTimeouts: number): NonNullable<Invariant['deadlineMs']> {
  return (cluster) =>
    timeoutsMs(cluster, electionTimeouts, (cluster.options as RaftOptions).electionTimeoutMaxMs);
}

function progressWithin(electionTimeouts: number): Progress {
  return {
    boundMs: deadlineAfter(electionTimeouts),
    markOf: (world, node) => {
      const state = raftState(world, node);
      return { leads: ledTerm(state), last: state?.log.lastIndex ?? 0 };
    },
    isNew,
    isServed,
    standing: (world, marks) => {
      const leader = settledLeader(world, marks);
      if (leader === null) return 'stuck';
      return leader.commitIndex === leader.log.lastIndex ? 'idle' : 'busy';
    },
    hasFollowing: isEstablished,
    missing: 'no leader committed a new entry',
    describe,
    explain: raceOfMembers,
  };
}

/**
 * Whether this node leads and has committed an entry that it appended after the mark. A mark holds
 * the term that the node led and its last log index when the check began to wait for progress.
 */
function isNew(world: WorldView, node: number, { leads, last }: Mark): boolean {
  const state = raftState(world, node);
  if (state === null || state.role !== 'leader') return false;
  const { commitIndex, currentTerm, log } = state;
  return leads === currentTerm ? commitIndex > last : log.termAt(commitIndex) === currentTerm;
}

/**
 * A node that was already leader at its mark, reaches a majority in its term, and has committed all
 * entries that it had at the mark.
 */
function settledLeader(world: WorldView, marks: readonly Mark[]): RaftState | null {
  for (const [i, { leads, last }] of marks.entries()) {
    const state = raftState(world, i);
    if (state === null || state.role !== 'leader') continue;
    const { currentTerm, commitIndex } = state;
    if (leads !== currentTerm || commitIndex < last) continue;
    if (hasFollowing(world, i)) return state;
  }
  return null;
}

/** Whether this node leads a majority, and its election is over. */
export function isEstablished(world: WorldView, node: number): boolean {
  return hasFollowing(world, node) && hasCommittedInTerm(world, node);
}

/** Whether this node leads, and reaches a majority in its term. */
function hasFollowing(world: WorldView, node: number): boolean {
  const state = raftState(world, node);
  if (state?.role !== 'leader') return false;
  const follows = (other: number): boolean =>
    raftState(world, other)?.currentTerm === state.currentTerm && reaches(world, node, other);
  return hasMajorities(world, state, follows);
}

/** Until then, a new leader still counts as being elected. */
function hasCommittedInTerm(world: WorldView, node: number): boolean {
  const state = raftState(world, node);
  return state !== null && state.log.termAt(state.commitIndex) === state.currentTerm;
}

/** Whether every running server's current configuration has a majority that is up. */
function isServed(world: WorldView): boolean {
  const isUp = (node: number) => world.nodes[node]?.status === 'up';
  return world.nodes.every((_, node) => {
    const state = isUp(node) ? raftState(world, node) : null;
    return state === null || hasMajorities(world, state, isUp);
  });
}

/** Whether the counted servers form a majority of each voting group. */
function hasMajorities(
  { nodeIds }: WorldView,
  { configurations }: RaftState,
  isCounted: (node: number) => boolean,
): boolean {
  const { voters, outgoing } = (configurations.at(-1) as ConfigurationAt).configuration;
  return [voters, outgoing].every((group) => {
    const counted = group.filter((server) => isCounted(nodeIds.indexOf(server)));
    return group.length === 0 || counted.length * 2 > group.length;
  });
}

export function describe(world: WorldView, node: number): Fact {
  const name = nodeIdOf(world, node);
  const state = raftState(world, node);
  if (state === null) return { text: `${name} is down`, node: name };
  const { role, currentTerm, commitIndex, log } = state;
  const committed = `committed ${commitIndex} of ${log.lastIndex}`;
  const text = `${name} is ${role} in term ${currentTerm}, ${committed}`;
  return { text, node: name, event: world.eventIndex };
}
