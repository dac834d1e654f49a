/** Invariants of a leader's nextIndex and matchIndex: Figure 2, volatile state on leaders. */
import type { RaftState } from '../state.ts';
import { raftState } from './cluster.ts';
import { NONE, nodeIdOf } from '../../../invariants/index.ts';
import { raftInvariant } from './watch.ts';

const source = 'Raft (extended), Figure 2, volatile state on leaders';

export const monotonicMatchIndex = raftInvariant(
  {
    id: 'raft/monotonic-match-index',
    title: "a leader's matchIndex for a server never decreases during its term",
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
    title: "a leader's nextIndex for a server is greater than its matchIndex",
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
    title: "a leader counts an entry as replicated on a server only if it is on that server's disk",
    source: 'Raft (extended), Figure 2, persistent state; dissertation §10.2.1',
  },
  () => ({
    onProgress({ world, node, of, progress: { matchIndex: index }, matchIndexBefore }) {
      if (index <= matchIndexBefore) return null;
      const { log, currentTerm } = raftState(world, node) as RaftState;
      const term = log.termAt(index);
      // Compacted entries are already committed.
      if (index === 0 || term === NONE) return null;
      const memory = raftState(world, of);
      const disk = world.nodes[of]?.durable as Partial<RaftState> | null;
      // The server may have had the entry when it replied. A later leader may have replaced it
      // since, or a fault may have wiped the disk.
      if (isLater(memory, currentTerm) || isLater(disk, currentTerm)) return null;
      if (memory === null && disk === null) return null;
      if (isStored(disk, index, term)) return null;
      const [leader, server] = [nodeIdOf(world, node), nodeIdOf(world, of)];
      const event = world.eventIndex;
      return {
        message:
          `${leader} counts index ${index} as replicated on ${server}, ` +
          'whose disk does not have it',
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

/** Whether a server has a later term or entries from one. A torn write may leave only either. */
function isLater(state: Partial<RaftState> | null, term: number): boolean {
  const { currentTerm = 0, log } = state ?? {};
  return currentTerm > term || (log?.lastTerm ?? 0) > term;
}

/**
 * Compacted entries are in the snapshot. A server that never persists its log has a different bug.
 */
function isStored(durable: Partial<RaftState> | null, index: number, term: number): boolean {
  if (durable === null) return false;
  const { log } = durable;
  return log === undefined || index <= log.baseIndex || log.termAt(index) === term;
}
