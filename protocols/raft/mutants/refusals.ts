/** A bug that several mutants share: a refused heartbeat counts as an acknowledged one. */
import type { Raft } from '../index.ts';
import { recordRoundReply } from '../rounds.ts';
import type { RaftRules } from '../rules.ts';

/** Message handlers with which a leader also records the round of a refusal. */
export function countingRefusals({ onMessage }: Raft, rules: RaftRules): Raft['onMessage'] {
  return {
    ...onMessage,
    AppendEntriesReply(state, from, reply, effects) {
      const isCounted =
        reply.term <= state.currentTerm && rules.countsAppendReply(state, reply.term);
      if (isCounted && !reply.success && state.progress[from] !== undefined) {
        recordRoundReply(rules, state, from, { ...reply, success: true }, effects);
      }
      onMessage.AppendEntriesReply(state, from, reply, effects);
    },
  };
}
