/** What a leader knows of its followers: Figure 2, volatile state on leaders. */
import type { RaftState } from '../state.ts';
import { raftState } from './cluster.ts';
import { NONE, nodeIdOf } from '../../../invariants/index.ts';
import { raftInvariant } from './watch.ts';

const source = 'Raft (extended), Figure 2, volatile state on leaders';

export const monotonicMatchIndex = raftInvariant(
  {
    id: 'raft/monotonic-match-index',
    title: 'the matchIndex that a leader keeps for a server never decreases while it leads',
    source,
  },
  () => ({
    onProgress({ world, node, of, progress: { matchIndex }, matchIndexBefore, since }) {
      if (matchIndex >= matchIndexBefore) return null;
      const [leader, server] = [nodeIdOf(world, node), nodeIdOf(world, of)];
      const facts = [
        [matchIndexBefore, since, 'had'] as const,
        [matchIndex, world.eventIndex, 'has'] as const,
      ];
      const fall = `from ${matchIndexBefore} to ${matchIndex}`;
      return {
        message: `${leader} lowered its matchIndex for ${server} ${fall}`,
        facts: facts.map(([value, event, verb]) => ({
          text: `${leader} ${verb} matchIndex ${value} for ${server}`,
          node: leader,
          event,
        })),
      };
    },
    fork() {
      return this;
    },
  }),
);

export const matchBelowNext = raftInvariant(
  {
    id: 'raft/match-below-next',
    title: 'the nextIndex that a leader keeps for a server is above its matchIndex',
    source,
  },
  () => ({
    onProgress({ world, node, of, progress: { matchIndex, nextIndex } }) {
      if (matchIndex < nextIndex) return null;
      const [leader, server] = [nodeIdOf(world, node), nodeIdOf(world, of)];
      const event = world.eventIndex;
      const known = `which matches up to ${matchIndex}`;
      return {
        message: `${leader} would send index ${nextIndex} to ${server}, ${known}`,
        facts: [
          { text: `${leader} has nextIndex ${nextIndex} for ${server}`, node: leader, event },
          { text: `${leader} has matchIndex ${matchIndex} for ${server}`, node: leader, event },
        ],
      };
    },
    fork() {
      return this;
    },
  }),
);

export const matchOnDisk = raftInvariant(
  {
    id: 'raft/match-on-disk',
    title: 'a copy that a leader counts is on the disk of its server, not in its memory only',
    source: 'Raft (extended), Figure 2, persistent state; dissertation §10.2.1',
  },
  () => ({
    onProgress({ world, node, of, progress: { matchIndex: index }, matchIndexBefore }) {
      if (index <= matchIndexBefore) return null;
      const { log, currentTerm } = raftState(world, node) as RaftState;
      const term = log.termAt(index);
      // What was compacted was committed.
      if (index === 0 || term === NONE) return null;
      const memory = raftState(world, of);
      const disk = world.nodes[of]?.durable as Partial<RaftState> | null;
      // It may have had the entry when it answered: a later leader has replaced it since, or a
      // fault has wiped the disk.
      if (isLater(memory, currentTerm) || isLater(disk, currentTerm)) return null;
      if (memory === null && disk === null) return null;
      if (isStored(disk, index, term)) return null;
      const [leader, server] = [nodeIdOf(world, node), nodeIdOf(world, of)];
      const event = world.eventIndex;
      return {
        message: `${leader} counts index ${index} on ${server}, whose disk does not have it`,
        facts: [
          { text: `${leader} has matchIndex ${index} for ${server}`, node: leader, event },
          { text: `the disk of ${server} does not have this entry`, node: server, event },
        ],
      };
    },
    fork() {
      return this;
    },
  }),
);

/** Whether a server has heard of a later term, or has entries of one: a torn write has either. */
function isLater(state: Partial<RaftState> | null, term: number): boolean {
  const { currentTerm = 0, log } = state ?? {};
  return currentTerm > term || (log?.lastTerm ?? 0) > term;
}

/** What was compacted is in the snapshot; a server that never stores logs has another error. */
function isStored(durable: Partial<RaftState> | null, index: number, term: number): boolean {
  if (durable === null) return false;
  const { log } = durable;
  return log === undefined || index <= log.baseIndex || log.termAt(index) === term;
}
