/** What an exhaustive search may assume of Raft. */
import type { RaftMessage } from './messages.ts';
import type { RaftState } from './state.ts';
import type { AnyMessage } from '../../sim/engine/index.ts';
import type { ModelChecking } from '../../sim/scenario/index.ts';

/** Allow two elections and no heartbeats, so only elections and requests cause messages. */
const timers = Object.freeze({ election: 2, heartbeat: 0 });

/** Raft's servers are interchangeable, unless an option names specific ones. */
export function raftModelChecking(written: Readonly<Record<string, unknown>>): ModelChecking {
  const symmetric = written['members'] === undefined && written['priorities'] === undefined;
  return { symmetric, timers, inert: isInertReply };
}

/**
 * Whether a reply can no longer have any effect. Terms only grow (§5.1), so this holds for a reply
 * from an earlier term, a rejected vote, and an acknowledgement to a leader that has stepped down.
 */
export function isInertReply(message: AnyMessage, receiver: object): boolean {
  const reply = message as RaftMessage;
  const { currentTerm, role } = receiver as RaftState;
  if (reply.type !== 'RequestVoteReply' && reply.type !== 'AppendEntriesReply') return false;
  if (reply.term !== currentTerm) return reply.term < currentTerm;
  if (reply.type === 'AppendEntriesReply') return role === 'follower';
  return !reply.voteGranted || role !== 'candidate';
}
